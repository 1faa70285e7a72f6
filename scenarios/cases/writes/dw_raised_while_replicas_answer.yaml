# A new map raises dw from 0 while writes wait for their replicas. These were not asked to sync, so
# the writes must ask them again instead of ending in doubt.
# proof: engine/node/coordinator/write_round.c
# - !was_durable && round->quorum.dw > 0
# + false
name: dw_raised_while_replicas_answer
duration: 1500ms
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  partitions: 8
  gossip_interval: 50ms
network: {link: {latency: {low: 5ms, high: 10ms}}}
clients:
  - {count: 8, node: any, start: 500ms, rate: 400, keys: 50, mix: {set: 1}}
faults:
  - {at: 700ms, kind: keyspaces, cluster: {keyspace: {n: 3, r: 2, w: 2, dw: 2, sloppy: false}}}
expect:
  marks: [write_replanned]
  figures: [{figure: writes_in_doubt, at_most: 0}]
