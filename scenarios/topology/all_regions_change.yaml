# Proves that the longest list of owners works: all 15 replicas of each key move to five other
# regions at once, so that it has 30 owners meanwhile, and nodes fail during the move.
name: all_regions_change
proves: a key keeps its promises while all of its 15 replicas move
duration: 5s
converge_within: 120s
cluster:
  nodes: 30
  keyspace: {n: {a: 3, b: 3, c: 3, d: 3, e: 3}, r: {one_of: [8, local]}, w: {one_of: [8, each]}, sloppy: {one_of: [true, false]}}
  partitions: 4
  request_timeout: 500ms
  suspect_after: 1s
  dead_after: 1s
  store: {log_segment: 64KiB}
  node_settings:
    - {nodes: n1..n3, datacentre: a}
    - {nodes: n4..n6, datacentre: b}
    - {nodes: n7..n9, datacentre: c}
    - {nodes: n10..n12, datacentre: d}
    - {nodes: n13..n15, datacentre: e}
    - {nodes: n16..n18, datacentre: f}
    - {nodes: n19..n21, datacentre: g}
    - {nodes: n22..n24, datacentre: h}
    - {nodes: n25..n27, datacentre: i}
    - {nodes: n28..n30, datacentre: j}
network: {link: {latency: 100us..500us}}  # also between the data centres
clients:
  - {count: 2, node: any, rate: 20, start: 1s, keys: 10, mix: {read: 2, get: 1, put: 2, set: 1, delete: 1}}
  - {count: 2, node: any, rate: 10, start: 1s, key_prefix: u, keys: 4, mix: {incr: 3, setnx: 2, remove: 1, get: 1}}
faults:
  - {at: 2s, kind: keyspaces, cluster: {keyspace: {n: {f: 3, g: 3, h: 3, i: 3, j: 3}, r: 8, w: 8}}}
  - {repeat: 0..2, of: {at: 2s..3500ms, for: 100ms..1s, kind: crash, nodes: random}}
expect:
  marks: [write_acknowledged_in_move, joint_phase_begun]
