# No map can be forced that leaves east one host for two replicas. The operator starts an empty
# machine in place of the destroyed one.
#
# proof: harness/clients/roll.c
# - are_too_few |= hosts > 0 && hosts < centre->n;
# + are_too_few |= false && hosts < centre->n;
name: forced_map_too_few_hosts
duration: 1s
converge_within: 20s
cluster:
  nodes: 4
  partitions: 2
  node_settings:
    - {nodes: n1 n2, datacentre: east}
    - {nodes: n3 n4, datacentre: west}
  keyspace: {n: {east: 2, west: 2}}
network: {datacentres: [{from: east, to: west, link: {latency: 5ms}}]}
faults:
  - {at: 500ms, kind: force_out, nodes: n1}
expect: {activity: off}
