# Whoever sends a large frame does not hear that it comes along, and takes the link for dead.
#
# Made by dunlin-sim shrink from scenarios/repair/narrow_links.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 300.000 s after the last fault: n1 still keeps 2
# hints
# proof: engine/node/peers/peer_input.c
# - if (!instant_reached(node->now, instant_after(link->told, node->config.gossip_interval)))
# - return; link->told = node->now;
# + if (link->told.nanoseconds == 0) return;
name: frame_comes_along_unheard
duration: 199999999ns
converge_within: 300s
cluster: {nodes: 3, keyspace: {n: 3, r: 1, w: 1, dw: 0}}
network: {link: {latency: {low: 5ms}, bandwidth: 100KiB}}
clients:
  - {name: client, count: 1, timeout: 20s, keys: 5}
operations:
  - {at: 154537830ns, client: client1, node: n1, put: k1, size: 1024000}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 2}
