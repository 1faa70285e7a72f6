# A challenge of the playground. It relies on R = W = 1, so that a lone replica reads and writes.
name: play_siblings
proves: Dunlin keeps its guarantees, whatever the player does
duration: 30s
cluster:
  nodes: 5
  partitions: 64
  vnodes: 16
  placement: ring
  keyspace: {n: 3, r: 1, w: 1, sloppy: true}
  request_timeout: 2s
  suspect_after: 2s
  handoff_interval: 2s
  anti_entropy_interval: 10s
network: {link: {latency: 4ms}}
clients:
  - {count: 5, keys: 1, key_prefix: cart, failover: false}
operations:
  - {at: 2s, client: client1, node: n1, put: cart0}
