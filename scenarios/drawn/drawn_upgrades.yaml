# Like `anything`, for clusters that begin with the old program. Nearly every seed upgrades all
# nodes and raises the version, while partitions move, nodes go back, and clients send updates and
# scans. In `anything` all of these meet in less than one run of a thousand.
name: drawn_upgrades
proves: no upgrade breaks a promise, whatever else is drawn
duration: {between: 6s..8s}
converge_within: 120s

cluster:
  nodes: {between: 3..5}
  founders: {between: 3..nodes}
  node_settings:
    - {nodes: {one_of: [all, all, n1]}, old_program: true}
  keyspace:
    <<:
      one_of: [{n: 3, r: 2, w: 2}, {n: 2, r: 1, w: 2}, {n: 2, r: 2, w: 1}]
      weights: [3, 1, 1]
    dw: {one_of: [~, 0]}
    sloppy: {one_of: [false, true], weights: [2, 1]}
  partitions: {one_of: [2, 8, 16]}
  request_timeout: {between: 200ms..600ms}
  gossip_interval: {between: 100ms..300ms}
  suspect_after: {between: 200ms..1s}
  dead_after: {between: 200ms..1s}
  reconnect_after: {between: 20ms..200ms}
  handoff_interval: {between: 100ms..2s}
  anti_entropy_interval: {between: 200ms..2s}
  store: {sync: {one_of: [always, interval]}, log_segment: 64KiB}

network:
  link: {latency: {low: 200us, high: {between: 1ms..10ms}}}

clients:
  - {name: plain, count: 2, node: any, rate: 30, keys: 30, mix: {set: 3, get: 2, remove: 1}}
  - name: typed
    count: 3
    node: any
    rate: {between: 20..80}
    key_prefix: {one_of: [u, u, k]}
    keys: {between: 2..30}
    ttl: {one_of: [~, 50ms..2s, 1h]}
    mix:
      one_of:
        - {incr: 5, reset: 1, expire: 2, setnx: 1, multi: 1, remove: 1, get: 3, pttl: 1}
        - {setnx: 3, setxx: 2, cas: 2, getdel: 1, remove: 2, get: 1}
  - name: walker
    node: any
    rate: 3
    keys: 1
    mix: {one_of: [{scan: 2, keys: 1}, {scan: 4, keys: 2, flush: 1}], weights: [3, 1]}

faults:
  - one_of:
      - {at: 500ms..1500ms, for: 10ms..300ms, kind: upgrade, nodes: all}
      - some_of:
          - {at: 500ms..1s, for: 10ms..300ms, kind: upgrade, nodes: "pick:1"}
          - {at: 1s..1500ms, for: 10ms..300ms, kind: upgrade, nodes: "pick:2 pick:3"}
          - {at: 1500ms..2s, for: 10ms..300ms, kind: downgrade, nodes: "pick:1"}
  - {at: 1s..2500ms, kind: raise_version}
  - {at: 2500ms..3s, for: 10ms..300ms, kind: upgrade, nodes: all}
  - {at: 3s..4s, kind: raise_version}
  - repeat: 1..2
    of:
      at: 500ms..5s
      <<:
        one_of:
          - {kind: {one_of: [join, join, leave, reweigh, lose]}, nodes: random}
          - {kind: keyspaces, cluster: {keyspace: {n: 3, r: 2, w: 2, sloppy: false}}}
        weights: [5, 1]
  - repeat: 0..3
    of:
      for: {between: 10ms..1s}
      <<:
        one_of:
          - at: 500ms..5s
            <<:
              one_of:
                - {kind: {one_of: [downgrade, downgrade, pause, disk_wipe]}, nodes: random}
                - {kind: crash, nodes: random, how: {one_of: [kill, power]}}
                - {kind: partition, groups: [random, rest]}
              weights: [3, 1, 1]
          - when: {mark: version_raised, occurrence: {between: 1..3}, delay: {one_of: [~, 2ms]}}
            <<:
              one_of:
                - {kind: crash, nodes: {one_of: [marked, all]}, how: power}
                - {kind: downgrade, nodes: {one_of: [marked, random]}}
                - {kind: partition, groups: [marked, rest]}
        weights: [2, 1]
