# An update whose owner was lost goes to the next owner, and may count twice.
# proof: engine/node/coordinator/update_route.c
# - request_refuse(node, request, OPERATION_IN_DOUBT, "the replica that took the update was lost");
# + pass_on(node, request, member, (struct refusal){OPERATION_IN_DOUBT, "it was lost"});
# scenario: expiry/rate_limits by updates
name: update_handed_on_when_lost
duration: 200ms
cluster: {nodes: 3}
clients:
  - {name: limiter, count: 1}
operations:
  - {at: 100ms, client: limiter1, node: n2, multi: k3, ttl: 2484ms, by: 754}
faults:
  - {at: 100ms, kind: crash, nodes: marked, how: kill, when: {mark: update_applied, delay: 1ms}}
expect: {activity: off, marks: [restarted, log_tail_rewritten, update_owner_lost]}
disk:
  write_latency: {low: 3800ns}
  read_latency: {low: 100us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: restarts, at_least: 1}
