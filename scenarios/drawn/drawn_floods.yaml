# A flood of several times what the disks, the links or the processors can take, perhaps with a
# fault in its midst. The other keyspace is quiet. The fixed floods are in ../overload/.
name: drawn_floods
proves: any flood on any cluster is served in part, and leaves nothing behind that lasts
duration: 14s
converge_within: 600s
<<:
  one_of:
    - disk: {bandwidth: {between: 100KiB..200KiB}}
      faults:
        - &midst
          one_of:
            - ~
            - at: {between: 2s..6s}
              for: {between: 200ms..2s}
              nodes: random
              <<:
                one_of:
                  - {kind: {one_of: [crash, pause, stop]}}
                  - {kind: disk, disk: {write_latency: 300ms, sync_latency: 300ms}}
    - faults: # On the clients' own narrow links, the flood would go on long after its end.
        - {at: 500ms, kind: link, from: all, to: all, link: {bandwidth: {between: 64KiB..128KiB}}}
        - *midst
    - disk: {bandwidth: {between: 100KiB..200KiB}, sync_latency: {low: {between: 5ms..50ms}}}
      faults: [*midst]
cluster:
  nodes: {one_of: [3, 4, 6, 9, 12, 18], weights: [3, 2, 3, 1, 1, 1]}
  partitions: 128
  store: {log_allocate: false}
  work_cost: {one_of: [~, {entry: {between: 100us..2ms}}], weights: [2, 1]}
  keyspaces:
    - prefix: f
      <<:
        one_of:
          - {sloppy: true}
          - {dw: 0}
          - {strict: true, atomicity: best_effort}
          - {linearizable: true}
clients:
  - name: flood
    count: 6
    node: any
    start: 3s
    stop: 7s
    rate: {between: 800..2000}
    key_prefix: f
    keys: 100000
    value_size: 500..2000
    values: random
    <<: {one_of: [{retries: 0}, {retries: 2}, {retries: 1, timeout: 1s}]}
    mix: {one_of: [{set: 1}, {setnx: 1}, {set: 2, remove: 1}, {set: 1, get: 1, setnx: 1}]}
  - {name: quiet, count: 4, node: any, start: 1s, rate: 10, keys: 200, mix: {set: 1, get: 1}}
  - {name: after, count: 4, node: any, start: 12s, rate: 10, key_prefix: fa, keys: 200,
     mix: {set: 1}}
expect:
  availability: measured
  objectives: [{clients: after, within: 1s, at_least: 100%}]
  figures: [{figure: writes, clients: flood, at_least: 100}]
