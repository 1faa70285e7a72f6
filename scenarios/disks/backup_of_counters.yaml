# Counters and sessions are updated on both sides of a partition, and one owner acknowledges each
# update. The replicas still differ when the first backup is taken, so only the join of their
# copies has every increment and the latest deadline.
name: backup_of_counters
proves: a backup holds the increments and deadlines that were acknowledged before it began
duration: 5s
converge_within: 120s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, sloppy: false}
  partitions: 8
  read_repair: false
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 400ms
  anti_entropy_interval: 3s
clients:
  - {name: counter, count: 3, rate: 90, start: 200ms, stop: 2500ms, key_prefix: c, keys: 10, failover: false, mix: {incr: 1}}
  - name: session
    count: 3
    rate: 90
    start: 200ms
    stop: 2500ms
    key_prefix: s
    keys: 10
    failover: false
    ttl: 1h..2h
    ttl_form: any
    mix: {setnx: 1, expire: 4, getex: 1, persist: 1}
faults:
  - {at: 1s, for: 1600ms, kind: partition, groups: [n1, "n2 n3"]}
  - {at: 2s, kind: backup, nodes: n1}
  - {at: 2700ms, kind: backup, nodes: n2}
expect:
  figures:
    - {figure: backups, at_least: 1}
