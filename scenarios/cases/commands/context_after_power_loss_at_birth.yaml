# Two founders lose power just after a context was sealed, and the third, whose secret is the
# oldest, is gone. They have lost that secret, and must not call the context a bad one.
# proof: engine/node/client/commands/command_causal.c
# - node_knows_seals(session->node)
# + true
name: context_after_power_loss_at_birth
duration: 1s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, dw: 0}
  node_settings:
    - {nodes: n3, clock: {offset: -1m}}
  request_timeout: 200ms
  store: {sync_interval: 1s}
disk: {unsynced: lost, sync_latency: {low: 40ms}}
clients:
  - {name: client, count: 1, context: last}
operations:
  - {at: 160ms, client: client1, node: n1, put: k0}
  - {at: 800ms, client: client1, node: n2, put: k0}
faults:
  - {at: 165ms, kind: crash, nodes: n3}
  - {at: 165ms, for: 10ms, kind: crash, nodes: n1 n2, how: power}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
