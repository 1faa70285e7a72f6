# A sync of the log that failed is taken for one that succeeded.
#
# Made by dunlin-sim shrink from scenarios/disks/failing_disk.yaml, seed 1. It failed by
# acknowledgements: n1 took #1 of k0 for safe on its disk, but it starts without it
# proof: engine/store/live/live_log.c
# - switch (log_writer_on_done(log, wait, done->status, store->now)) {
# + enum disk_status status = wait == &log->sync_wait ? DISK_OK : done->status; switch
# + (log_writer_on_done(log, wait, status, store->now)) {
name: durable_sync_error_ignored
seed_offset: 2
duration: 2025ms
converge_within: 60s
cluster: {nodes: 1, store: {sync: always}, keyspace: {dw: 0}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 2020ms, client: client1, put: k0}
faults:
  - {at: 2s, kind: disk, nodes: n1, disk: {sync_error: 1/4}}
  - {at: 2024ms, kind: crash, nodes: n1}
disk: {unsynced: lost, read_latency: {low: 100us}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
