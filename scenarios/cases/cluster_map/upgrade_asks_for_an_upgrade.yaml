# The founders' keyspaces need version 14, but the cluster has version 13 and its first map. The
# node that `dunlin cluster upgrade` asks has a new disk, which it must record first. That map was
# refused for its keyspaces, so the command told the operator to run the command.
# proof: engine/cluster/map/cluster_map_rules.c
# - key_places_find_unnested(contents->keyspaces, contents->keyspace_count) <
# + (contents->version == 1 ? 0 : contents->keyspace_count) <
# unit test: cluster_map_test
name: upgrade_asks_for_an_upgrade
duration: 5s
cluster:
  nodes: 4
  partitions: 8
  node_settings:
    - {nodes: "n1 n2", datacentre: east}
    - {nodes: "n3 n4", datacentre: west}
    - {nodes: all, old_program: true}
  keyspace: {n: {east: 2, west: 1}, r: 2, w: 2}
  keyspaces:
    - {name: western, prefix: "w:", n: {west: 2}, r: 1, w: 2}
network:
  datacentres: [{from: east, to: west, link: {latency: 2ms}}]
clients: [{count: 1, key_prefix: "w:", rate: 20}]
faults:
  - {at: 1s, for: 100ms, kind: upgrade, nodes: all}
  - {at: 1500ms, for: 100ms, kind: disk_wipe, nodes: n1}
  - {at: 3s, kind: raise_version}
expect: {marks: [version_raised]}
