# shellcheck shell=bash
# docs/ci/slurm.sh, by the commands in its first lines.

RUNS=24
SWEEP=(/usr/share/dunlin/scenarios/partition_heals.yaml --seeds "1..$RUNS")

is_idle() {
    [ "$(sinfo --noheader --format %T)" = idle ]
}

is_over() {
    local jobs
    jobs=$(squeue --noheader) && [ -z "$jobs" ]
}

# The node claims the processors for two shards at once.
start_slurm() {
    cat >/etc/slurm/slurm.conf <<'END'
ClusterName=guest
SlurmctldHost=guest(127.0.0.1)
SlurmUser=slurm
StateSaveLocation=/var/lib/slurm/slurmctld
SlurmdSpoolDir=/var/lib/slurm/slurmd
ProctrackType=proctrack/linuxproc
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SlurmdParameters=config_overrides
CommunicationParameters=NoInAddrAny,NoCtldInAddrAny
NodeName=guest NodeAddr=127.0.0.1 CPUs=8
PartitionName=all Nodes=guest Default=YES
END
    systemctl start munge
    systemctl start slurmctld slurmd
    eventually is_idle
}

# Stops the shard once it has begun to write, so that it cannot finish before it is killed.
catch_shard() { # number
    local deadline=$((SECONDS + 600))
    until [ -d "sweep/shard-$1-of-8" ]; do
        [ $SECONDS -lt $deadline ]
        sleep 0.02
    done
    pkill -STOP --full "dunlin-sim run .* --shard $1/8"
}

sweep() {
    local job
    install_package new dunlin-sim
    mkdir -p build/release/bin
    ln -s /usr/bin/dunlin-sim build/release/bin/
    start_slurm

    job=$(sbatch --parsable /payload/slurm.sh "${SWEEP[@]}")
    catch_shard 3
    scancel "${job}_3"
    catch_shard 6
    scancel --signal KILL --full "${job}_6"
    eventually is_over
    exits_with 5 dunlin-sim merge sweep --quiet 2>&1 | tee incomplete
    grep "shard 3 of 8" incomplete
    grep "shard 6 of 8" incomplete
    ok "merge names a shard that was cancelled and one that was killed"

    SHARDS=8 sbatch --array=3,6 /payload/slurm.sh "${SWEEP[@]}"
    eventually is_over
    dunlin-sim merge sweep --quiet | tee complete
    grep "^$RUNS passed, 0 failed" complete
    ok "both are run again, and the sweep has all $RUNS runs"
}
