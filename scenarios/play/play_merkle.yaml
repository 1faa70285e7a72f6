# A challenge of the playground. Hints and read repair are off, so only anti-entropy repairs.
name: play_merkle
proves: Dunlin keeps its guarantees, whatever the player does
duration: 30s
cluster:
  nodes: 5
  partitions: 64
  vnodes: 16
  placement: ring
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  request_timeout: 2s
  suspect_after: 2s
  handoff_interval: 0
  read_repair: false
  anti_entropy_interval: 2s
network: {link: {latency: 4ms}}
clients:
  - {count: 5, keys: 1, key_prefix: cart, failover: false}
operations:
  - {at: 2s, client: client1, node: n1, set: cart0}
