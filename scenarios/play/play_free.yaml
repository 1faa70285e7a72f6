# The cluster on which the playground opens. Its ring is small enough to be drawn in full.
name: play_free
proves: Dunlin keeps its guarantees, whatever the player does
duration: 30s
cluster:
  nodes: 5
  partitions: 64
  vnodes: 16
  placement: ring
  keyspace: {n: 3, r: 2, w: 2, sloppy: true}
  request_timeout: 2s
  suspect_after: 2s
  handoff_interval: 2s
  anti_entropy_interval: 10s
network: {link: {latency: 4ms}}
clients:
  - {count: 5, keys: 3, key_prefix: cart, failover: false}
operations:
  - {at: 2s, client: client1, node: n1, set: cart0}
  - {at: 3s, client: client3, node: n3, get: cart0}
