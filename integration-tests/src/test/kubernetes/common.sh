# Sourced by control-plane and node, inside the namespaces that with-cluster has made.
# shellcheck shell=bash disable=SC2034

state=${IT_KUBERNETES:?run this through with-cluster}/cluster
tools=$IT_KUBERNETES/tools
libraries=$tools/debian/usr/lib/$(uname -m)-linux-gnu
export HOME=$state KUBECONFIG=$state/kubeconfig LD_LIBRARY_PATH=$libraries XTABLES_LIBDIR=$libraries/xtables
export PATH=$tools/kubernetes/bin:$tools/dns/bin:$tools/links:$tools/debian/usr/bin:$tools/debian/usr/sbin:$PATH

# The control plane is 10.200.0.1. Node N is 10.200.0.1N, and its Pods are in 10.244.N.0/24.
control=10.200.0.1
services=10.96.0.0/16
pods=10.244.0.0/16
# This node runs only the clients, so that no drain or partition stops them.
client_node=4

await() { # SECONDS COMMAND...
    local deadline=$((SECONDS + $1))
    until "${@:2}" > /dev/null 2>&1; do
        if ((SECONDS > deadline)); then
            echo "the test cluster did not start: \"${*:2}\" failed for $1 s; see the logs in $state" >&2
            exit 1
        fi
        sleep 0.5
    done
}

# Mounts the /sys of this network namespace, the cgroups of this cgroup namespace, and an own /run, /var/lib and /var/log.
become_machine() { # NAME
    local hierarchy
    hostname "$1"
    mount -t sysfs -o ro sysfs /sys 2> /dev/null || mount -t sysfs sysfs /sys
    mount -t tmpfs tmpfs /sys/fs/cgroup
    while IFS=: read -r _ hierarchy _; do
        if [ -n "$hierarchy" ]; then
            mkdir "/sys/fs/cgroup/${hierarchy#name=}"
            mount -t cgroup -o "${hierarchy/#name=/none,name=}" cgroup "/sys/fs/cgroup/${hierarchy#name=}"
        fi
    done < /proc/self/cgroup
    mkdir -p "$state/$1"/{lib,log}
    cd "$state/$1" || exit
    mount -t tmpfs tmpfs /run
    mount --bind lib /var/lib
    mount --bind log /var/log
}
