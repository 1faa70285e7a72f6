# Like `anything`, for keyspaces that name their data centres: each seed draws other numbers of
# replicas there, other quorums, and other faults. Members come and go, too.
name: drawn_datacentres
proves: no quorum of data centres breaks a promise, whatever faults are drawn
duration: {between: 4s..9s}
converge_within: 180s
cluster:
  nodes: {between: 4..9}
  founders: {one_of: [~, {between: 4..nodes}], weights: [3, 1]}
  keyspace:
    n: {one_of: [{east: 1, west: 1}, {east: 3, west: 1}, {east: 1, west: 3}, {east: 2, west: 2}, {east: 2, west: 3}, {east: 3, west: 3}, {east: 1, west: 4}]}
    r: {one_of: [~, local, each, all, 1, 2]}
    w: {one_of: [~, local, each, all, 1, 2]}
    dw: {one_of: [~, 0]}
    sloppy: {one_of: [~, false]}
    strict: {one_of: [true, false]}
  keyspaces: # of some of the keys
    one_of:
      - ~
      - [{prefix: k1, n: {one_of: [{east: 1}, {west: 1}, {east: 1, west: 1}, 1, 2]}}]
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: {one_of: [n1, "n1 n2", "n1 n3", "n2..n4"]}, datacentre: east}
    - {one_of: [~, {nodes: "random:2", rack: r1}]}
  partitions: {one_of: [1, 16, 64]}
  request_timeout: {between: 200ms..1s}
  hedge_after: {one_of: [~, 0, {between: 1ms..100ms}]}
  gossip_interval: {between: 50ms..500ms}
  suspect_after: {between: 200ms..2s}
  dead_after: {between: 200ms..3s}
  handoff_interval: {between: 100ms..2s}
  anti_entropy_interval: {between: 200ms..4s}
  read_repair: {one_of: [true, false]}
  store: {sync: {one_of: [always, interval]}, memtable: {one_of: [~, 16KiB]}}
network:
  connection_timeout: {between: 300ms..5s}
  datacentres:
    - one_of:
        - ~
        - {from: east, to: west, link: {latency: {low: {between: 1ms..10ms}, high: 15ms}}}
clients:
  - repeat: 1..3
    of:
      count: {between: 1..3}
      nodes: {one_of: [~, "datacentre:east", "datacentre:west"]}
      node: {one_of: [sticky, any]}
      failover: {one_of: [true, false]}
      rate: {between: 20..150}
      keys: {between: 1..100}
      mix: {get: 1, read: {between: 0..3}, put: {between: 0..3}, set: {between: 1..3}, delete: {between: 0..1}, remove: {between: 0..1}}
      context: {one_of: [fresh, last]}
      request:
        one_of:
          - ~
          - {r: {between: 1..2}, w: {between: 1..2}}
          - {dw: {between: 0..1}, pr: {between: 0..1}, pw: {between: 0..1}}
        weights: [4, 1, 1]
faults:
  - repeat: 0..4
    of:
      at: {between: 500ms..3900ms}
      <<:
        one_of:
          - for: {between: 100ms..4s}
            <<:
              one_of:
                - {kind: datacentre_outage, datacentre: {one_of: [west, east]}, how: {one_of: [network, kill, power]}}
                - {kind: partition, groups: [random, rest], one_way: {one_of: [~, true]}}
                - {kind: crash, how: {one_of: [kill, power]}, nodes: {one_of: [random, "random:2"]}}
                - {kind: stop, nodes: random}
                - {kind: pause, nodes: {one_of: [random, "random:2"]}}
                - {kind: flap, from: random, to: all, period: {between: 50ms..1s}}
                - {kind: disk, nodes: random, disk: {capacity: 64KiB}}
          - {kind: disk_wipe, nodes: random, for: {between: 10ms..2s}}
          - {kind: {one_of: [join, leave, reweigh, lose]}, nodes: random}
          - kind: keyspaces
            cluster:
              keyspace:
                n: {one_of: [3, {east: 1, west: 1}, {east: 2, west: 2}, {east: 1, west: 2}]}
                r: {one_of: [~, 1, 2]}
                w: {one_of: [~, 1, 2]}
        weights: [6, 1, 1, 1]
expect:
  activity: measured
