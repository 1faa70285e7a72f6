# A node recovers for so long that it sends its waiting connections away with -LOADING. The
# inspector had asked nothing on its own, and took that for a reply out of nowhere.
# proof: harness/clients/inspector.c
# - if (state != REPLY_MALFORMED && link->count == 0 &&
# + if (false &&
name: inspector_is_sent_away_by_a_recovery
seed_offset: 17
duration: 16s
converge_within: 900s
cluster: {nodes: 6, founders: 4, partitions: 64}
disk: {bandwidth: 200KiB}
clients:
  - {name: c, count: 6, node: any, start: 2s, rate: 700, key_prefix: f, keys: 500, value_size: 1000,
     values: random, pipelined: true, mix: {getdel: 1, expire: 1, reset: 1, get: 1, remove: 1}}
faults:
  - {at: 4s, kind: join, nodes: n5}
  - {at: 7s, kind: leave, nodes: n2}
  - {at: 9s, for: 2s, kind: crash, nodes: n2}
expect: {availability: measured}
