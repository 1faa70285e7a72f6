# A node is killed before its disk has the operator's acceptance. It reports the loss again, and
# that report has the same cause as the first.
# proof: harness/run/watch/run_loss_causes.c
# - else if (may_lose_refill(run->nodes[node].node)) is_whole = false;
# + else if (may_lose_refill(run->nodes[node].node)) continue;
name: kill_undoes_an_acceptance
duration: 6s
cluster:
  nodes: 2
  keyspace: {n: 1, r: 1, w: 1}
  partitions: 4
faults:
  - {at: 1s, kind: disk_wipe, nodes: n1, for: 50ms}
  - {at: 1s, kind: crash, nodes: n1, for: 50ms, when: {mark: loss_accepted}}
expect: {activity: off, marks: [loss_accepted]}
