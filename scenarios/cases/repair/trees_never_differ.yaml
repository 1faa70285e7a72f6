# A replica answers that no Merkle tree differs, so anti-entropy misses every difference.
# proof: engine/node/repair/tree_reply.c
# - answer->request = reply->request;
# + answer->request = reply->request;
# + if (answer->kind == PEER_TREE_SUMS) answer->payload = bytes_of("", 1);
# scenario: disk_lost
name: trees_never_differ
duration: 105ms
converge_within: 90s
cluster: {nodes: 2}
clients:
  - {name: writer, count: 1, context: last}
operations:
  - {at: 100ms, client: writer1, node: n2, put: k0}
faults:
  - {at: 101ms, kind: disk_wipe, nodes: n2}
expect: {activity: off, marks: [earlier_disk_heard_of, peer_restart_voids_sessions]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: restarts, at_least: 1}
