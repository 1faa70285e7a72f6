# Whoever waits for handoff_interval takes the hints that are under way for lost, and sends them
# again.
#
# Made by dunlin-sim shrink from scenarios/repair/slow_links.yaml, seed 1. It failed by convergence:
# the cluster did not converge within 90.000 s after the last fault: n1 still keeps 1 hints
# proof: engine/node/repair/handoff.c
# - struct hint_pass *pass = &handoff_at(node, member)->pass; if (hint_pass_is_running(pass))
# + struct hint_pass *pass = &handoff_at(node, member)->pass; if (hint_pass_is_running(pass) &&
# + node->phase == NODE_SERVING) { struct pace pace = pass->pace; hint_pass_abandon(pass);
# + pass->pace = pace; } if (hint_pass_is_running(pass))
# proof: engine/node/repair/handoff.c
# - begin(node, member);
# + begin(node, member); schedule(node, member, node->config.handoff_interval);
# scenario: repair/slow_links by convergence repeated_work
# scenario: family/hint_storm
name: hint_sent_again_when_late
duration: 103ms
converge_within: 90s
cluster:
  nodes: 3
  handoff_interval: 1s
  node_settings:
    - {nodes: n1, datacentre: a}
    - {nodes: n2, datacentre: b}
  keyspace: {dw: 0}
  partitions: 64
network: {datacentres: [{from: a, to: b, link: {bandwidth: 20KiB}}]}
clients:
  - {name: client, count: 1}
operations:
  - {at: 101ms, client: client1, set: k24, size: 65536}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
