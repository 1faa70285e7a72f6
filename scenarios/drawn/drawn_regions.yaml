# Like `anything`, for keys with 9 to 15 replicas in up to five regions. Members come and go, and n
# changes across 8 in both directions, so that a partition has up to 20 owners at a time.
name: drawn_regions
proves: no keyspace with more than eight replicas breaks a promise, whatever else is drawn
duration: {between: 4s..6s}
converge_within: 180s
cluster:
  <<:
    one_of:
      - nodes: {between: 9..12}
        founders: {one_of: [~, {between: 9..nodes}]}
        keyspace:
          n: {one_of: [{a: 3, b: 3, c: 3}, 9, 3], weights: [4, 1, 1]}
          <<: &terms
            r: {one_of: [~, local, each, all, 2], weights: [2, 4, 1, 1, 1]}
            w: {one_of: [~, local, each, all, 2], weights: [2, 4, 2, 1, 1]}
            dw: {one_of: [~, 0, 1, 2], weights: [4, 2, 1, 1]}
            sloppy: {one_of: [~, false]}
            strict: {one_of: [true, false], weights: [1, 2]}
            atomicity: best_effort
        node_settings:
          - {nodes: all, datacentre: {one_of: [a, b]}}
          - {nodes: n1..n3, datacentre: a}
          - {nodes: n4..n6, datacentre: b}
          - {nodes: n7..n9, datacentre: c}
      - nodes: {between: 15..20}
        founders: {one_of: [~, {between: 15..nodes}]}
        keyspace:
          n: {one_of: [{a: 3, b: 3, c: 3, d: 3, e: 3}, 15, {between: 9..14}], weights: [4, 1, 1]}
          <<: *terms
        node_settings:
          - {nodes: all, datacentre: {one_of: [a, e]}}
          - {nodes: n1..n3, datacentre: a}
          - {nodes: n4..n6, datacentre: b}
          - {nodes: n7..n9, datacentre: c}
          - {nodes: n10..n12, datacentre: d}
          - {nodes: n13..n15, datacentre: e}
    weights: [2, 1]
  keyspaces: # of some of the keys
    one_of:
      - ~
      - [{prefix: k1, n: {one_of: [{a: 1, b: 1}, 1, 2, 10]}}]
    weights: [2, 1]
  partitions: {one_of: [1, 4, 16]}
  request_timeout: {between: 200ms..1s}
  hedge_after: {one_of: [~, 0, {between: 1ms..100ms}]}
  gossip_interval: {between: 100ms..500ms}
  suspect_after: {between: 400ms..2s}
  dead_after: {between: 200ms..3s}
  handoff_interval: {between: 200ms..2s}
  anti_entropy_interval: {between: 500ms..4s}
  read_repair: {one_of: [true, false]}
  store: {sync: {one_of: [always, interval]}, log_segment: 64KiB}
network:
  connection_timeout: {between: 300ms..5s}
  link: {latency: {low: 100us, high: {between: 200us..10ms}}}
clients:
  - count: {between: 1..3}
    node: {one_of: [sticky, any]}
    failover: {one_of: [true, false]}
    rate: {between: 10..40}
    keys: {between: 1..30}
    mix: {get: 1, read: {between: 0..3}, put: {between: 0..3}, set: {between: 1..3}, delete: {between: 0..1}, remove: {between: 0..1}}
    context: {one_of: [fresh, last]}
  - count: 2
    node: any
    rate: {between: 10..30}
    key_prefix: u
    keys: {between: 2..10}
    ttl: {one_of: [~, 50ms..2s, 1h]}
    mix: {incr: 4, reset: 1, expire: 2, setnx: 3, multi: 1, remove: 1, get: 3, pttl: 1}
faults:
  - repeat: 1..4
    of:
      at: {between: 500ms..3900ms}
      <<:
        one_of:
          - for: {between: 100ms..3s}
            <<:
              one_of:
                - {kind: datacentre_outage, datacentre: {one_of: [a, b, c]}, how: {one_of: [network, kill, power]}}
                - {kind: partition, groups: [{one_of: [random, "random:4"]}, rest], one_way: {one_of: [~, true]}}
                - {kind: crash, how: {one_of: [kill, power]}, nodes: {one_of: [random, "random:4"]}}
                - {kind: stop, nodes: random}
                - {kind: pause, nodes: {one_of: [random, "random:3"]}}
                - {kind: disk, nodes: random, disk: {capacity: 256KiB}}
          - {kind: disk_wipe, nodes: random, for: {between: 10ms..2s}}
          - {kind: {one_of: [join, join, leave, reweigh, lose]}, nodes: random}
          - kind: keyspaces
            cluster:
              keyspace:
                n: {one_of: [3, 9, 15, {a: 3, b: 3, c: 3}, {a: 3, b: 3}]}
                r: {one_of: [~, 2]}
                w: {one_of: [~, 2]}
        weights: [5, 1, 3, 2]
expect:
  activity: measured
