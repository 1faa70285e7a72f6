# Proves that hints arrive on links that are slower than the load: the answer to one comes long
# after handoff_interval, and a node that sent the hints again by then would keep the links full for
# ever. Nothing else repairs.
name: slow_links
proves: hints arrive on links that take longer for them than handoff_interval
duration: 30s
converge_within: 90s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 2, r: 1, w: 1}
  handoff_interval: 1s
  anti_entropy_interval: 0
  read_repair: false
  node_settings:
    - {nodes: n1, datacentre: a}
    - {nodes: n2, datacentre: b}
    - {nodes: n3, datacentre: c}
network:
  datacentres:
    - {from: a, to: b, shared: false, link: {bandwidth: 20KiB}}
    - {from: b, to: c, shared: false, link: {bandwidth: 20KiB}}
    - {from: a, to: c, shared: false, link: {bandwidth: 20KiB}}
clients:
  - {name: client, count: 10, rate: 30, start: 1s, mix: {set: 1}, value_size: 4KiB}
expect:
  figures:
    - {figure: hints_delivered, at_least: 10} # there are 28 to 159 in a thousand seeds
