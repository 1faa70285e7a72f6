# An expired key waits for every member's clock. Gossip alone takes over a hundred rounds to hear
# those of 64, so that most of the 900 copies would pile up.
# proof: engine/node/node.c
# - clock_skew_ask(node);
# + {}
name: clocks_of_many_members
duration: 16s
cluster:
  nodes: 64
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 1s
  anti_entropy_interval: 500ms
  keyspace: {dw: 0}
clients:
  - {count: 1, node: any, start: 1s, rate: 20, keys: 50000, ttl: 200ms, mix: {set: 1}}
expect:
  backlogs: measured
  figures:
    - {figure: dead_keys_max, at_most: 500}
