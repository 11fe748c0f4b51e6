# Runs the stages of .ci/run and the shards of .ci/nightly, and installs what they need. The calling script lists them in "stages",
# and defines "stage", which runs one by its name.
# shellcheck shell=bash

PATH=$PATH:$PWD/target/tools/bin

# Sets "missing" to the packages whose commands are not installed.
find_missing() { # COMMAND[:PACKAGE]...
    local program
    missing=()
    for program; do
        command -v "${program%:*}" > /dev/null || missing+=("${program#*:}")
    done
}

need() { # COMMAND[:DEBIAN_PACKAGE]...
    find_missing "$@"
    if ((${#missing[@]} > 0)); then
        apt-get update -qq
        DEBIAN_FRONTEND=noninteractive apt-get install -y -qq "${missing[@]}"
    fi
}

# For programs that Debian does not package.
need_from_conda() { # COMMAND[:PACKAGE]...
    local action=create
    find_missing "$@"
    ((${#missing[@]} > 0)) || return 0
    if ! command -v micromamba > /dev/null; then
        echo "missing: ${missing[*]}. Install them, or install micromamba, which takes them from conda-forge." >&2
        return 1
    fi
    [[ -d target/tools ]] && action=install
    micromamba "$action" --yes --quiet --prefix "$PWD/target/tools" --channel conda-forge "${missing[@]}"
}

# Debian 12 packages neither. The build itself checks their versions.
require_maven() {
    mvn -B -version && return
    echo "install JDK 25 and Maven 3.10, or later releases" >&2
    return 1
}

need_node() {
    need_from_conda npm:nodejs=26
}

need_for_scenarios() {
    need prometheus chromium chromedriver:chromium-driver certutil:libnss3-tools curl openssl ip:iproute2 arping:iputils-arping \
        nft:nftables strace mkfs.xfs:xfsprogs tcpdump
}

# Runs the build up to "verify". The suffix keeps the reports of a class that runs more than once.
verify() { # OPTION...
    local reuse=()
    # Maven's change detection would compile everything again.
    [[ -e $scratch/built ]] && reuse=(-Dmaven.compiler.useIncrementalCompilation=false)
    mvn -B verify -ntp "-Dsurefire.reportNameSuffix=$stage-$SECONDS" "${reuse[@]}" "$@" || return
    touch "$scratch/built"
    # A process test skips itself only if the machine was saturated before an event. Maven counts that as a success.
    if [[ $(reports_since "$scratch/$stage.started") =~ Skipped:\ [1-9][^$'\n']*\ io\.mqcontroller\.it\. ]]; then
        touch "$scratch/$stage.aborted"
    fi
}

# Copies the working tree without its build output.
copy_sources() { # DIRECTORY
    mkdir -p "$1"
    git ls-files -z --cached --others --exclude-standard | tar --null --files-from=- --ignore-failed-read -c | tar -x -C "$1"
}

# Appends a plus if there are uncommitted changes, other than failed seeds.
tested_commit() {
    local changes
    changes=$(git status --porcelain -- . ':!.ci/failed-seeds')
    echo "$(git rev-parse --short=8 HEAD)${changes:++}"
}

# Sets "selected" to the named stages, or to all of "stages", and "results" to a new directory for this run.
# shellcheck disable=SC2034,SC2154
select_stages() { # [--list | STAGE...]
    local name
    if [[ ${1-} == --list ]]; then
        printf '%s\n' "${stages[@]}"
        exit
    fi
    for name; do
        if [[ " ${stages[*]} " != *" $name "* ]]; then
            echo "unknown stage \"$name\"; expected any of: ${stages[*]}" >&2
            exit 2
        fi
    done
    selected=("$@")
    (($# > 0)) || selected=("${stages[@]}")
    scratch=$(mktemp -d)
    trap 'rm -rf "$scratch"' EXIT
    touch "$scratch/started"
    rm -rf integration-tests/target/{failover-report.txt,failures}
    need git
    require_maven
    mkdir -p target/results
    results=$(mktemp -d "$PWD/target/results/$(date -u +%Y%m%dT%H%M%S)-XXX")
    chmod 755 "$results"
    echo "commit $(tested_commit)" > "$results/stages.txt"
}

# A stage stops at its first error. The following stages still run.
run_stage() { # STAGE [REMARK]
    local stage=$1 began=$SECONDS status result=passed
    echo "== stage $stage"
    touch "$scratch/$stage.started"
    set +e
    (
        set -e
        stage "$stage"
    )
    status=$?
    set -e
    [[ ! -e $scratch/$stage.aborted ]] || result=ABORTED
    ((status == 0)) || result=FAILED
    printf '%-18s %s after %d s%s\n' "$stage" "$result" $((SECONDS - began)) "${2:+, $2}" | tee -a "$results/stages.txt"
}

has_passed() { # STAGE
    awk -v stage="$1" '$1 == stage { result = $2 } END { exit result != "passed" }' "$results/stages.txt"
}

# Prints the last line of each class's report.
reports_since() { # FILE
    find . -path '*/target/*-reports/*.txt' ! -name '*-output.txt' -newer "$1" -exec sed -n '/^Tests run/p' {} +
}

# Prints the first three failures of a class: the end of what each test printed, and then its error. The end of the class's output
# would often belong to a later test.
print_failed_tests() { # XML_REPORT
    awk '
        /^ *<testcase / { split($0, quoted, "\""); name = quoted[2]; errors = lines = 0; part = "" }
        /^ *<(failure|error)[ >]/ { part = "error" }
        /^ *<system-(out|err)>/ { part = "output" }
        /^ *<\/testcase>/ {
            if (errors > 0) {
                print "-- " name
                for (i = lines > 300 ? lines - 300 : 0; i < lines; i++) print output[i % 300]
                for (i = 0; i < errors && i < 30; i++) print error[i]
                if (++failed == 3) exit
            }
            part = ""
        }
        { sub(/^ *<.*<!\[CDATA\[/, ""); sub(/\]\]><\/[a-z-]+>$/, "") }
        $0 == "" || /^\tat (org\.junit|org\.apache\.maven|java\.base\/(jdk\.internal\.reflect|java\.util\.stream))/ { next }
        part == "error" { error[errors++] = $0 }
        part == "output" { output[lines++ % 300] = $0 }' "$1"
}

# Prints what Maven has written to files for the classes that failed, or whose JVM exited before their report.
print_failures() {
    local output class xml
    find . -path '*/target/*-reports/*-output.txt' -newer "$scratch/started" | sort | while read -r output; do
        class=${output%-output.txt}
        xml=${class%/*}/TEST-${class##*/}.xml
        if [[ ! $xml -nt $scratch/started ]]; then
            echo "== a class has not finished; its whole output is in $output"
            tail -n 100 "$output"
        elif grep -q '^Tests run.*<<<' "$class.txt"; then
            echo "== a class has failed; its whole output is in $output"
            print_failed_tests "$xml"
        fi
    done | cut -c 1-1000
}

# Prints the measurements and results, and writes the duration of each class.
# Returns 1 if a stage has failed, or else 3 if one has no verdict.
summarize() {
    local classes=$scratch/classes
    reports_since "$scratch/started" > "$classes"
    if [[ -f integration-tests/target/failover-report.txt ]]; then
        echo "== measurements"
        cat integration-tests/target/failover-report.txt
    fi
    echo "== slowest classes"
    sed -E 's/.*Time elapsed: ([0-9,]+).* in (.*)/\1 \2/; s/,//' "$classes" | sort -rn \
        | awk '{ printf "%5d s  %s\n", $1, $2 }' > "$results/classes.txt"
    head -n 20 "$results/classes.txt"
    print_failures
    echo "== classes with failed or skipped tests"
    sed '/Failures: 0, Errors: 0, Skipped: 0,/d' "$classes"
    echo "== stages, after $((SECONDS / 60)) min $((SECONDS % 60)) s; kept in ${results#"$PWD"/}"
    cat "$results/stages.txt"
    awk -F'[:,]' '{ run += $2; failed += $4 + $6; skipped += $8 }
        END { printf "%d passed, %d failed, %d skipped\n", run - failed - skipped, failed, skipped }' "$classes"
    ! grep -q FAILED "$results/stages.txt" || return 1
    if grep -q ABORTED "$results/stages.txt"; then
        echo "no verdict: the machine was saturated before a test's event; repeat the aborted stages on an idle machine" >&2
        return 3
    fi
}
