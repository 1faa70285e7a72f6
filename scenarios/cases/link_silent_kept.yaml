# A link on which a living member does not answer is kept for too long: requests fail although
# nothing is wrong any more.
#
# Made by dunlin-sim shrink from scenarios/repair/silent_links.yaml, seed 1. It failed by
# availability: a read of k10 through n3, begun at 8.400000 s, failed although nothing had been
# wrong for 7.960 s: -UNAVAILABLE too few replicas can be reached: too few replicas can be reached
# proof: tests/planted/link_silent_kept.patch
name: link_silent_kept
edition: 2
duration: 8442ms
cluster:
  nodes: 3
  keyspace: {dw: 0}
  partitions: 64
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1235ms, client: client1, node: n3, get: k15}
  - {at: 8400ms, client: client1, node: n3, read: k10}
faults:
  - {at: 440ms, kind: link, from: "n1 n2 n3", to: "n1 n2 n3", link: {loss: 1/20}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}, host_bandwidth: 0}
