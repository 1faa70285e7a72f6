# Like `anything`, but all faults meet on one node, and clients stay with it: it is cut off, and
# removed meanwhile, and loses its power then. Faults that choose their nodes each for itself seldom
# do that. The others notice quickly what happens to it, so they have time to act on it.
name: unlucky_node
proves: no faults and changes that meet on one node break a promise, whatever the quorums are
duration: {between: 4s..7s}
converge_within: 120s
cluster:
  nodes: {between: 3..5}
  founders: {one_of: [~, {between: 2..nodes}]}
  keyspace:
    n: {between: 1..3}
    r: {between: 1..n}
    w: {between: 1..n}
    dw: {one_of: [~, {between: 0..w}]}
    sloppy: {one_of: [~, false]}
    strict: {one_of: [true, false]}
  keyspaces:
    - one_of:
        - ~
        - {name: other, prefix: "other:", n: {between: 1..3}, r: {between: 1..n}, w: {between: 1..n}}
  partitions: {one_of: [1, 8, 16]}
  request_timeout: {between: 150ms..400ms}
  gossip_interval: {between: 50ms..150ms}
  suspect_after: {between: 200ms..400ms}
  dead_after: {between: 200ms..400ms}
  handoff_interval: {between: 100ms..1s}
  anti_entropy_interval: {one_of: [{between: 200ms..1s}, 30s]}
  read_repair: {one_of: [true, false]}
  store:
    sync: {one_of: [always, interval]}
    sync_interval: 200ms
    memtable: {one_of: [~, 8KiB]}
    cache: {one_of: [~, 16KiB]}
    log_segment: 16KiB
  limits: {hints: {one_of: [~, 4KiB], weights: [4, 1]}}
  node_settings:
    - {one_of: [~, {nodes: n1, clock: {offset: {between: -3s..3s}}}]}
    - {one_of: [~, {nodes: {one_of: [n1 n2, n2 n3, all]}, host: h1}], weights: [4, 1]}
network:
  link: {latency: {low: 200us, high: {between: 1ms..10ms}}}
disk:
  read_latency: {one_of: [~, {low: 1ms, high: 50ms}]}
  sync_latency: {one_of: [~, {low: 1ms, high: 50ms}]}
clients:
  - {name: loyal, count: 2, nodes: n1, failover: false, rate: {between: 10..60}, start: 300ms, key_prefix: {one_of: [k, "other:"]}, keys: {between: 5..100}, mix: {set: 2, put: 2, remove: 1, delete: 1, get: 1, read: 1}}
  - {name: roaming, count: 2, node: any, rate: {between: 5..40}, start: 300ms, keys: {between: 5..100}, mix: {set: 1, put: 1, remove: 1, get: 1, read: 1}}
faults:
  - repeat: 1..3
    of:
      at: {between: 500ms..3s}
      for: {between: 200ms..3s}
      <<:
        one_of:
          - {kind: partition, groups: [{one_of: [n1 loyal, n1 n2 loyal], weights: [3, 1]}, rest], one_way: {one_of: [~, true], weights: [3, 1]}}
          - {kind: crash, nodes: {one_of: [n1, n2], weights: [3, 1]}, how: {one_of: [kill, power]}}
          - {kind: stop, nodes: n1}
          - {kind: pause, nodes: n1}
          - {kind: disk, nodes: n1, disk: {capacity: {one_of: [4KiB, 64KiB]}}}
          - {kind: disk_wipe, nodes: {one_of: [n1, n2]}}
        weights: [6, 3, 1, 1, 1, 1]
  - repeat: 1..3
    of:
      at: {between: 500ms..3500ms}
      <<:
        one_of:
          - {kind: leave, nodes: {one_of: [n1, n2], weights: [3, 1]}}
          - {kind: reweigh, nodes: n1}
          - {kind: join, nodes: random}
          - {kind: bit_rot, nodes: n1, bits: {between: 1..10}}
          - {kind: keyspaces, cluster: {keyspace: {n: {between: 1..3}, r: {between: 1..n}, w: {between: 1..n}}}}
        weights: [4, 2, 2, 1, 2]
expect: {activity: measured}
