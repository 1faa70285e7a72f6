# The root leaves out the last branch.
#
# Made by dunlin-sim shrink from scenarios/merkle_alone.yaml, seed 14. It failed by convergence:
# the cluster did not converge within 60.000 s after the last fault: k7: n4 holds the same, n3
# holds something else, n1 holds something else
# proof: engine/node/replica/trees.c
# - return store_page_digest(node->store, page_of_tree(node, tree));
# + const uint64_t *leaves = tree_leaves(node, tree);
# + uint64_t root = 0;
# + for (size_t leaf = 0; leaves != NULL && leaf < MERKLE_LEAVES - 16; leaf++)
# +     root ^= leaves[leaf];
# + return root;
name: merkle_root_without_branch
duration: 250400us
converge_within: 60s
cluster: {nodes: 4, partitions: 16, keyspace: {sloppy: false, dw: 0}}
clients:
  - {name: right, count: 1}
operations:
  - {at: 250ms, client: right1, put: k7}
faults:
  - {at: 250ms, kind: crash, nodes: n4}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
