# A challenge of the playground. It relies on leases that outlast the play but not a clock step of
# an hour.
name: play_lock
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
network: {link: {latency: 4ms}}
clients:
  - {name: app, count: 5, keys: 1, key_prefix: lock, application: lock, ttl: 50min, failover: false}
operations:
  - {at: 2s, client: app1, node: n1, get: lock0}
