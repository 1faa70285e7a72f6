# A keyspace grows, and brings n5 more keys of a partition that it knows well. It gets them late,
# and loses its power soon after. It must not call writes superseded that it has merely lost.
name: gainer_loses_power
proves: a move waits until the keys that it brought are on disk
duration: 9s
cluster:
  nodes: 5
  partitions: 1
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  keyspaces: [{name: a, prefix: a, n: 2, r: 1, w: 2, sloppy: false}]
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  anti_entropy_interval: 300ms
  store: {sync: never}
disk: {unsynced: lost}
clients:
  - {name: wr, key_prefix: a, rate: 30, start: 200ms, stop: 1s, keys: 1000, mix: {put: 1}, request: {dw: 2}}
  - {name: del, key_prefix: k, rate: 20, start: 200ms, stop: 4s, keys: 5, mix: {put: 1, delete: 1}}
faults:
  - {at: 3950ms, for: 1500ms..2s, kind: partition, groups: [n5, n2 n3]}
  - {at: 4s, kind: keyspaces, cluster: {keyspaces: [{name: a, prefix: a, n: 3, r: 2, w: 2, sloppy: false}]}}
  - {at: 5700ms..6600ms, for: 1500ms, kind: crash, how: power, nodes: n5}
expect: {availability: measured}
