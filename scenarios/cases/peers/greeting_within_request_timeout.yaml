# A link must open and greet within the time that an operator gives to requests.
#
# Made by dunlin-sim shrink from scenarios/repair/distant_nodes.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: n2 still keeps 1
# hints
# proof: engine/node/peers/peer.c
# - struct duration least = duration_of_seconds(PEER_GREETING_SECONDS); struct duration request =
# - node->config.request_timeout; return request.nanoseconds > least.nanoseconds ? request : least;
# + return node->config.request_timeout;
name: greeting_within_request_timeout
duration: 2s
converge_within: 60s
cluster: {nodes: 2, keyspace: {w: 1, dw: 0}, request_timeout: 250ms}
network: {link: {latency: {low: 80ms}}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1500ms, client: client1, node: n2, set: k0}
faults:
  - {at: 1400ms, kind: crash, nodes: n1}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
