# The root leaves out the last branch.
#
# Made from scenarios/merkle_alone.yaml.
# proof: engine/node/replica/trees.c
# - return store_page_digest(node->store, page_of_tree(node, tree));
# + const uint64_t *leaves = tree_leaves(node, tree);
# + uint64_t root = 0;
# + for (size_t leaf = 0; leaves != NULL && leaf < MERKLE_LEAVES - 16; leaf++)
# +     root ^= leaves[leaf];
# + return root;
name: merkle_root_without_branch
duration: 890ms
converge_within: 60s
cluster: {nodes: 4, gossip_interval: 200ms, suspect_after: 600ms, anti_entropy_interval: 500ms}
clients:
  - {name: right, count: 1, keys: 600}
operations:
  - {at: 880ms, client: right1, put: k200}
faults:
  - {at: 10ms, kind: partition, groups: ["n2 n4", "n1 n3 right1"]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
expect: {marks: [hint_stored, fallback_asked, read_asks_fallback]}
