# A node that stops goes on taking commands: under load the stop does not end.
#
# Written directly, not by shrink. n1 stops while a write waits for the disks. It must not begin the
# second write, which comes on a connection that is open already.
# proof: engine/node/stopping.c
# - stop_clients(node);
# + (void)stop_clients;
# scenario: topology/nobody_refused by figures check
name: stop_takes_commands
duration: 2s
cluster: {nodes: 3, store: {sync: always}, keyspace: {dw: 0}}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 50ms}}
clients: [{name: a, count: 2}]
operations:
  - {at: 900ms, client: a2, node: n1, get: k1}
  - {at: 990ms, client: a1, node: n1, set: k0}
  - {at: 1010ms, client: a2, node: n1, set: k1}
faults: [{at: 1s, kind: stop, nodes: n1}]
expect: {figures: [{figure: writes, at_most: 1}]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
