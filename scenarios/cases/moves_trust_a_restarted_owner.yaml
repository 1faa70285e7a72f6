# Made by dunlin-sim shrink from scenarios/drawn/leaver_and_its_partner.yaml, seed 15. It failed by
# lost_writes: write #1 to k148 was acknowledged at 0.601925 s and is gone, and nothing superseded
# it
name: moves_trust_a_restarted_owner
duration: 1335ms
cluster:
  nodes: 4
  founders: 4
  keyspace: {sloppy: false, n: 3, r: 2, w: 2}
  partitions: 16
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  handoff_interval: 300ms
  anti_entropy_interval: 30s
  read_repair: false
  store: {sync: never, sync_interval: 1s, block: 1KiB, cache: 16KiB, log_segment: 16KiB}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
clients:
  - {name: loyal, count: 1, keys: 1000}
operations:
  - {at: 600ms, client: loyal1, set: k148}
faults:
  - {at: 100ms, kind: partition, for: 510ms, groups: ["n1 n2 loyal1", "n3 n4"]}
  - {at: 603ms, kind: stop, nodes: n1, for: 726ms}
  - {at: 600ms, kind: leave, nodes: n1}
  - {at: 603ms, kind: crash, nodes: n2, for: 10ms, how: power}
expect: {activity: measured, availability: measured}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
