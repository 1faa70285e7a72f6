# Two SETs are being replicated when consensus begins. Every round will see both, so neither needs
# votes, and neither ends in doubt.
# proof: engine/node/replica/merge.c
# - merge->ballot.value != 0 && !is_vote(node, merge)
# + (merge->ballot.value != 0 ? !is_vote(node, merge) : merge->place.keyspace->config.linearizable
# + && merge->newer.value != 0)
name: writes_meet_as_consensus_begins
duration: 5s
cluster:
  nodes: 4
  partitions: 1
  request_timeout: 500ms
  suspect_after: 400ms
  dead_after: 500ms
  gossip_interval: 100ms
  anti_entropy_interval: 500ms
  keyspace: {n: 3, r: 2, w: 2, dw: 2, sloppy: false, strict: true, atomicity: best_effort}
network: {link: {latency: {low: 1ms}}}
clients:
  - {name: c, count: 3, key_prefix: k, keys: 1}
operations:
  - {at: 500ms, client: c1, node: n1, set: k0}
  - {at: 3603600us, client: c2, node: n4, set: k0}
  - {at: 3604050us, client: c3, node: n3, set: k0}
faults:
  - {at: 3s, kind: keyspaces, cluster: {keyspace: {linearizable: true}}}
expect: {activity: off, marks: [write_replanned]}
