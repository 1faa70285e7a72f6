# Operators' histories: 5 to 20 procedures of the manual in a row, on keyspaces of different sizes.
name: drawn_operators
proves: a loss is reported exactly if it has a cause, and `health` keeps its word
duration: {between: 9s..33s}
converge_within: 120s
cluster:
  <<:
    one_of:
      - {nodes: 3, node_settings: [&programs {one_of: [~, {nodes: all, old_program: true}], weights: [2, 1]}]}
      - {nodes: 5, founders: {between: 3..5}, node_settings: [*programs]}
      - nodes: 6
        founders: {between: 4..6}
        node_settings: [*programs, {nodes: n1 n4, rack: a}, {nodes: n2 n5, rack: b}, {nodes: n3 n6, rack: c}]
      - nodes: 6
        founders: {between: 5..6}
        node_settings: [*programs, {nodes: n1 n4, host: a}, {nodes: n2 n5, host: b}]
    weights: [3, 3, 1, 1]
  keyspace: {dw: {one_of: [~, 0]}, n: 3, r: 2, w: 2, sloppy: {one_of: [true, false]}}
  keyspaces:
    - {name: locks, prefix: "lock:", linearizable: true}
    - one_of:
        - ~
        - {name: other, prefix: "other:", n: 1, r: 1, w: 1}
        - {name: other, prefix: "other:", n: 2, r: 1, w: 2}
        - {name: other, prefix: "other:", n: 3, r: 1, w: 3}
      weights: [1, 2, 1, 1]
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: {between: 1s..5s}
  restart_after_halt: 200ms
  patient_operator: {one_of: [false, true]}
clients:
  - {name: locker, count: 1, node: any, rate: 15, timeout: 700ms, key_prefix: "lock:", keys: 6, mix: {set: 2, get: 2, setnx: 1, remove: 1}}
  - {name: holder, count: 1, node: any, rate: 10, timeout: 700ms, key_prefix: "lease:", keys: 6, mix: {setnx: 4, cas: 2, delifeq: 1, remove: 1}}
  - {name: writer, count: 1, node: any, rate: 8, timeout: 700ms, keys: 12, mix: {set: 4, get: 2, remove: 1}}
  - {name: other, count: 1, node: any, rate: 4, timeout: 700ms, key_prefix: "other:", keys: {one_of: [8, 64]}, mix: {set: 2, get: 1}}
faults:
  - {at: 1s, kind: procedures, how: {one_of: [kill, power]}}
  - {one_of: [~, {repeat: 4, of: {at: {between: 1s..12s}, kind: kill_tool}}]}
expect: {margins: checked}
