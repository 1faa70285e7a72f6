# A keyspace that says only `strict: true` takes no fallbacks, so no read is stale in a partition.
#
# proof: engine/data/keyspace_config.c
# - if (texts->strict != NULL && texts->sloppy == NULL)
# + if (false)
name: strict_alone_is_strict
duration: 3s
cluster:
  nodes: 5
  partitions: 8
  gossip_interval: 50ms
  suspect_after: 200ms
  keyspace: {strict: true}
  checks_strict: false # so that only the run can fail
disk: {unsynced: lost}
clients: [{count: 10, node: any, failover: false, rate: 200, keys: 30, mix: {set: 1, get: 2}}]
faults:
  - {at: 500ms, for: 1500ms, kind: partition, groups: [n1 n2, rest]}
  - {at: 2500ms, for: 200ms, kind: crash, how: power, nodes: all}
expect:
  figures: [{figure: stale_reads, at_most: 0}, {figure: writes_lost, at_most: 0}]
