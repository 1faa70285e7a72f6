# Two volumes are absent, so their stand-ins never vote. When both return at once, locks work
# without an operator.
# proof: engine/node/replica/loss/incomplete.c
# - has_all_votes ? ~by_consensus
# + has_all_votes ? by_consensus
name: two_volumes_of_record_end_the_loss
duration: 4s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {linearizable: true}
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
clients: [{count: 1, nodes: n3, start: 2500ms, rate: 20, keys: 8, mix: {set: 1, get: 1}}]
faults: [{at: 1s, for: 1s, kind: disk_absent, nodes: n1 n2}]
expect:
  figures: [{figure: reads_failed, at_most: 0}, {figure: writes_refused, at_most: 0}]
