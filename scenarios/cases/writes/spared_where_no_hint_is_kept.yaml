# A write left out a replica that had been late, in a keyspace that keeps no hints.
# proof: engine/node/coordinator/write_round.c
# - keeps_hints = round->quorum.keyspace->config.sloppy &&
# + keeps_hints =
name: spared_where_no_hint_is_kept
duration: 2s
converge_within: 5s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  partitions: 2
  request_timeout: 800ms
  anti_entropy_interval: 0
  read_repair: false
clients:
  - {count: 4, nodes: n3, keys: 1000, rate: 200, start: 500ms, stop: 1600ms, mix: {set: 1}}
faults:
  - {at: 1s, for: 700ms, kind: link, from: n3, to: n1, link: {latency: 200ms}}
expect: {figures: [{figure: hints_stored, at_most: 0}]}
