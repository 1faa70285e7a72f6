# A member calls itself healthy whenever it reaches the others, so the cluster grows while one is
# not.
# proof: engine/node/shape/auto_commit.c
# - obstacle = own_health(node);
# + obstacle = own_health(node) == PLAN_CUT_OFF ? PLAN_CUT_OFF : PLAN_NONE;
# scenario: topology/grows_by_itself by auto_commit
name: sick_cluster_grows
duration: 6200ms
converge_within: 30s
cluster: {nodes: 3, founders: 2, auto_commit_after: 4s}
faults:
  - {at: 100ms, kind: arrive, nodes: n3}
  - {at: 100ms, kind: short_memory, nodes: n2}
expect: {activity: off, marks: [next_phase_proposed, auto_commit_due, plan_check_begun]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: flushes, at_least: 1}
