# Replay leaves out the first segment of the log.
#
# Made by dunlin-sim shrink from scenarios/disks/single_copy.yaml, seed 1. It failed by
# acknowledgements: n1 took delete #1 of p:14 for safe on its disk, but it starts without it
# proof: engine/store/recovery/recovery_log.c
# - if (file.kind != FILE_LOG || file.number < store->live->facts.log_first)
# + if (file.kind != FILE_LOG || file.number <= store->live->facts.log_first)
name: replay_skips_segment
duration: 960ms
converge_within: 60s
cluster: {nodes: 1, store: {sync: always, memtable: 256}, keyspace: {dw: 0}}
disk:
  read_latency: {low: 100us}
  unsynced: lost
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: plain, count: 1, key_prefix: "p:"}
operations:
  - {at: 700ms, client: plain1, remove: "p:14"}
faults:
  - {at: 950ms, kind: crash, nodes: n1}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
