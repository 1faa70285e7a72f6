# Only n1 and n2 have some writes. n1 stops, and n2 loses them with its power. Partitions begin to
# move for another reason, and then n1 is removed. Those that move already must wait for n1, too.
name: leaver_during_a_move
proves: an owner that is removed while its partition moves is not passed over on a doubtful word
duration: 6s
cluster:
  nodes: 5
  keyspace: {n: 2, r: {one_of: [1, 2]}, w: 2, sloppy: false, dw: 0}
  partitions: 16
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  anti_entropy_interval: 30s
  read_repair: false
  store: {sync: never}
disk: {unsynced: lost}
clients:
  - {count: 2, nodes: n1, failover: false, rate: 200, start: 500ms, stop: 1400ms, keys: 1000, mix: {set: 1}}
faults:
  - {at: 1450ms, for: 4s, kind: stop, nodes: n1}
  - {at: 1500ms, for: 200ms, kind: crash, how: power, nodes: n2}
  - {at: 2200ms, kind: reweigh, nodes: n1 n3 n4}
  - {at: 3s, kind: leave, nodes: n1}
expect: {activity: measured, availability: measured}
