# Weights change again and again while nodes crash. When the owners of a key are down, a next owner
# takes its writes, with a stand-in, before it has the key. It may have been an owner before, and
# have dropped what it wrote then.
name: next_owner_mints
proves: a next owner that writes a key before it has it supersedes none of its own earlier writes
duration: 10s
converge_within: 60s
cluster:
  nodes: 4
  partitions: 64
  keyspace: {n: 1, r: 1, w: 1, sloppy: true}
  suspect_after: 400ms
  gossip_interval: 100ms
clients:
  - {count: 6, node: any, failover: false, rate: 300, keys: 200, context: none, mix: {put: 1}}
faults:
  - {repeat: 10, of: {at: 1s..9s, kind: reweigh, nodes: random}}
  - {repeat: 8, of: {at: 1s..9s, for: 300ms..900ms, kind: crash, nodes: random}}
expect:
  marks: [next_replica_mints]
