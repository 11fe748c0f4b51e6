# Reads the shards of .ci/nightly from .ci/durations, and keeps their results in .ci/nightly-results and .ci/failed-seeds.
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

# Prints the shard's oldest seed that has neither passed nor been listed as a known fault.
failed_seed() { # SHARD
    awk -v shard="$1" '/^[^# \t]/ && $1 == shard && NF == 3 { print $2; exit }' .ci/failed-seeds
}

add_failed_seed() { # SHARD SEED COMMIT
    local lines
    lines=$(< .ci/failed-seeds)
    grep -qE "^$1\s+$2\s" <<< "$lines" || printf '%s\n%s\n' "$lines" "$*" > .ci/failed-seeds
}

# A known fault stays, because it depends on timing.
remove_failed_seed() { # SHARD SEED
    sed -i -E "/^$1\s+$2\s+\S+\s*$/d" .ci/failed-seeds
}

# Rejects a line that would let a seed drop out without a pass or evidence.
check_failed_seeds() {
    awk -v shards=" $(list_shards | tr '\n' ' ')" '
        function reject(line, problem) { print ".ci/failed-seeds:" line ": " problem; status = 2 }
        function require_evidence() { if (known && !evidence) reject(known, "a known fault needs its evidence, in indented lines below it") }
        /^#/ || NF == 0 { next }
        /^[ \t]/ { evidence = 1; if (!known) reject(NR, "only the evidence of a known fault is indented"); next }
        { require_evidence(); evidence = 0; known = NF == 4 && $4 == "known" ? NR : 0 }
        $2 !~ /^(0|[1-9][0-9]*)$/ || (NF != 3 && !known) { reject(NR, "expected \"SHARD SEED COMMIT\", optionally followed by \"known\""); next }
        !index(shards, " " $1 " ") { reject(NR, "\"" $1 "\" is not in .ci/durations; name the shard that now runs this seed") }
        END { require_evidence(); exit status }' .ci/failed-seeds >&2
}

# A shard that has a failed seed, or has never passed, sorts first. Among equals, the first one in .ci/durations wins.
next_shard() {
    local shard
    for shard in $(list_shards); do
        if [[ -n $(failed_seed "$shard") ]]; then
            echo "- $shard"
        else
            echo "$(last_pass "$shard") $shard"
        fi
    done | LC_ALL=C sort --stable --key=1,1 | awk 'NR == 1 { print $2 }'
}

# Appends a plus if there are uncommitted changes, other than the records of runs.
tested_commit() {
    local changes
    changes=$(git status --porcelain -- . ':!.ci/durations' ':!.ci/nightly-results' ':!.ci/failed-seeds')
    echo "$(git rev-parse --short=8 HEAD)${changes:++}"
}

# Replaces the shard's line, and drops those of shards that no longer exist. The last pass does not advance while another seed has failed.
note_result() { # SHARD RESULT COMMIT SECONDS SEED
    local passed shard lines
    passed=$(last_pass "$1")
    [[ $2 != passed || -n $(failed_seed "$1") ]] || passed=$(date -u +%FT%RZ)
    lines=$(
        grep '^#' .ci/nightly-results
        for shard in $(list_shards); do
            if [[ $shard == "$1" ]]; then
                printf '%-20s %-7s %-10s %-17s %7s  %s\n' "$1" "$2" "$3" "$passed" "$4" "$5"
            else
                awk -v shard="$shard" '$1 == shard' .ci/nightly-results
            fi
        done
    )
    echo "$lines" > .ci/nightly-results
}
