# A joining node that was heard once counts as running for ever, so a dead one is let in.
# proof: engine/node/shape/auto_commit.c
# - buffer_put_u8(to, instant_before(node->now, state->joiners.items[i].heard_until));
# + buffer_put_u8(to, state->joiners.items[i].heard_until.nanoseconds != 0);
# scenario: topology/grows_by_itself by auto_commit
name: dead_joiner_let_in
duration: 8s
converge_within: 30s
cluster: {nodes: 3, founders: 2, auto_commit_after: 4s}
faults:
  - {at: 100ms, kind: arrive, nodes: n3}
  - {at: 1200ms, kind: crash, nodes: n3, for: 6800ms}
  - {at: 1800ms, kind: short_memory, nodes: n2, for: 5700ms}
expect: {activity: off, marks: [next_phase_proposed, auto_commit_due, flush_installed]}
disk:
  read_latency: {low: 25600ns}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: flushes, at_least: 1}
