# The members refuse a forced map that would leave only a node that is still joining.
name: only_a_joiner_survives
proves: when all serving members are destroyed, empty machines take their places, and the join ends
duration: 5s
cluster:
  nodes: 4
  founders: 3
  partitions: 8
  request_timeout: 400ms
  gossip_interval: 100ms
  suspect_after: 400ms
  dead_after: 400ms
  anti_entropy_interval: 1s
clients:
  - {count: 2, node: any, rate: 20, timeout: 900ms, keys: 40, mix: {set: 2, get: 1}}
faults:
  - {at: 1s, kind: join, nodes: n4}
  - {at: 1s, when: {mark: partition_in_sync}, kind: force_out, nodes: n1..n3}
expect: {activity: measured, availability: measured}
