# All members run on one host, so each partition has one owner, whatever n and w say. One of them is
# down when it is removed.
name: leaver_is_the_only_owner
proves: a dead leaver is waited for when a partition has fewer owners than w
duration: 8s
cluster:
  nodes: 3
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2}
  node_settings: [{nodes: all, host: h1}]
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 300ms
  store: {sync: always}
clients:
  - {rate: 100, stop: 1s, keys: 100, mix: {set: 3, remove: 1}}
faults:
  - {at: 1500ms, for: 5s, kind: crash, nodes: n1}
  - {at: 2500ms, kind: leave, nodes: n1}
