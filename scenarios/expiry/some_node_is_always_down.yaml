# One node after another is down for ten seconds, while keys are deleted and expire. If every
# partition waited for every member, there would be twice as many dead keys as are allowed here.
name: some_node_is_always_down
proves: dead keys stay few although the cluster is never whole
duration: 74s
cluster:
  nodes: 12
  partitions: 32
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 400ms
  dead_after: 400ms
  handoff_interval: 300ms
  anti_entropy_interval: 500ms
clients:
  - {name: deleter, count: 2, node: any, start: 3s, rate: 10, timeout: 300ms, keys: 50000, mix: {remove: 1}}
  - {name: sessions, count: 2, node: any, start: 3s, rate: 10, timeout: 300ms, key_prefix: s, keys: 50000, ttl: 200ms..1s, mix: {set: 1}}
faults:
  - {at: 3s, kind: rolling_restart, how: kill, nodes: n1..n7, period: 10s, for: 10100ms}
expect:
  backlogs: measured
  figures:
    - {figure: dead_keys_max, at_most: 1800}
  marks: [partition_watermark_advanced]
