# A newcomer that had just started was taken for the owner of its empty disk. When that was swapped,
# another node made it its own.
#
# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 310021104. It failed by convergence:
# n3 has given up: the directory belongs to node n2 of cluster scenario, and this is n3 of scenario
# proof: harness/faults/injector_actions.c
# - since = injector->history->serves_since[node];
# + since = {0};
name: newcomer_claims_no_lent_disk
duration: 3530ms
converge_within: 180s
cluster: {nodes: 3, founders: 2, keyspace: {dw: 0}}
network: {link: {bandwidth: 256KiB, latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
faults:
  - {at: 130ms, kind: disk_swap, nodes: "n2 n3", for: 2200ms}
  - {at: 1900ms, kind: join, nodes: n3}
expect: {activity: measured}
reaches:
  - {figure: restarts, at_least: 1}
