# Until it has read its map, a joining node knows only itself, and a keyspace of another region has
# no replica. The node must not take the next keyspace for the one with the fewest.
# proof: engine/node/core/keyspaces.c
# - all->before = least(all->before, counts.before);
# + all->before = all->before == 0 ? counts.before : least(all->before, counts.before);
name: joiner_starts_with_a_keyspace_of_another_region
duration: 3s
cluster:
  nodes: 5
  founders: 4
  partitions: 2
  node_settings: [{nodes: n1 n2 n5, datacentre: us}, {nodes: n3 n4, datacentre: eu}]
  keyspace: {n: {us: 2, eu: 2}}
  keyspaces: [{name: west, prefix: "us:", n: {us: 2}}, {name: east, prefix: "eu:", n: {eu: 2}}]
network: {datacentres: [{from: us, to: eu, link: {latency: 2ms}}]}
clients:
  - {name: a, count: 1, rate: 5, key_prefix: "us:"}
  - {name: b, count: 1, rate: 5, key_prefix: "eu:"}
faults: [{at: 1s, kind: join, nodes: n5}]
expect: {check_each_step: true}
