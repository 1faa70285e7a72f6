# A challenge of the playground. It relies on leases that outlast the play but not a clock step of
# an hour, and on two locks that have the same first replica.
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
  keyspaces: [{name: cas, prefix: "cas:", n: 3, linearizable: true}]
network: {link: {latency: 4ms}}
clients:
  - {name: app, count: 5, keys: 1, key_prefix: lock, application: lock, ttl: 50min, failover: false}
  - {name: job, count: 5, keys: 1, key_prefix: "cas:lock", application: lock, ttl: 50min,
     failover: false}
operations:
  - {at: 2s, client: app1, node: n1, get: lock0}
  - {at: 2s, client: job1, node: n1, get: "cas:lock0"}
