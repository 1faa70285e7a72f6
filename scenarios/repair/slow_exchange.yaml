# Proves that an exchange of Merkle trees ends on a link that needs longer for its keys than any
# request may take: a node that gave it up would ask for the same keys again, while the answers to
# its first question are still on their way. Nothing else repairs.
name: slow_exchange
proves: an exchange brings back large values over a link that needs many request timeouts for them
duration: 30s
converge_within: 200s
cluster:
  nodes: 2
  keyspace: {n: 2, r: 1, w: 1, sloppy: false}
  request_timeout: 500ms
  handoff_interval: 0
  anti_entropy_interval: 5s
  read_repair: false
  node_settings:
    - {nodes: n1, datacentre: a}
    - {nodes: n2, datacentre: b}
network:
  datacentres:
    - {from: a, to: b, shared: false, link: {bandwidth: 100KiB}}
clients:
  - {name: client, count: 4, nodes: n1, rate: 3, start: 3s, stop: 12s, keys: 20, distribution: sequential, mix: {set: 1}, value_size: 200KiB}
faults:
  - {at: 2500ms, for: 12s, kind: crash, nodes: n2}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 1, at_most: 25}
    - {figure: tree_exchanges, at_most: 4} # one each way, at the start and after the outage
