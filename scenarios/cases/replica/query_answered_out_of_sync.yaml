# n2 is empty, and cannot compare with n1. A strict write through n3 must not count its timestamp.
#
# The bug: A replica that is out of sync answers a strict write's query, so the write can take a
# timestamp below an acknowledged one and lose to it. --- a/engine/node/replica/replica.c +++
# b/engine/node/replica/replica.c @@ -204,7 +204,8 @@ static enum attempt attempt_read(struct node
# *node, const struct replica_read *r if (read->bid.ballot.value != 0) return attempt_prepare(node,
# read, waiter, answer); struct placement place = placement_unless_known(node, read->key,
# read->place); - if (read->target == 0 && !(placement_is_heard(&place) && + if (read->target == 0
# && !read->timestamp_only && + !(placement_is_heard(&place) && replica_may(node, DUTY_READ,
# place.partition, place.keyspace))) { MARK(node, READ_OUT_OF_SYNC); refuse_read(node, read,
# PEER_NOT_HELD, answer);
# proof: engine/node/replica/replica.c
# - if (read->target == 0 && !(placement_is_heard(&place) &&
# + if (read->target == 0 && !read->timestamp_only && !(placement_is_heard(&place) &&
# scenario: quorums/strict_write_after_wipe by replica_monotone write_order
name: query_answered_out_of_sync
duration: 3s
cluster: {checks_strict: false, nodes: 3, keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true, dw: 0}}
clients: [{name: client, nodes: n3, keys: 1}]
operations:
  - {at: 500ms, client: client1, set: k0, reply: ok}
  - {at: 2500ms, client: client1, set: k0, reply: error}
faults:
  - {at: 1s, kind: crash, nodes: n1, how: kill}
  - {at: 1s, for: 100ms, kind: disk_wipe, nodes: n2}
