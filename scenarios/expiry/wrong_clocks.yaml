# Proves that a write is kept or refused, whatever the clocks say. Deletes advance the GC watermark,
# perhaps while all clocks are days ahead. Then one or two nodes lose their disks or are restored,
# with clocks that are minutes or days late, while the others may be out of reach. Each later write
# has a key of its own, so nothing can supersede it.
name: wrong_clocks
proves: no node writes below the GC watermark, however empty it is and however wrong the clocks are
duration: 11s
converge_within: 60s
cluster:
  nodes: {between: 3..5}
  keyspace: {n: {between: 2..3}, r: 1, w: {between: 1..2}, sloppy: {one_of: [true, false]}}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 300ms
  reconnect_after: 100ms
  handoff_interval: 300ms
  anti_entropy_interval: 300ms
  store: {sync: always}
clients:
  - {name: early, rate: 30, start: 1s, stop: 2s, key_prefix: e, keys: 10, mix: {set: 1, remove: 1}}
  # Its last deletes stay, whatever `early` draws.
  - {name: cleaner, rate: 10, gaps: even, start: 2s, stop: 2500ms, key_prefix: e, keys: 10, mix: {remove: 1}}
  - name: late
    count: 2
    nodes: "pick:1 pick:2"
    node: any
    rate: 20
    start: 7s
    key_prefix: l
    keys: 400
    distribution: sequential
    mix: {set: 1}
faults:
  - {one_of: [~, {at: 500ms, kind: clock_step, nodes: all, by: {one_of: [2m, 48h]}}]}
  - {at: 3s, kind: checkpoint, nodes: "pick:1"}
  - {at: 6s, kind: clock_step, nodes: {one_of: ["pick:1", "pick:1 pick:2", all]}, by: {one_of: [-2m, -25h, -48h]}}
  - {at: 6s, for: 500ms, kind: {one_of: [disk_wipe, restore]}, nodes: {one_of: ["pick:1", "pick:1 pick:2"]}}
  - {one_of: [~, {at: 5900ms, for: 3s, kind: partition, groups: [{one_of: ["pick:1", "pick:1 pick:2"]}, rest]}]}
  - {one_of: [~, {at: 7500ms, for: 100ms, kind: stop, nodes: "pick:1"}]}
expect:
  figures:
    - {figure: tombstones_removed, at_least: 1}
    - {figure: writes, clients: late, at_least: 1}
