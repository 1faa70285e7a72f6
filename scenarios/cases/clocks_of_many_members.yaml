# An expired key waits for every member's clock. Gossip alone takes over a hundred rounds to hear
# those of 64, so that most of the 900 copies would pile up.
# proof: engine/node/node.c
# - clock_skew_ask(node);
# + {}
name: clocks_of_many_members
edition: 2
duration: 16s
cluster:
  nodes: 64
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 1s
  anti_entropy_interval: 500ms
  keyspace: {dw: 0}
  partitions: 64
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {host_bandwidth: 0}
clients:
  - {count: 1, node: any, start: 1s, rate: 20, keys: 50000, ttl: 200ms, mix: {set: 1}}
expect:
  backlogs: measured
  figures:
    - {figure: dead_keys_max, at_most: 500}
