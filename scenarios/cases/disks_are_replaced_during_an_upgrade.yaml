# Two disks are replaced in turn before the version is raised. A later restart of the third node
# must not bring a report.
# proof: engine/node/replica/loss/loss_hearing.c
# - if (cluster_allows(node, PROTOCOL_DIRECTORIES) && note.id != 0
# + if (note.id != 0
name: disks_are_replaced_during_an_upgrade
edition: 2
duration: 6s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {linearizable: true}
  node_settings: [{nodes: all, old_program: true, old_version: 11}]
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
clients: [{count: 1, nodes: n2, start: 5s, rate: 20, keys: 20, mix: {set: 1, get: 1}}]
faults:
  - {at: 500ms, for: 100ms, kind: upgrade, nodes: all}
  - {at: 1s, for: 100ms, kind: disk_wipe, nodes: n2}
  - {at: 2s, for: 100ms, kind: disk_wipe, nodes: n3}
  - {at: 3s, kind: raise_version}
  - {at: 4s, for: 100ms, kind: stop, nodes: n1}
expect:
  figures: [{figure: reads_failed, at_most: 0}, {figure: writes_refused, at_most: 0}]
