# Replay begins one write too late.
#
# Made by dunlin-sim shrink from scenarios/disks/single_copy.yaml, seed 1. It failed by
# acknowledgements: n1 took delete #1 of p:16 for safe on its disk, but it starts without it
# proof: engine/store/recovery/recovery_log.c
# - return sequence <= store->live->facts.flushed_sequence || memtables_apply(store->memtables,
# - &batch, subtotal, sequence, 0);
# + return sequence <= store->live->facts.flushed_sequence + 1 || memtables_apply(store->memtables,
# + &batch, subtotal, sequence, 0);
name: replay_begins_late
duration: 551ms
converge_within: 60s
cluster: {clock_bound: 0, nodes: 1, store: {sync: always, memtable: 1024}, keyspace: {dw: 0}}
disk:
  read_latency: {low: 100us}
  unsynced: lost
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: plain, count: 1, key_prefix: "p:"}
operations:
  - {at: 300ms, client: plain1, remove: "p:16"}
faults:
  - {at: 550ms, kind: crash, nodes: n1}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
