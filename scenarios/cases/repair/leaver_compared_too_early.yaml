# Owners compare a partition with one that has yet to hear that it leaves.
#
# Made by dunlin-sim shrink from scenarios/topology/leaver_has_the_last_copy.yaml, seed 5. It failed
# by convergence: the cluster did not converge within 60.000 s after the last fault: n3 and n4 have
# different trees over partition 6; their owners differ on k100
# proof: engine/node/repair/anti_entropy_schedule.c
# - goes_by_older_map(node, member) ||
# proof: engine/node/replica/loss/trust_rules.c
# - leaves(trust) ? trust->to_compare
# + leaves(trust) ? 0
name: leaver_compared_too_early
seed_offset: 7
duration: 5892ms
converge_within: 60s
cluster:
  nodes: 4
  keyspace: {w: 1, sloppy: false, dw: 0}
  anti_entropy_interval: 600s
  partitions: 64
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {host_bandwidth: 0}
clients:
  - {name: client, count: 1, keys: 200}
operations:
  - {at: 5890ms, client: client1, set: k100}
faults:
  - at: 1s
    kind: link
    from: n1
    to: "n2 n3 n4"
    for: 3s
    link: {loss: 700/1000, latency: {low: 1ms, high: 300ms}}
  - {at: 2s, kind: leave, nodes: "n1 n2"}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 3}
