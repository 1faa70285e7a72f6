# One side of a partition extends a session in time. The other side sees it expire. When they meet,
# gossip says at once that all clocks are past the old deadline, and repair brings the new one late.
name: extension_behind_a_partition
proves: a value is not removed while an extension that was made in time is still on its way
duration: 20s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, sloppy: false}
  read_repair: false
  request_timeout: 200ms
  gossip_interval: 50ms
  reconnect_after: 50ms
  handoff_interval: 0
  anti_entropy_interval: 2s
network: {connection_timeout: 300ms}
clients:
  - {name: left, nodes: n1, keys: 1}
  - {name: right, nodes: n2, keys: 1}
operations:
  - {at: 1s, client: left1, set: k0, ttl: 4s, reply: ok}
  - {at: 4500ms, client: left1, expire: k0, ttl: 1h, reply: ok}
  - {at: 5500ms, client: right1, get: k0, reply: nil}
  - {at: 19s, client: right1, get: k0, reply: value}
faults:
  - {at: 1500ms, for: 5s, kind: partition, groups: [n1 left, n2 n3 right]}
