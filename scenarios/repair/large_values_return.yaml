# Proves that a node which stood still for half a minute gets back what it missed, though each value
# takes its link a second: with the default timings, and with every mechanism that repairs at work
# on the same links.
name: large_values_return
proves: large values reach a node that stood still, over links that need a second for each
duration: 60s
converge_within: 300s
cluster:
  nodes: 3
  node_settings:
    - {nodes: n1, datacentre: a}
    - {nodes: n2, datacentre: b}
    - {nodes: n3, datacentre: c}
network:
  datacentres:
    - {from: a, to: b, shared: false, link: {bandwidth: 1MiB}}
    - {from: b, to: c, shared: false, link: {bandwidth: 1MiB}}
    - {from: a, to: c, shared: false, link: {bandwidth: 1MiB}}
clients:
  - {name: writer, count: 4, rate: 1, start: 2s, stop: 50s, keys: 60, mix: {set: 1}, value_size: 1000KiB}
  - {name: reader, count: 2, rate: 2, start: 2s, stop: 50s, keys: 60, mix: {get: 1}, value_size: 1000KiB}
faults:
  - {at: 5s..8s, for: 30s, kind: pause, nodes: random}
