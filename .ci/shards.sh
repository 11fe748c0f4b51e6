# Reads the shards of .ci/nightly from .ci/durations, and keeps their results in .ci/nightly-results.
# shellcheck shell=bash

list_shards() {
    awk -F'[][]' '/^ *\[/ && $2 != "verify" && $2 != "run" { print $2 }' .ci/durations
}

# Prints the qualified names of a shard's classes, separated by commas.
classes_of() { # SHARD SUFFIX
    awk -v title="[$1]" -v suffix="$2" '
        /^ *\[/ { inside = $1 == title }
        inside && $2 ~ suffix "$" { printf "%sio.mqcontroller.%s", separator, $2; separator = "," }' .ci/durations
}

last_pass() { # SHARD
    awk -v shard="$1" '$1 == shard { time = $4 } END { print time ? time : "-" }' .ci/nightly-results
}

# A shard that has never passed sorts first. Among equals, the first one in .ci/durations wins.
next_shard() {
    local shard
    for shard in $(list_shards); do
        echo "$(last_pass "$shard") $shard"
    done | LC_ALL=C sort --stable --key=1,1 | awk 'NR == 1 { print $2 }'
}

# Appends a plus if there are uncommitted changes, other than the records of runs.
tested_commit() {
    local changes
    changes=$(git status --porcelain -- . ':!.ci/durations' ':!.ci/nightly-results')
    echo "$(git rev-parse --short=8 HEAD)${changes:++}"
}

# Replaces the shard's line, and drops those of shards that no longer exist.
note_result() { # SHARD RESULT COMMIT
    local passed shard lines
    passed=$(last_pass "$1")
    [[ $2 != passed ]] || passed=$(date -u +%FT%RZ)
    lines=$(
        grep '^#' .ci/nightly-results
        for shard in $(list_shards); do
            if [[ $shard == "$1" ]]; then
                printf '%-20s %-7s %-10s %s\n' "$1" "$2" "$3" "$passed"
            else
                awk -v shard="$shard" '$1 == shard' .ci/nightly-results
            fi
        done
    )
    echo "$lines" > .ci/nightly-results
}
