# The workload on which N, R and W are weighed against each other (dunlin-sim tradeoff): a cluster
# in one data centre, with the settings of a node that is told nothing. As a plain scenario it
# proves that the default quorums survive the fault.
name: tradeoff
proves: what each choice of N, R and W costs in latency, staleness and availability
duration: 30s
converge_within: 60s
cluster: {nodes: 6, resizes: true, partitions: 1024, vnodes: 256}
network:
  link: {latency: {kind: exponential, low: 100us, mean: 250us, high: 20ms}}
clients:
  - {name: app, count: 4, nodes: "third:1 third:2", rate: 50, start: 1s, keys: 3000, mix: {read: 1, set: 1}}
faults:
  - {at: 11s, for: 16s, kind: partition, groups: ["third:1 third:2 app", "third:3"]}
tradeoff:
  n: [3, 5]
  r: [1, 2, 3]
  w: [1, 2, 3]
  faults_mean: a third of the nodes is cut off from all clients
  guarantees: [survives_disk_loss, survives_power_loss]
  objectives:
    - {during: node_down, at_least: 99%}
    - {fresh_after: 10ms, at_least: 99%}
  minimise: latency
