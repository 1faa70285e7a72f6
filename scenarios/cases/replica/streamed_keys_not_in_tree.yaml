# Keys that stream into an empty leaf enter the Merkle tree with a wrong digest.
# proof: engine/node/replica/empty_leaf.c
# - batch->tally.digest ^= object_digest(&decoded, key);
# + batch->tally.digest ^= object_digest(&decoded, key) + 1;
# scenario: wiped_node_reads by compared
name: streamed_keys_not_in_tree
duration: 27ms
converge_within: 60s
cluster: {nodes: 2}
clients:
  - {name: writer, count: 1}
operations:
  - {at: 10ms, client: writer1, put: k0}
faults:
  - {at: 25ms, kind: disk_wipe, nodes: n2}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
expect: {marks: [tree_fetched_whole, earlier_disk_heard_of, peer_restart_voids_sessions]}
