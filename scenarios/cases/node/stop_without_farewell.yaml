# A node that stops does not tell its peers: they go on sending, and the stop does not end.
#
# Written directly, not by shrink. n2 owns k0, and stops while n1 gets a write of it. n1 must not be
# left in doubt. The first write opens the connection.
# proof: engine/node/stopping.c
# - farewell_say(node);
name: stop_without_farewell
duration: 2s
cluster: {nodes: 2, keyspace: {n: 1, dw: 0}, store: {sync: always}, partitions: 64}
network: {link: {latency: {low: 20ms}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients: [{name: a}]
operations:
  - {at: 500ms, client: a1, node: n1, set: k0}
  - {at: 980ms, client: a1, node: n1, set: k0}
faults: [{at: 1s, kind: stop, nodes: n2}]
expect: {figures: [{figure: writes_in_doubt, at_most: 0}]}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: restarts, at_least: 1}
