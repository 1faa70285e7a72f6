# The cluster commits a plan by itself in which an operator has also planned a removal.
# proof: engine/node/shape/auto_commit.c
# - if (map->staged[i].kind != MAP_ADD)
# + if (map->staged[i].kind == MAP_GIVE_UP)
# proof: engine/node/shape/auto_commit.c
# - state->joiners.items[i].is_vouched_for = false;
# + state->joiners.items[i].is_vouched_for = map->staged[i].kind != MAP_ADD;
# scenario: topology/grows_by_itself by auto_commit
name: removal_commits_itself
duration: 14212ms
converge_within: 30s
cluster: {nodes: 3, founders: 2, auto_commit_after: 4s}
faults:
  - {at: 100ms, kind: arrive, nodes: n3}
  - {at: 9299ms, kind: plan_leave, nodes: n1, for: 4829ms}
expect:
  auto_commit: checked
  activity: off
  marks: [streamed_not_synced, join_begun, auto_commit_due]
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
