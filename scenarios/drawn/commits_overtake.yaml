# Like `drawn_moves`, with more changes in less time, and with several keyspaces that come and
# change.
name: commits_overtake
proves: commits that overtake each other while a member is away lose nothing
duration: 6s
cluster:
  nodes: {between: 4..6}
  founders: {between: 3..nodes}
  keyspace: {dw: {one_of: [~, 0]}, <<: {one_of: [{n: 3, r: 2, w: 2}, {n: 2, r: 1, w: 2}, {n: 2, r: 2, w: 1}, {n: 1}, {n: 3, r: 3, w: 1}, {n: 3, r: 1, w: 3}]}, sloppy: {one_of: [~, false]}, strict: {one_of: [true, false]}}
  keyspaces: [{name: o, prefix: k1, n: {between: 1..3}, sloppy: false}]
  partitions: {one_of: [1, 2, 8]}
  request_timeout: {between: 150ms..250ms}
  gossip_interval: {between: 50ms..100ms}
  suspect_after: {between: 200ms..300ms}
  dead_after: {between: 200ms..300ms}
  handoff_interval: {between: 100ms..1s}
  anti_entropy_interval: {one_of: [300ms, 30s]}
  read_repair: false
  store: {sync: always}
network: {link: {latency: {low: 200us, high: {between: 1ms..15ms}}}}
disk: {sync_latency: {one_of: [~, {low: 1ms, high: 40ms}]}}
clients:
  - {name: loyal, count: 2, nodes: n1, failover: false, rate: 30, start: 200ms, keys: {one_of: [25, 200]}, mix: {set: 2, put: 1, get: 2, remove: 1}}
  - {name: roaming, count: 2, node: any, rate: 50, start: 200ms, keys: {one_of: [25, 200]}, mix: {set: 2, put: 1, get: 2, remove: 1}}
faults:
  - repeat: 3..7
    of:
      at: {between: 1s..3500ms}
      <<:
        one_of:
          - {kind: reweigh, nodes: {one_of: [n1, random]}}
          - {kind: join, nodes: random}
          - {kind: leave, nodes: {one_of: [n1, random]}}
          - {kind: keyspaces, cluster: {keyspace: {<<: {one_of: [{n: 3, r: 2, w: 2}, {n: 2, r: 1, w: 2}, {n: 2, r: 2, w: 1}, {n: 1}, {n: 3, r: 3, w: 1}, {n: 3, r: 1, w: 3}]}}, keyspaces: [{name: o, prefix: k1, n: {between: 1..3}, sloppy: false}, {name: p, prefix: k2, n: {between: 1..3}, sloppy: false}]}}
        weights: [3, 2, 2, 4]
  - repeat: 1..4
    of:
      at: {between: 500ms..4s}
      for: {between: 300ms..2500ms}
      <<:
        one_of:
          - {kind: partition, groups: [{one_of: [n1 loyal, n1 n2 loyal, random]}, rest], one_way: {one_of: [~, true], weights: [3, 1]}}
          - {kind: crash, nodes: {one_of: [n1, random]}, how: {one_of: [kill, power]}}
          - {kind: pause, nodes: random}
          - {kind: disk, nodes: random, disk: {capacity: 4KiB}}
        weights: [4, 3, 1, 1]
expect: {activity: measured, availability: measured}
