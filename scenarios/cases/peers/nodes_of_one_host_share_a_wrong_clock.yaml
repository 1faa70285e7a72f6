# The clock of a host with three nodes jumps by an hour. They must not vouch for each other, or
# held locks expire.
# proof: engine/node/peers/heard_clocks.c
# - (host.size > 0 &&
# + (host.size > 99 &&
name: nodes_of_one_host_share_a_wrong_clock
duration: 3s
cluster:
  nodes: 5
  partitions: 16
  keyspace: {linearizable: true}
  node_settings: [{nodes: n1 n2 n4, host: a}, {nodes: n3, host: b}, {nodes: n5, host: c}]
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
clients: [{count: 20, nodes: n3, application: lock, keys: 10, ttl: 60s, hold: 20s, think_time: 200ms}]
faults: [{at: 1s, kind: clock_step, nodes: n1 n2 n4, by: 1h}]
expect:
  figures: [{figure: locks_held_twice, at_most: 0}]
