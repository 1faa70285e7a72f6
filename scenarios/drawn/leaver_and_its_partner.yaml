# Only n1 and n2 have some writes. n1 stops and is removed. Meanwhile n2 loses its power, its disk
# or a part of it, and may be restarted once more. The others must not take the word of n2 for what
# n1 has.
name: leaver_and_its_partner
proves: what two owners share survives when one is removed and the disk of the other suffers
duration: 6s
cluster:
  nodes: {between: 4..5}
  founders: {between: 4..nodes}
  keyspace:
    <<: {one_of: [{n: 3, r: 2, w: 2}, {n: 2, r: 1, w: 2}, {n: 2, r: 2, w: 2}]}
    dw: {one_of: [~, 0]}
    sloppy: false
  partitions: 16
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  handoff_interval: 300ms
  anti_entropy_interval: {one_of: [300ms, 30s]}
  read_repair: false
  store: {sync: {one_of: [always, interval, never]}, sync_interval: 1s, memtable: {one_of: [~, 4KiB]}, block: 1KiB, cache: {one_of: [~, 16KiB]}, log_segment: 16KiB}
disk: {unsynced: {one_of: [lost, drawn]}}
clients:
  - {name: loyal, count: 2, nodes: n1, failover: false, rate: 80, start: 500ms, stop: 1400ms, keys: 1000, mix: {set: 1}}
faults:
  - {at: 100ms, for: 50ms, kind: disk_snapshot, nodes: n2}
  - {at: 500ms, for: 1100ms, kind: partition, groups: [n1 n2 loyal, rest]}
  - {at: 1450ms, for: 4s, kind: stop, nodes: n1}
  - {at: 1600ms..2500ms, kind: leave, nodes: n1}
  - one_of: [~, {at: 1600ms..3500ms, kind: {one_of: [reweigh, join, leave]}, nodes: {one_of: [n2, n3, random]}}]
  - at: {one_of: [1500ms, 1500ms..3500ms]}
    nodes: n2
    <<:
      one_of:
        - {kind: crash, how: power, for: 50ms..1s}
        - {kind: disk_wipe, for: 50ms..1s}
        - {kind: disk_rollback, for: 50ms..1s}
        - {kind: bit_rot, bits: {between: 1..30}}
        - {kind: bad_sector}
  - one_of: [~, {at: 1500ms..3500ms, for: 50ms..500ms, kind: crash, nodes: {one_of: [n2, random]}}]
expect: {activity: measured, availability: measured}
