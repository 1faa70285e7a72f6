# n is raised. Then two nodes lose their disks, one after the other: without the third replica,
# the keys that only those two had would be gone.
name: more_replicas
proves: keys outlive disks that are replaced after n was raised
duration: 12s
cluster:
  nodes: 3
  keyspace: {n: 2, r: 1, w: 2}
  gossip_interval: 100ms
  handoff_interval: 200ms
  anti_entropy_interval: 200ms
clients:
  - {name: writer, keys: 200, preload: true}
  - {name: reader, count: 3, start: 2s, rate: 60, keys: 200, mix: {get: 1}}
faults:
  - {at: 2s, kind: keyspaces, cluster: {keyspace: {n: 3, r: 2, w: 2}}}
  - {at: 6s, for: 200ms, kind: disk_wipe, nodes: n1}
  - {at: 10s, for: 200ms, kind: disk_wipe, nodes: n2}
expect:
  durability: checked
