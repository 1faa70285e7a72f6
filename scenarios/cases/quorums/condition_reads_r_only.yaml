# With r: 1 the first replica's own answer is enough for INCR, and not for SET NX without a ballot.
#
# The bug: A conditional write reads a majority only where data centres have quorums, so with r: 1
# an owner that missed a granted SET NX grants it again.
# proof: engine/node/core/quorum.c
# - if (wished->needs_majority)
# + if (wished->needs_majority && quorum->centres.count > 0)
# scenario: itself by quorums
name: condition_reads_r_only
duration: 1s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, sloppy: false, dw: 0}
  node_settings: [{nodes: all, old_program: true}]
clients: [{name: client, keys: 1}]
operations:
  - {at: 500ms, client: client1, setnx: k0, reply: ok}
expect: {marks: [update_has_read]}
