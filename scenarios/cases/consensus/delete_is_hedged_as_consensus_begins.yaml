# A DEL is on its way to a slow owner when its keyspace becomes linearizable. Its node cannot take
# it back any more, and must wait for the owner instead of leaving it in doubt.
# proof: engine/node/coordinator/coordinator_hand.c
# - if (may_be_done && request->round.quorum.keyspace->config.linearizable)
# + if (false)
name: delete_is_hedged_as_consensus_begins
duration: 4s
cluster:
  nodes: 4
  partitions: 1
  gossip_interval: 100ms
  keyspace: {n: 3, r: 2, w: 2, dw: 2, sloppy: false, strict: true, atomicity: best_effort}
network: {link: {latency: 1ms, messages: [{kinds: put, latency: 900ms}]}}
clients:
  - {name: c, count: 8, node: any, start: 900ms, stop: 950ms, keys: 4, mix: {remove: 1}}
faults:
  - {at: 1s, kind: keyspaces, cluster: {keyspace: {linearizable: true}}}
expect:
  figures: [{figure: writes_in_doubt, at_most: 0}]
