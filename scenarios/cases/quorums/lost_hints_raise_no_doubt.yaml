# Made by dunlin-sim shrink from scenarios/drawn/leaver_and_its_hints.yaml, seed 430. It failed by
# lost_writes: write #2 to k478 was acknowledged at 0.603251 s and is gone, and nothing superseded
# it
# proof: case map_deaf_leaver_ignored
name: lost_hints_raise_no_doubt
duration: 2300ms
cluster:
  nodes: 4
  founders: 4
  keyspace: {sloppy: true, n: 2, r: 1, w: 2, dw: 0}
  partitions: 4
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  handoff_interval: 300ms
  anti_entropy_interval: 30s
  read_repair: false
  store: {sync: never, sync_interval: 1s, memtable: 4KiB, block: 1KiB, log_segment: 16KiB}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
clients:
  - {name: loyal, count: 1, keys: 1000}
operations:
  - {at: 600ms, client: loyal1, set: k118, size: 1600}
  - {at: 600ms, client: loyal1, set: k478, size: 1600}
  - {at: 600ms, client: loyal1, set: k665}
faults:
  - {at: 100ms, kind: partition, for: 600ms, groups: ["n1 n2 loyal1", "n3 n4"]}
  - {at: 700ms, kind: stop, nodes: n1, for: 1600ms}
  - {at: 700ms, kind: leave, nodes: n1}
  - {at: 700ms, kind: bit_rot, nodes: n2, bits: 18}
expect: {activity: measured, availability: measured}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 4
