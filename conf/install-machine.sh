#!/bin/bash
# Installs one machine of a cluster, or an operator's workstation. "mqctl security init --machines" copies this script, as "install",
# into each machine's directory. It checks everything before its first change, and each step compares before it acts, so that a run
# can be repeated or interrupted. Standard output has one line for each change.
set -euo pipefail
shopt -s nullglob
umask 022

usage() {
    cat << 'END'
Usage: install [OPTION...] [ARCHIVE...]
Installs this machine, and starts its stopped services. A running service gets new certificates and users immediately, and keeps
its other files until you give --restart. ARCHIVE is a release of mqcontroller or RocketMQ; by default the installed ones stay.
  --dry-run           run the checks and list the changes, but change nothing
  --only SERVICE      leave the other services alone; repeatable. "brokers" selects all brokers, and "software" no service
  --no-start          neither start nor enable a service
  --restart           restart the services; drain the machine first
  --restart-idle      restart an outdated service if it listens on no port
  --wait SECONDS      wait for the ports, also those of brokers; by default 120 s for the other services
  --release NAME-ID   use this release in /opt/mqcontroller-releases
  --restore SNAPSHOT  set the stopped controller's store aside, and restore the snapshot
  --adopt-store       accept a controller store although no controller was installed, as after a reinstallation of the system
  --any-address       do not check that the directory is for an address of this machine
Exit codes: 0 done, 1 a step failed, 2 wrong usage, 4 a check failed and nothing was changed.
END
}

here=$(cd "$(dirname "$0")" && pwd)
etc=/etc/mqcontroller
units=/etc/systemd/system
releases=/opt/mqcontroller-releases
scratch=/opt/.mqcontroller-install
# It sorts first, so that an operator's own drop-ins win.
drop_in=10-install.conf
# A change of these lines needs no restart, because running services learn the addresses from the controllers.
live_lines='^(#|(controller(Addr|DLegerPeers|Zones|InitialClusterState)|namesrvAddr) *=)'

dry_run='' no_start='' restart='' restart_idle='' wait_seconds='' snapshot='' any_address='' adopt_store=''
only='' problems='' java_home='' failed=0
archives=() services=() awaited=()
# By product: the directory from which it will run, and the one in which it is now.
declare -A release=() unpacked=()

# Helpers

say() { printf '%s\n' "$@" >&2; }
fail() { say "install: $2" && exit "$1"; }
problem() { problems+="- $*"$'\n'; }
# A program may leave a child behind, which must not inherit the lock.
act() { [[ $dry_run ]] || "$@" >&2 9>&-; }
digest() { cat "$@" | grep -aEv "$live_lines" | sha256sum | cut -c-64; }
is_selected() { [[ ! $only || $only == *" $1 "* || ($1 == mqbroker* && $only == *" brokers "*) ]]; }
listeners() { ss -Hltnp "$@"; }

stop_at_problems() {
    [[ ! $problems ]] || fail 4 "nothing was changed. Fix these problems, and repeat the command:"$'\n'"${problems%$'\n'}"
}

# manifest SCOPE KEY: prints the values, one on each line.
manifest() {
    local scope key value
    while read -r scope key value; do
        [[ "$scope $key" != "$1 $2" ]] || printf '%s\n' "$value"
    done < "$here/manifest"
}

# setting FILE KEY
setting() { [[ ! -f $1 ]] || sed -n "s/[[:space:]]*\$//; s/^[[:space:]]*$2[[:space:]]*=[[:space:]]*//p" "$1" | tail -n 1; }

# has_store DIRECTORY: whether it holds a controller store, a broker store or a commit log.
has_store() {
    local files=("$1"/raft* "$1"/brokerIdentit[y] "$1"/commitlog/* "$1"/0000[0-9]*)
    [[ $1 && ${files[*]:-} ]]
}

is_current() { [[ -f $2 && $(sha256sum < "$1") == "$(sha256sum < "$2")" && $(stat -c '%a %U:%G' "$2") == "$3 $4" ]]; }

# put SOURCE TARGET MODE USER:GROUP: replaces a file atomically.
put() {
    ! is_current "$@" || return 0
    echo "write $2"
    [[ ! $dry_run ]] || return 0
    # A service owns the directory of its keys, so the draft lies where only root can write.
    local draft=${2%/*}/.draft
    [[ $2 != "$etc"/* ]] || draft=$etc/.draft
    mkdir -p "${2%/*}"
    install -m "$3" -o "${4%:*}" -g "${4#*:}" "$1" "$draft"
    sync "$draft"
    mv -fT "$draft" "$2"
    [[ $2 != "$units"/* ]] || reload=yes
}

# own DIRECTORY MODE USER: changes no file in it. A service may have closed its directory to others, so an existing mode stays.
own() {
    [[ ! -d $1 || $(stat -L -c %U "$1") != "$3" ]] || return 0
    echo "create $1"
    act mkdir -p "${1%/*}/"
    [[ -d $1 ]] || act mkdir -m "$2" "$1"
    act chown "$3:" "$1"
}

# Software

is_java() {
    [[ -x $1 ]] && [[ $(cat "$(dirname "$(realpath "$1")")/../release" 2> /dev/null || "$1" -version 2>&1) =~ (JAVA_VERSION=|\ version\ )\"([0-9]+) ]] \
        && ((BASH_REMATCH[2] >= 25))
}

# Leaves java_home empty for the Java on systemd's PATH.
find_java() {
    java_home=$(manifest machine java-home)
    if [[ $java_home ]]; then
        is_java "$java_home/bin/java" || problem "There is no Java 25 or later in $java_home. Install one, or correct java-home."
    elif ! is_java "$(PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin command -v java)"; then
        local home
        # The short names are links that survive an update of the package.
        for home in /usr/lib/jvm/*; do
            if [[ ! $java_home || ${#home} -lt ${#java_home} ]] && is_java "$home/bin/java"; then java_home=$home; fi
        done
        [[ $java_home ]] || problem "There is no Java 25 or later on the PATH or in /usr/lib/jvm. Install one, or set java-home."
    fi
}

extract() {
    if [[ $(head -c 2 "$1" | tr -d '\0') != PK ]]; then
        tar -xf "$1" -C "$2" --no-same-owner
    elif command -v unzip > /dev/null; then
        unzip -q "$1" -d "$2"
    else
        python3 -m zipfile -e "$1" "$2" && chmod -R +x "$2"/*/bin
    fi
}

# A release has a directory of its own, so that a new one changes nothing under a running process.
unpack() {
    local id found name
    id=$(sha256sum < "$1" | cut -c-12)
    found=("$releases"/*-"$id")
    if [[ ! ${found[0]:-} ]] && mkdir -p "$scratch/$id" && extract "$1" "$scratch/$id" < /dev/null >&2; then
        chmod -R u=rwX,go=rX,a-s "$scratch/$id"
        found=("$scratch/$id"/*/bin/..)
    fi
    if [[ ${found[0]:-} && -f ${found[0]}/bin/find-java ]]; then
        name=mqcontroller
    elif [[ ${found[0]:-} && -f ${found[0]}/bin/mqadmin ]]; then
        name=rocketmq
    else
        problem "$1 is not a tar or zip archive with a release of mqcontroller or RocketMQ. A zip archive needs unzip or python3."
        return
    fi
    [[ ${release[$name]:-$id} == *"$id" ]] || problem "More than one release of $name was given. Name only one."
    release[$name]=$releases/$name-$id
    unpacked[$name]=$(realpath "${found[0]}")
}

# Another installation of RocketMQ keeps its path.
link_of() {
    if [[ $1 == rocketmq && -e /opt/$1 && $(readlink "/opt/$1") != "$releases"/* ]]; then echo "$releases/$1"; else echo "/opt/$1"; fi
}

find_software() {
    local archive name link
    for archive in "${archives[@]}"; do
        if [[ -f $archive ]]; then unpack "$archive"; else problem "There is no file $archive."; fi
    done
    if [[ ${release[mqcontroller]:-} && -d /opt/mqcontroller && ! -L /opt/mqcontroller ]]; then
        problem "/opt/mqcontroller was installed by hand or from a package. Give no archive of mqcontroller, or move that directory away."
    fi
    for name in $(manifest machine software); do
        for link in "$(link_of "$name")" "/opt/$name"; do
            [[ ${release[$name]:-} || ! -d $link ]] || release[$name]=$(realpath "$link")
        done
        if [[ -d ${release[$name]:-} ]]; then
            unpacked[$name]=${release[$name]}
        elif [[ ! ${release[$name]:-} || (! ${unpacked[$name]:-} && ! $dry_run) ]]; then
            problem "${release[$name]:-/opt/$name} does not exist. Give the archive of $name as an argument."
        fi
    done
}

# launch PROGRAM ARGUMENT...: runs a program of the release, and leaves no log or cache behind.
launch() {
    JAVA_HOME=$java_home ROCKETMQ_HOME=${unpacked[rocketmq]:-} MQCTL_CACHE=none JAVA_OPTS="-Xms64m -Duser.home=$scratch" \
        "${unpacked[mqcontroller]}/bin/$1" "${@:2}" < /dev/null
}

# put_command NAME LINE...
put_command() {
    printf '%s\n' '#!/bin/bash' ${java_home:+"export JAVA_HOME=$(printf %q "$java_home")"} "${@:2}" > "$scratch/command"
    put "$scratch/command" "/usr/local/bin/$1" 755 root:root
}

install_software() {
    local name link target
    for name in $(manifest machine software); do
        link=$(link_of "$name") target=${release[$name]}
        if [[ ! -d $target ]]; then
            echo "install $target"
            act mkdir -p "$releases"
            act rm -rf "$target.new"
            act mv -T "${unpacked[$name]:-}" "$target.new"
            act sync -f "$target.new"
            act mv -T "$target.new" "$target"
            unpacked[$name]=$target
        fi
        if [[ $target == "$releases"/* && $(realpath -m "$link") != "$(realpath -m "$target")" ]]; then
            echo "link $link"
            act ln -sfT "$target" "$link.new"
            act mv -fT "$link.new" "$link"
        fi
    done
    put_command mqctl 'exec /opt/mqcontroller/bin/mqctl "$@"'
    act install -d -m 755 "$etc"
}

# The settings are applied before the file is written, because a repeated run would otherwise skip them.
install_kernel_settings() {
    local file=("$here/sysctl.conf" /etc/sysctl.d/60-mqbroker.conf 644 root:root)
    [[ -f ${file[0]} ]] && ! is_current "${file[@]}" || return 0
    if [[ -w /proc/sys/vm/max_map_count && -w /proc/sys/net/core/somaxconn ]]; then
        PATH=/usr/lib/systemd:/lib/systemd act systemd-sysctl "${file[0]}"
    else
        say "/proc/sys is read-only, as in a container. Apply the settings of ${file[1]} on its host."
    fi
    put "${file[@]}"
}

install_tools() {
    local holder=$1 owner=${SUDO_USER:-root} file
    own "$etc/$holder" 700 "$owner"
    for file in "$here/files/$holder"/*; do put "$file" "$etc/$holder/${file##*/}" 600 "$owner:$(id -gn "$owner")"; done
    if [[ $(manifest machine name-servers) ]]; then
        put "$here/files/$holder/tools.yml" "${release[rocketmq]}/conf/tools.yml" 600 "$owner:$(id -gn "$owner")"
        # shellcheck disable=SC2016
        put_command mqadmin 'export JAVA_HOME=${JAVA_HOME:-/usr}' \
            "$(printf 'export ROCKETMQ_HOME=%q NAMESRV_ADDR=%q' "${release[rocketmq]}" "$(manifest machine name-servers)")" \
            "export JAVA_OPT=$(printf %q "-Dtls.enable=true -Dtls.config.file=$etc/$holder/tls.properties")" \
            'JAVA_OPT+=" -XX:+IgnoreUnrecognizedVMOptions --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"' \
            'exec sh "$ROCKETMQ_HOME/bin/mqadmin" "$@"'
    fi
    local add=(/usr/local/bin/mqctl context add prod --endpoints "$(manifest machine endpoints)"
        --ca "$etc/$holder/ca.pem" --cert "$etc/$holder/cert.pem" --key "$etc/$holder/key.pem")
    if [[ $owner == root ]]; then act "${add[@]}"; else act runuser -u "$owner" -- "${add[@]}"; fi
}

# Services

environment_line() {
    [[ ! $2 ]] || printf '%s=%s\n' "$1" "$2" | sed 's/[\\"]/\\&/g; s/%/%%/g; s/.*/Environment="&"/'
}

main_pid() { systemctl show --property MainPID "$unit" | cut -d= -f2; }

# Sets the variables that describe one service, and writes its drop-in into the scratch directory. Each start records a digest of the
# unit that systemd has loaded and of the files, so that the process itself tells whether it is outdated.
select_service() {
    unit=$1 user=${1%2} conf=${1#mq}.conf holder=$(manifest "$1" holder) pid=$(main_pid)
    mapfile -t directories < <(manifest "$unit" directory)
    mapfile -t ports < <(manifest "$unit" port)
    local files=("$conf" "$holder/tls.properties") options command loaded
    options=$(manifest "$unit" java-opts)
    command="${release[mqcontroller]}/bin/$user -c $etc/$conf"
    {
        printf '%s\n' '# The script "install" overwrites this file. Put your changes into another one.' \
            '[Unit]' "RequiresMountsFor=${directories[*]}" '' '[Service]' "SyslogIdentifier=$unit" \
            StateDirectory= "ReadWritePaths=${directories[*]}"
        environment_line JAVA_HOME "$java_home"
        if [[ $unit != mqcontroller ]]; then
            files+=("${unit#mq}.env")
            options="-Duser.home=${directories[0]}${options:+ }$options"
            environment_line ROCKETMQ_HOME "${release[rocketmq]}"
        fi
        environment_line JAVA_OPTS "$options"
    } > "$scratch/$drop_in"
    loaded=$(digest "$here/units/$unit.service" "$scratch/$drop_in" - <<< "$command" | cut -c-12)
    cat >> "$scratch/$drop_in" << END
ExecStart=
ExecStart=/bin/sh -c 'export STARTED_WITH=$loaded-\$\$(cat $units/$unit.service ${files[*]/#/$etc/} \\
    | grep -aEv "$live_lines" | sha256sum | cut -c-64); \\
    exec $command'
END
    current=''
    if grep -qsxzF "STARTED_WITH=$loaded-$(digest "$here/units/$unit.service" "${files[@]/#/$here/files/}")" "/proc/$pid/environ"; then current=yes; fi
}

certificates() { awk '/-BEGIN/ { body = ""; next } /-END/ { print body } { sub(/\r/, ""); body = body $0 }' "$@"; }

# While a CA is being replaced, the files share at least one certificate.
check_ca() {
    local file own=("$here"/files/*/ca.pem) installed=()
    for file in "${own[@]}"; do [[ ! -f $etc/${file#"$here/files/"} ]] || installed+=("$etc/${file#"$here/files/"}"); done
    [[ ${installed[0]:-} || ! ${services[0]:-} ]] || installed=("$etc"/*/ca.pem)
    for file in "${installed[@]}"; do
        grep -qxFf <(certificates "${own[@]}") <(certificates "$file") \
            || problem "$file is the CA of another cluster. Use that cluster's directory, or stop the service and delete the file."
    done
}

check_address() {
    local address host
    host=$(manifest machine address)
    for address in "$host" $(getent ahosts "$host" | cut -d' ' -f1); do
        [[ $address != 127.*[0-9] && ! $(ip -o address show to "$address" 2> /dev/null) ]] || return 0
    done
    problem "This directory is for $host, which is no address of this machine. Copy the right one, or give --any-address behind NAT."
}

restores() {
    [[ $unit == mqcontroller && $snapshot ]] && [[ ! -d ${directories[0]}/raft
        || $(setting "$etc/$conf" controllerClusterToken) != "$(setting "$here/files/$conf" controllerClusterToken)" ]]
}

check_directories() {
    local directory stores store
    mapfile -t stores < <(manifest "$unit" store)
    for directory in "${directories[@]}" ${java_home:+"$java_home"}; do
        [[ ! $(realpath -m "$directory")/ =~ ^/(home|root|tmp|var/tmp)/ ]] \
            || problem "$unit cannot see $directory. Choose a path outside /home, /root, /tmp and /var/tmp."
    done
    for directory in "${directories[@]}"; do
        [[ -d $directory && $(stat -L -c %U "$directory") != "$user" ]] || continue
        [[ $(find "$directory/" -mindepth 1 -maxdepth 1 ! -name lost+found -print -quit) ]] || continue
        for store in "${stores[@]}"; do
            if [[ $store == "$directory" || $store == "$directory/store" ]] && has_store "$store"; then continue 2; fi
        done
        problem "$directory holds other files, but would be given to the user $user. Choose a directory of its own."
    done
}

check_store() {
    local root logs store key identity
    root=$(setting "$etc/$conf" '\(storePathRootDir\|controllerStorePath\)')
    logs=$(setting "$etc/$conf" storePathCommitLog)
    while read -r store; do
        if has_store "$store" && ! grep -qxF "$(realpath "$store")" <(manifest "$unit" store | xargs -rd '\n' realpath -m); then
            problem "$unit has its store in $store, which its new file does not name. Revert that change, or stop it and move the store."
            return
        fi
    done < <(tr , '\n' <<< "$root,${logs:-${root:+$root/commitlog}}")
    identity=$(manifest "$unit" identity-file)
    if [[ -s $identity && $(< "$identity") != "$(manifest "$unit" identity)#"* ]]; then
        problem "$identity belongs to another group than $(manifest "$unit" identity | tr '#' /). Correct the group, or move the store away."
    fi
    if [[ $unit != mqcontroller ]] || restores || ! has_store "${directories[0]}"; then return; fi
    if [[ ! -f $etc/$conf ]]; then
        [[ $adopt_store ]] || problem "${directories[0]} has an unknown store. Move it away, or give --adopt-store if it is this controller's."
        return
    fi
    for key in controllerDLegerGroup controllerDLegerSelfId controllerClusterToken; do
        [[ $(setting "$etc/$conf" $key) == "$(setting "$here/files/$conf" $key)" ]] \
            || problem "The store in ${directories[0]} needs $key=$(setting "$etc/$conf" $key). Correct your $conf, or move the store away."
    done
}

check_service() {
    local port output
    check_directories
    check_store
    # A stopped broker's companion may still hold the ports of an installed service.
    for port in "${ports[@]}"; do
        [[ $no_start || -f $etc/$conf || ! $(listeners "sport = :$port") ]] \
            || problem "$unit needs port $port, which is in use. Stop the program that \"ss -ltnp sport = :$port\" shows."
    done
    if restores && [[ $pid != 0 ]]; then
        problem "A restore replaces the store of the running controller. Run \"systemctl stop $unit\" first."
    fi
    [[ ${unpacked[mqcontroller]:-} && ! $problems ]] || return 0
    if restores && is_selected "$unit" && [[ ! $dry_run ]] && ! output=$(launch mqctl snapshot status "$snapshot" 2>&1); then
        problem "$snapshot is unusable: $output"
    fi
    if [[ $user == mqbroker && ! $current && ${unpacked[rocketmq]:-} ]] && { is_selected "$unit" || is_selected software; }; then
        output=$(launch mqbroker --check -c "$here/files/$conf" 2>&1) || problem "$unit would not start:"$'\n'"$output"
    fi
}

# put_drop_in UNIT SOURCE: the playbook of 0.7.0 used another name.
put_drop_in() {
    put "$2" "$units/$1.service.d/$drop_in" 644 root:root
    if [[ -e $units/$1.service.d/ansible.conf ]]; then
        echo "remove $units/$1.service.d/ansible.conf"
        act rm "$units/$1.service.d/ansible.conf"
        reload=yes
    fi
}

warn_of_lost_revocations() {
    local lost
    lost=$(grep -s '^#!revoked' "$etc/$holder/users" | grep -vxFf "$here/files/$holder/users") || return 0
    say "This run lifts these revocations in $etc/$holder/users:" "$lost" \
        "If they should stay, add them in the workstation's secured/$holder/users, update the directories, and install again."
}

# The files of a service that the script takes over may have settings that exist nowhere else.
keep_manual_files() {
    local name
    [[ ! -e $units/$unit.service.d/$drop_in && ! -e $units/$unit.service.d/ansible.conf ]] || return 0
    for name in "$conf" "${unit#mq}.env"; do
        [[ -f $etc/$name && -f $here/files/$name && ! -e $etc/$name.previous ]] || continue
        [[ $(digest "$etc/$name") != "$(digest "$here/files/$name")" ]] || continue
        put "$etc/$name" "$etc/$name.previous" 600 root:root
        say "The script replaces your $etc/$name, and keeps it as $name.previous. Add settings that you still need to the list of machines."
    done
}

# These take effect without a restart.
put_live_files() {
    local file
    if [[ $user != "$created_user" ]] && ! getent passwd "$user" > /dev/null; then
        echo "create $user"
        created_user=$user
        getent group "$user" > /dev/null || act groupadd --system "$user"
        act useradd --system --gid "$user" --no-create-home --shell /usr/sbin/nologin "$user"
    fi
    own "$etc/$holder" 700 "$user"
    [[ $unit != mqcontroller ]] || warn_of_lost_revocations
    for file in "$here/files/$holder"/{*.pem,user[s]}; do put "$file" "$etc/$holder/${file##*/}" 600 "$user:$user"; done
    if [[ $unit == mqcontroller ]]; then
        for file in "$here"/units/mqcontroller-backup.*; do put "$file" "$units/${file##*/}" 644 root:root; done
        { echo '[Service]' && environment_line JAVA_HOME "$java_home"; } > "$scratch/backup"
        put_drop_in mqcontroller-backup "$scratch/backup"
    fi
}

put_other_files() {
    local directory
    keep_manual_files
    for directory in "${directories[@]}"; do own "$directory" 755 "$user"; done
    put "$here/files/$holder/tls.properties" "$etc/$holder/tls.properties" 600 "$user:$user"
    [[ $unit == mqcontroller ]] || put "$here/files/${unit#mq}.env" "$etc/${unit#mq}.env" 640 "root:$user"
    # A restart in between must not give an agent up to 0.7.0 a file that relies on the defaults of a later one.
    local late=''
    [[ $user != mqbroker || $(setting "$here/files/$conf" allAckInSyncStateSet) ]] || late=yes
    [[ $late ]] || put "$here/files/$conf" "$etc/$conf" 640 "root:$user"
    put_drop_in "$unit" "$scratch/$drop_in"
    put "$here/units/$unit.service" "$units/$unit.service" 644 root:root
    # An interrupted run may have written the unit without loading it.
    [[ $current ]] || act systemctl daemon-reload
    [[ ! $late ]] || put "$here/files/$conf" "$etc/$conf" 640 "root:$user"
}

# The old store moves first, so that an interrupted restore is repeated.
restore() {
    echo "restore $unit"
    local old=("${directories[0]}"/raft*)
    if [[ ${old[0]:-} && ! $dry_run ]]; then
        mv "${old[@]}" "$(mktemp -d "${directories[0]}/set-aside-$(date +%Y%m%d)-XXXX")"
    fi
    put_other_files
    act launch mqctl snapshot restore "$snapshot" -c "$etc/$conf"
}

failed_start() {
    fail 1 "$unit does not start. Its journal ends with:"$'\n'"$(journalctl --unit "$unit" --lines 15 --output cat)"
}

is_idle() { [[ $(listeners) != *"pid=$pid,"* && ! $(listeners "sport = :${ports[0]}") ]]; }

install_service() {
    local action='' name
    if [[ $pid == 0 ]]; then
        [[ $no_start ]] || action=start
    elif [[ $restart ]] || { [[ $restart_idle && ! $current ]] && is_idle; }; then
        action=restart
    fi
    put_live_files
    if restores; then
        restore
    elif [[ $pid == 0 || $action || $current || $dry_run ]]; then
        put_other_files
    fi
    if [[ $action ]]; then
        echo "$action $unit"
        act systemctl reset-failed "$unit" 2> /dev/null || true
        act systemctl restart "$unit" || failed_start
    elif [[ $pid != 0 && ! $current ]]; then
        echo "outdated $unit"
        say "$unit keeps its previous files until a restart. Run \"mqctl drain --machine $(manifest machine address) --wait\"," \
            "then here \"$0 --restart --only $unit\", and then \"mqctl undrain --machine $(manifest machine address) --wait\"."
    fi
    [[ ! $no_start ]] || return 0
    [[ ! $action && ! $current ]] || awaited+=("$unit")
    [[ $(systemctl is-enabled "$unit" 2>&1) == enabled ]] || { echo "enable $unit" && act systemctl --quiet enable "$unit"; }
    name=$unit-backup.timer
    if [[ $unit == mqcontroller && $(systemctl is-enabled "$name" 2>&1; systemctl is-active "$name") != enabled?active ]]; then
        echo "enable $name"
        act systemctl --quiet enable --now "$name"
    fi
}

# A broker opens no port before the controllers have a leader, which may need machines that are not installed yet.
await_port() {
    unit=$1
    local port first deadline=$((SECONDS + ${wait_seconds:-120}))
    [[ ! $dry_run && $wait_seconds != 0 && ($wait_seconds || $unit != mqbroker*) ]] || return 0
    port=$(manifest "$unit" port | sed -n 1p) first=$(main_pid)
    until [[ $(listeners "sport = :$port") == *"pid=$first,"* ]]; do
        [[ $first != 0 && $(main_pid) == "$first" ]] || failed_start
        ((SECONDS < deadline)) || fail 1 "$unit does not listen on port $port after ${wait_seconds:-120} s. See \"journalctl -u $unit\"."
        sleep 0.5
    done
}

# The run

read_arguments() {
    while (($#)); do
        case $1 in
            --dry-run) dry_run=yes ;;
            --no-start) no_start=yes ;;
            --restart) restart=yes ;;
            --restart-idle) restart_idle=yes ;;
            --adopt-store) adopt_store=yes ;;
            --any-address) any_address=yes ;;
            --only | --wait | --release | --restore)
                [[ ${2:-} ]] || fail 2 "$1 needs a value; see --help"
                read_option "$1" "$2"
                shift
                ;;
            -h | --help) usage && exit ;;
            -*) fail 2 "unknown option $1; see --help" ;;
            *) archives+=("$(realpath -ms -- "$1")") ;;
        esac
        shift
    done
    [[ ! $no_start || ! $restart$restart_idle ]] || fail 2 "--no-start excludes a restart"
}

read_option() {
    case $1 in
        --only)
            [[ " software brokers ${services[*]:-} " == *" $2 "* ]] || fail 2 "this machine has no service $2; it has: ${services[*]:-none}"
            only+=" $2 "
            ;;
        --wait)
            [[ $2 =~ ^(0|[1-9][0-9]{0,8})$ ]] || fail 2 "--wait needs a number of seconds, not $2"
            wait_seconds=$2
            ;;
        --release)
            [[ $2 =~ ^(mqcontroller|rocketmq)-[a-z0-9-]+$ ]] || fail 2 "--release needs the name of a directory in $releases, not $2"
            release[${BASH_REMATCH[1]}]=$releases/$2
            ;;
        --restore) snapshot=$(realpath -ms -- "$2") ;;
    esac
}

check_system() {
    local program
    ((EUID == 0)) || problem "Run this script as root."
    if [[ ${services[0]:-} ]]; then
        [[ -d /run/systemd/system ]] || problem "This machine does not run systemd. See \"Without root or systemd\" in docs/install-variants.md."
        for program in ip ss; do command -v $program > /dev/null || problem "There is no program $program. Install iproute2."; done
    fi
    stop_at_problems
}

main() {
    [[ -r $here/manifest ]] || fail 2 "cannot read $here/manifest; run the copy that \"mqctl security init --machines\" writes, as root"
    PATH=$PATH:/usr/sbin:/sbin
    mapfile -t services < <(manifest machine service)
    read_arguments "$@"
    check_system
    exec 9> /run/mqcontroller-install.lock
    flock --nonblock 9 || fail 4 "another run is installing this machine; wait until it has finished"
    trap 'rm -rf "$scratch"' EXIT
    trap 'fail 1 "interrupted; repeat the command"' HUP INT TERM
    rm -rf "$scratch"
    mkdir -m 700 "$scratch"

    [[ $any_address || ! ${services[0]:-} ]] || check_address
    check_ca
    find_java
    find_software
    stop_at_problems
    local service reload='' created_user=''
    for service in "${services[@]}"; do
        select_service "$service"
        check_service
    done
    stop_at_problems

    # The exit code of a failed program could be mistaken for one of this script's.
    trap 'failed=$(($? != 0)); rm -rf "$scratch"; exit $failed' EXIT
    install_software
    install_kernel_settings
    [[ ! $(manifest machine operator) ]] || install_tools "$(manifest machine operator)"
    for service in "${services[@]}"; do
        is_selected "$service" || continue
        select_service "$service"
        install_service
    done
    [[ ! $reload ]] || act systemctl daemon-reload
    for service in "${awaited[@]}"; do await_port "$service"; done
}

main "$@"
