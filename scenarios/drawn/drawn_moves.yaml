# Like `anything`, for clusters that change their shape all the time: members come and go, weights
# and keyspaces change, and requests wish quorums of their own. Every read is to meet every write,
# and what is durable survives a loss of power, by whichever map a node goes at that moment.
name: drawn_moves
proves: no change of members and keyspaces breaks a promise, whatever else is drawn
duration: {between: 5s..10s}
converge_within: 120s
cluster:
  nodes: {between: 4..7}
  founders: {between: 3..nodes}
  keyspace:
    <<:
      one_of:
        - {n: 3, r: 2, w: 2}
        - {n: 3, r: 1, w: 3}
        - {n: 3, r: 3, w: 1}
        - {n: 2, r: 2, w: 1}
        - {n: 2, r: 1, w: 2}
        - {n: 1}
      weights: [3, 1, 2, 1, 1, 1]
    sloppy: {one_of: [false, ~], weights: [3, 1]}
    dw: {one_of: [~, 0]}
    strict: {one_of: [true, false]}
  partitions: {one_of: [1, 8, 64]}
  request_timeout: {between: 300ms..1s}
  gossip_interval: {between: 50ms..500ms}
  suspect_after: {between: 200ms..1s}
  dead_after: {between: 200ms..1s}
  handoff_interval: {between: 100ms..2s}
  anti_entropy_interval: {one_of: [{between: 200ms..2s}, 30s]}
  read_repair: {one_of: [true, false]}
  store: {sync: {one_of: [always, interval, never]}, sync_interval: 500ms}
network:
  link: {latency: {low: 200us, high: {between: 1ms..20ms}}}
clients:
  - {count: 4, node: any, failover: true, rate: {between: 40..200}, start: 500ms, keys: {between: 10..100}, mix: {set: 2, get: 2, put: 1, read: 1, remove: 1}}
  - {name: durable, key_prefix: "d:", count: 4, node: any, failover: false, rate: {between: 20..200}, start: 500ms, keys: 1000, distribution: sequential, mix: {put: 1}, context: none, request: {dw: {between: 1..cluster.keyspace.n}}}
faults:
  - repeat: 2..5
    of:
      at: {between: 600ms..6s}
      <<:
        one_of:
          - {kind: reweigh, nodes: {one_of: [random, "random:2"]}}
          - {kind: join, nodes: random}
          - {kind: leave, nodes: random}
          - {kind: lose, nodes: random}
          - {kind: keyspaces, cluster: {keyspace: {one_of: [{n: 3, r: 2, w: 2}, {n: 3, r: 3, w: 1}, {n: 4, r: 2, w: 3}, {n: 2, r: 1, w: 2}]}}}
        weights: [3, 2, 2, 1, 1]
  - repeat: 0..4
    of:
      at: {between: 600ms..6s}
      for: {between: 100ms..2s}
      <<:
        one_of:
          - {kind: partition, groups: [random, rest], one_way: {one_of: [~, true]}}
          - {kind: crash, nodes: random, how: {one_of: [kill, power]}}
          - {kind: crash, nodes: all, how: power}
          - {kind: pause, nodes: random}
          - {kind: flap, from: random, to: all, period: {between: 50ms..500ms}}
          - {kind: disk, nodes: random, disk: {capacity: 64KiB}}
