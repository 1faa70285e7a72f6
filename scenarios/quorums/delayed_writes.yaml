# Proves that two plain writes of a key never change places. Nodes stand still for longer than every
# timeout, with commands in their sockets and puts of others under way; their clients give up, go on
# elsewhere and write or delete the same keys. When the nodes wake and carry out what they had, no
# client touches these keys any more. Other nodes are awake, but commands for them wait in a link
# that stands still. Clocks are apart by seconds, ahead and late.
name: delayed_writes
proves: a write that is carried out late takes nothing from what came after it
duration: 16s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  request_timeout: 500ms
  gossip_interval: 200ms
  suspect_after: 2s
  dead_after: 2s
  anti_entropy_interval: 1s
  node_settings:
    - {nodes: n1, clock: {offset: 3s}}
    - {nodes: n2, clock: {offset: -3s}}
network: {connection_timeout: 30s}
clients:
  - {name: writer, count: 16, node: any, start: 3s, stop: 5s, keys: 300, timeout: 700ms, mix: {set: 1}}
  - {name: deleter, count: 2, nodes: "pick:3 pick:4 pick:5", node: any, start: 8s, stop: 11s, keys: 300, distribution: sequential,
     think_time: {low: 5ms}, mix: {remove: 3, set: 1}}
  # All the while, on few keys, so that reads and replicas notice at once.
  - {name: wanderer, count: 4, node: any, rate: 60, start: 1s, keys: 12, key_prefix: "hot:", timeout: 700ms, retries: 1, mix: {get: 1, set: 3, remove: 3}}
faults:
  - {at: 3s..4s, for: 9s, kind: pause, nodes: "pick:1"}
  - {at: 4s..5s, for: 8s, kind: pause, nodes: "pick:2"}
  - {at: 3s..4s, for: 9s, kind: partition, groups: ["pick:3", "pick:4"]}
expect:
  figures:
    - {figure: writes_in_doubt, at_least: 20}
