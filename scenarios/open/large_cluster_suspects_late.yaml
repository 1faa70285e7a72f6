# fails by: availability
# Among 100 nodes, gossip relays old heartbeats for seconds, and they arrive irregularly. Eight
# seconds after a partition, n46 still forwards a write across it.
name: large_cluster_suspects_late
duration: 30s
cluster: {nodes: 100}
clients: [{count: 8, node: any, rate: 200, keys: 5000, start: 2s}]
faults:
  - {at: 5s, for: 15s, kind: crash, how: power, nodes: n11..n20}
  - {at: 8s, for: 10s, kind: partition, groups: [n70..n100, rest]}
