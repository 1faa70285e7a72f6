# One of two data centres is destroyed, perhaps while partitions move or another node is down.
name: datacentre_is_forced_out
proves: the survivors give up either data centre in each phase of a move, and keep their own writes
duration: 6s
cluster:
  nodes: 7
  founders: 6
  node_settings:
    - {nodes: n1..n4, datacentre: east}
    - {nodes: n5..n7, datacentre: west}
  keyspace:
    n: {east: 3, west: 2}
    r: local
    w: {one_of: [local, each]}
    sloppy: {one_of: [true, false]}
  keyspaces:
    - name: locks
      prefix: "lock:"
      n: {one_of: [{east: 3, west: 2}, {east: 3}, {west: 2}]}
      linearizable: true
    - {name: regional, prefix: k1, n: {one_of: [{east: 2}, {west: 2}]}}
  partitions: 8
  request_timeout: 400ms
  gossip_interval: 100ms
  suspect_after: 400ms
  dead_after: 400ms
  anti_entropy_interval: 1s
network:
  datacentres:
    - {from: east, to: west, link: {latency: {kind: uniform, low: 8ms, high: 12ms}}}
clients:
  - {name: writer, count: 2, node: any, rate: 20, timeout: 900ms, keys: 40, mix: {set: 2, get: 1}}
  - {name: locker, count: 1, node: any, rate: 10, timeout: 900ms, key_prefix: "lock:", keys: 6, mix: {incr: 2, get: 1}}
faults:
  - {at: 1s..2s, <<: {one_of: [{kind: join, nodes: n7}, {kind: reweigh, nodes: random}]}}
  - {at: 2s..3s, for: 10ms..1s, kind: crash, nodes: random}
  - {at: 1500ms..3500ms, kind: force_out, nodes: {one_of: ["datacentre:east", "datacentre:west"]}}
expect: {activity: measured, availability: measured}
