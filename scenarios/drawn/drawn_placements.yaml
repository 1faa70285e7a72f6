# Like `anything`, for keyspaces that do not nest: a region has its own, a tie-breaker has only some
# keys, and two owners of a partition may share no key at all. Keyspaces change regions meanwhile.
name: drawn_placements
edition: 2
proves: keyspaces in different data centres keep their promises, whatever else is drawn
duration: 5s
converge_within: 180s
cluster:
  nodes: 9
  founders: {between: 7..9}
  placement: {one_of: [~, balanced], weights: [4, 1]}
  node_settings:
    - {nodes: n1..n3 n8, datacentre: us}
    - {nodes: n4..n6 n9, datacentre: eu}
    - {nodes: n7, datacentre: arbiter}
  keyspace:
    one_of:
      - {n: {us: 3, eu: 3}, r: local, w: {one_of: [local, each]}}
      - {n: {one_of: [{us: 3, eu: 3}, {us: 2, eu: 1}, {us: 2}, 3]}, sloppy: {one_of: [~, false]}}
    weights: [1, 3]
  keyspaces:
    - name: a
      prefix: k1
      n: {one_of: [{us: 3}, {eu: 3}, {eu: 2}, {arbiter: 1}]}
      <<: {one_of: [{sloppy: true}, {sloppy: false}, {strict: true}], weights: [2, 1, 1]}
    - name: b
      prefix: u
      linearizable: {one_of: [true, false], weights: [3, 1]}
      n: {one_of: [{eu: 3}, {us: 2, eu: 2, arbiter: 1}]}
      home: {one_of: [~, eu]}
  partitions: {one_of: [1, 4, 16]}
  request_timeout: {between: 200ms..600ms}
  gossip_interval: {between: 100ms..300ms}
  suspect_after: {between: 400ms..1s}
  dead_after: {between: 200ms..2s}
  handoff_interval: {between: 200ms..2s}
  anti_entropy_interval: {between: 500ms..3s}
  read_repair: {one_of: [true, false]}
  store: {sync: {one_of: [always, interval]}, log_segment: 64KiB, memtable: {one_of: [~, 8KiB]}}
network: {link: {latency: {low: 100us, high: {between: 200us..10ms}}}}
clients:
  - count: 3
    node: any
    rate: 30
    keys: 24
    mix: {get: 8, read: 4, put: 4, set: 8, delete: 4, remove: 4, scan: 1, keys: 1}
  - count: 2
    node: any
    rate: 20
    key_prefix: u
    keys: 6
    ttl: {one_of: [~, 50ms..2s]}
    mix: {incr: 4, setnx: 3, remove: 1, get: 3}
faults:
  - {at: {between: 300ms..2s}, for: 20ms, kind: disk_snapshot, nodes: "pick:1 pick:2"}
  - {at: {between: 300ms..2s}, kind: checkpoint, nodes: all}
  - repeat: 1..4
    of:
      at: {between: 500ms..3900ms}
      <<:
        one_of:
          - for: {between: 100ms..3s}
            <<:
              one_of:
                - {kind: datacentre_outage, datacentre: {one_of: [us, eu, arbiter]}, how: {one_of: [network, kill, power]}}
                - {kind: partition, groups: [{one_of: [random, "random:4"]}, rest]}
                - {kind: crash, how: {one_of: [kill, power]}, nodes: {one_of: [random, "random:3"]}}
                - {kind: disk, nodes: random, disk: {capacity: 256KiB}}
          - {kind: disk_wipe, nodes: {one_of: [random, "random:2"]}, for: {between: 10ms..2s}}
          - {kind: {one_of: [join, join, leave, reweigh, lose]}, nodes: random}
          - kind: keyspaces
            cluster:
              keyspaces:
                - {name: a, prefix: k1, n: {one_of: [{us: 3}, {eu: 3}, {us: 1, eu: 3}, {us: 2, arbiter: 1}, 2]}}
          - one_of:
              - {kind: {one_of: [disk_rollback, restore]}, nodes: "pick:1", for: {between: 50ms..1s}}
              - {kind: bit_rot, nodes: {one_of: [random, "random:3"]}, files: table, bits: {between: 1..20}}
              - {kind: replace, from: random, to: {one_of: [n8, n9]}}
              - {kind: tolerable_loss}
              - {kind: procedures, how: {one_of: [kill, power]}}
        weights: [5, 2, 3, 3, 4]
  - {repeat: 0..3, of: {at: {between: 1s..4900ms}, kind: backup, nodes: random}}
expect: {activity: measured}
