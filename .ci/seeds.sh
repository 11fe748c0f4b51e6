# Keeps the seeds that have not passed in .ci/failed-seeds, so that .ci/nightly repeats them.
# shellcheck shell=bash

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
check_failed_seeds() { # SHARD...
    awk -v shards=" $* " '
        function reject(line, problem) { print ".ci/failed-seeds:" line ": " problem; status = 2 }
        function require_evidence() { if (known && !evidence) reject(known, "a known fault needs its evidence, in indented lines below it") }
        /^#/ || NF == 0 { next }
        /^[ \t]/ { evidence = 1; if (!known) reject(NR, "only the evidence of a known fault is indented"); next }
        { require_evidence(); evidence = 0; known = NF == 4 && $4 == "known" ? NR : 0 }
        $2 !~ /^(0|[1-9][0-9]*)$/ || (NF != 3 && !known) { reject(NR, "expected \"SHARD SEED COMMIT\", optionally followed by \"known\""); next }
        !index(shards, " " $1 " ") { reject(NR, "\"" $1 "\" is no shard; name the shard that now runs this seed") }
        END { require_evidence(); exit status }' .ci/failed-seeds >&2
}
