# A conditional write asks for no more owners than a plain one.
# proof: engine/node/coordinator/coordinator.c
# - summary.may_replace && cluster_has_ballots(node)};
# + summary.may_replace && cluster_has_ballots(node)}; wished.needs_majority = wished.takes_ballot =
# + false;
# scenario: expiry/nx_in_a_partition by serial_updates
name: update_granted_by_a_minority
duration: 20ms
cluster: {nodes: 2, keyspace: {r: 1}}
clients:
  - {name: majority, count: 1}
operations:
  - {at: 10ms, client: majority1, setnx: k0}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
