name: volumes_return_one_by_one
proves: >
  Three of five nodes start without their volumes, which return one after the other. No key is
  erased from a volume that returns, although deletes go on meanwhile.
duration: 24s
cluster:
  nodes: 5
  partitions: 16
  request_timeout: 500ms
  gossip_interval: 100ms
  anti_entropy_interval: 500ms
  keyspace: {n: 3, r: 2, w: 2, dw: 2}
clients:
  - {name: early, count: 2, node: any, rate: 100, keys: 200, stop: 2s, mix: {set: 1}}
  - {name: other, count: 1, node: any, rate: 10, keys: 10, key_prefix: x, mix: {set: 1, remove: 1}}
faults:
  - {at: 3s, for: 8s, kind: disk_absent, nodes: n1 n2 n3, period: 4s}
