# Only n2 and the directory that stands in for n1's volume have the last writes. The volume returns
# beside n3 while n2 is down, and the two must not form a majority. At cluster version 13, no
# log position gives the volume away.
# proof: engine/node/replica/loss/incomplete.c
# - bool is_news = directories_merge(&incomplete->directories, record);
# + bool is_news = directories_merge(&incomplete->directories, record) &&
# + (record->id == incomplete->directories.own || !incomplete->was_confirmed);
name: volume_returns_after_its_stand_in_has_voted
duration: 5s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {linearizable: true}
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  node_settings: [{nodes: all, old_program: true}]
clients: [{count: 2, node: any, rate: 40, timeout: 300ms, keys: 8, mix: {set: 1, get: 1}}]
faults:
  - {at: 1s, for: 2s, kind: disk_absent, nodes: n1}
  - {at: 2s, for: 1s, kind: crash, nodes: n3}
  - {at: 3s, for: 1s, kind: crash, nodes: n2}
