# Like `drawn_moves`, with several nodes on each host. Hosts fail as a whole, and one may die and be
# removed, so that a commit gives up several nodes.
name: drawn_hosts
proves: no quorum and no last copy rests on one machine, whatever moves meanwhile
duration: 10s
converge_within: 120s
cluster:
  nodes: 10
  founders: {between: 6..9}
  keyspace: {n: 3, r: 2, w: 2, sloppy: {one_of: [true, false], weights: [3, 1]}}
  partitions: {one_of: [8, 32]}
  request_timeout: {between: 300ms..1s}
  gossip_interval: {between: 100ms..300ms}
  suspect_after: {between: 400ms..1s}
  dead_after: {between: 200ms..1s}
  handoff_interval: {between: 100ms..2s}
  anti_entropy_interval: {one_of: [1s, 30s]}
  node_settings:
    - {nodes: "n1 n2", host: a}
    - {nodes: "n3 n4", host: b}
    - {nodes: "n5 n6 n10", host: c}
    - {nodes: "n7 n8 n9", host: d}
clients:
  - {count: 4, node: any, failover: true, rate: 50, start: 500ms, keys: {between: 20..300},
     mix: {set: 2, get: 2, put: 1, read: 1, remove: 1}}
faults:
  - {at: {between: 600ms..4s}, kind: join, nodes: "n7..n10"}
  - {at: {between: 600ms..6s}, kind: reweigh, nodes: random}
  - {at: {between: 2s..5s}, kind: crash, nodes: "n1 n2", for: {one_of: [~, 1s]}}
  - {at: {between: 5s..8s}, kind: leave, nodes: {one_of: [n1, "n1 n2"]}}
  - repeat: 0..3
    of:
      at: {between: 600ms..5s}
      for: {between: 100ms..2s}
      kind: {one_of: [pause, crash, stop]}
      nodes: {one_of: [random, "n3 n4", "n5 n6"]}
