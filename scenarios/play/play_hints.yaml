# A challenge of the playground. It begins without fallbacks, which the player has to turn on.
name: play_hints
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
  handoff_interval: 2s
  anti_entropy_interval: 30s
network: {link: {latency: 4ms}}
clients:
  - {count: 5, keys: 1, key_prefix: cart, failover: false}
operations:
  - {at: 2s, client: client1, node: n1, set: cart0}
