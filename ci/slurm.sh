#!/usr/bin/env bash
# Runs a sweep or a hunt as a Slurm job array, merges the shards in a last job, and exits with that job's verdict. Start it in a
# project that has splitbrain as a dependency, on a file system that all nodes share.
#
#   SHARDS=16 CPUS=4 bash slurm.sh run scenarios --seeds 10000
#   SHARDS=16 CPUS=4 bash slurm.sh hunt raft --time-budget 1h
#
# MERGE_OPTIONS are passed to `merge`. sbatch reads its own variables, such as SBATCH_PARTITION and SBATCH_TIMELIMIT.
set -euf -o pipefail
# Printed commands must work on a developer's machine.
export SPLITBRAIN_RECIPE=1
[ $# -gt 0 ] || { echo 'Usage: slurm.sh run|hunt ARGUMENTS...' >&2; exit 2; }
shards=${SHARDS:-8}
splitbrain=$(cd "$(dirname "$0")/.." && pwd)/bin/splitbrain.js
# A copy of this script uses the project's package.
[ -f "$splitbrain" ] || splitbrain=$PWD/node_modules/splitbrain/bin/splitbrain.js
mkdir -p splitbrain-report
out=$(mktemp -d "splitbrain-report/$(date +%Y%m%d-%H%M%S)-XXXX")
common=(--run-id "${out##*/}" --output-dir "$out/failures")

# Submits splitbrain with the arguments that follow `--`. The job script is read from standard input.
submit() {
  local options=()
  while [ "$1" != -- ]; do options+=("$1"); shift; done
  shift
  printf '#!/usr/bin/env bash\nexec%s\n' "$(printf ' %q' node "$splitbrain" "$@")" |
    sbatch --parsable --requeue --cpus-per-task "${CPUS:-1}" "${options[@]}"
}

array=$(submit --job-name splitbrain --array "1-$shards" --output "$out/shard-%a.log" -- \
  "$@" "${common[@]}" --shard "auto/$shards" --defer-verdict --reporter "json=$out/shard-{shard}.json") || exit 70
array=${array%%;*}
echo "Job array $array writes to $out" >&2

# afterany: merge must also run after a task has failed, to name the missing shard.
code=0
# shellcheck disable=SC2086
submit --job-name splitbrain-merge --dependency "afterany:$array" --wait --output "$out/merge.log" -- \
  merge "$out/shard-*.json" "${common[@]}" --reporter "json=$out/report.json" --reporter "junit=$out/junit.xml" \
  ${MERGE_OPTIONS:-} > /dev/null || code=$?
cat "$out/merge.log" || true
# Without a report there is no verdict: sbatch gives 0 for a job that was cancelled before it started, and 1 after a signal.
[ "$code" -gt 1 ] || [ -f "$out/report.json" ] || code=70
exit "$code"
