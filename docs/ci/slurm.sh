#!/usr/bin/env bash
# A sweep as a Slurm job array: each task is a shard. Submit it from the repository, which must lie
# on a file system that all machines share:
#
#     sbatch docs/ci/slurm.sh $(cat scenarios/sweep.txt) --seeds 1..10000
#     build/release/bin/dunlin-sim merge sweep --quiet            # when it is over
#     SHARDS=8 sbatch --array=3 docs/ci/slurm.sh ...the same...   # once more, if shard 3 is missing
#
#SBATCH --job-name=dunlin-sweep
#SBATCH --array=1-8
#SBATCH --cpus-per-task=4
#SBATCH --output=sweep-%a.log
set -euo pipefail

# Slurm runs a copy of this script in the folder from which it was submitted. The program takes the
# script's place, so it gets the signal at the end of the time limit, and leaves what it knows.
exec build/release/bin/dunlin-sim run "$@" --pretty --quiet --jobs "${SLURM_CPUS_PER_TASK:-1}" \
    --shard "$SLURM_ARRAY_TASK_ID/${SHARDS:-$SLURM_ARRAY_TASK_COUNT}" --out "${OUT:-sweep}"
