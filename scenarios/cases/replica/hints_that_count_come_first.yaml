# While n3 is down, a keyspace without sloppy quorums writes more than limits.hints. The sloppy
# writes that follow need a fallback for their third copy.
# proof: engine/node/replica/merge.c
# - ? 0 : node->config.hint_bytes_max / 2;
# + ? 0 : node->config.hint_bytes_max * 0;
name: hints_that_count_come_first
proves: "hints that count for no quorum leave room for those that do"
edition: 2
duration: 8s
cluster:
  nodes: 4
  limits: {hints: 64KiB}
  keyspace: {w: 3}
  keyspaces: [{prefix: "log:", sloppy: false}]
clients:
  - {name: log, key_prefix: "log:", nodes: n1 n2 n4, count: 3, rate: 400, start: 2s, stop: 6s,
     keys: 100000, value_size: 500, mix: {set: 1}}
  - {name: cart, nodes: n1, rate: 20, start: 6s, keys: 100000, value_size: 600, mix: {set: 1}}
faults: [{at: 1s, kind: crash, nodes: n3}]
expect:
  marks: [hint_refused, write_acknowledged_by_hints]
  objectives: [{clients: cart, at_least: 100%}]
