# A node is always due: it steps again and again at once, and what it does never ends.
#
# Made by dunlin-sim shrink from scenarios/healthy_cluster.yaml, seed 1. It failed by progress:
# the run makes no progress: 1136020 things have happened by 2.271525 s, for 0 operations of
# clients
# proof: engine/node/node.c
# - struct instant due = store_deadline(node->store);
# + struct instant due = node->now;
name: progress_timer_always_due
duration: 3055718894ns
converge_within: 30s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: causal, count: 2, key_prefix: "causal:", keys: 20}
  - {name: plain, count: 2, key_prefix: "plain:", keys: 20}
operations:
  - {at: 2849831097ns, client: plain1, node: n3, set: "plain:12", size: 6400}
  - {at: 2866598049ns, client: causal1, node: n1, put: "causal:1", size: 5184}
  - {at: 2909834029ns, client: plain1, node: n3, set: "plain:9", size: 6400}
  - {at: 2914623386ns, client: plain2, node: n1, set: "plain:14", size: 6400}
  - {at: 2929786063ns, client: causal1, node: n1, read: "causal:13"}
  - {at: 2964284881ns, client: causal1, node: n1, put: "causal:0", size: 31936}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
