# Made by dunlin-sim shrink from scenarios/cases/leaver_hints_not_made_up.yaml, seed 9. It failed
# by lost_writes: write #1 to k314 was acknowledged at 1.102535 s and is gone, and nothing
# superseded it
name: leaver_hints_not_made_up
duration: 2450ms
seed_offset: 32
cluster:
  nodes: 5
  founders: 4
  keyspace: {n: 2, r: 1}
  partitions: 1
  gossip_interval: 80ms
  suspect_after: 250ms
  store: {sync: never, memtable: 4KiB, block: 1KiB, log_segment: 16KiB}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
clients:
  - {name: loyal, count: 1, keys: 1000}
operations:
  - {at: 1100ms, client: loyal1, set: k314, size: 1600}
faults:
  - {at: 100ms, kind: disk_snapshot, nodes: n2, for: 10ms}
  - {at: 310ms, kind: partition, for: 810ms, groups: ["n1 n2 loyal1", "n3 n4 n5"]}
  - {at: 1110ms, kind: stop, nodes: n1}
  - {at: 1100ms, kind: leave, nodes: n1}
  - {at: 1900ms, kind: bad_sector, nodes: n2}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 2}
