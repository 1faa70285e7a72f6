# Made by dunlin-sim shrink from scenarios/topology/leaver_keeps_the_other_copy.yaml, seed 4. It
# failed by map_changes: n2 proposes to end streaming, but n1 has not told that it is ready by map
# 3
# proof: case map_deaf_leaver_ignored
name: moves_forget_an_unseen_leaver
duration: 700ms
cluster: {nodes: 3, keyspace: {n: 2, dw: 0}, partitions: 1, gossip_interval: 80ms, suspect_after: 250ms}
faults:
  - {at: 100ms, kind: stop, nodes: n1}
  - {at: 10ms, kind: leave, nodes: n1}
expect: {activity: off, marks: [next_phase_proposed, phase_over, flush_installed]}
disk: {read_latency: {low: 100us}, sync_latency: {low: 1ms}, write_latency: {low: 50us}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: flushes, at_least: 1}
