# Chapter 7 of the tour. A replica of 600 keys misses three writes, and hints are turned off.
name: tour_merkle
proves: anti-entropy finds the few keys that differ, and copies only those
duration: 8s
cluster:
  nodes: 2
  partitions: 4
  keyspace: {n: 2, r: 1, w: 1, sloppy: false}
  handoff_interval: 0
  anti_entropy_interval: 2s
clients:
  - {name: loader, nodes: n1, start: 200ms, stop: 1s, rate: 1000, keys: 600, value_size: 500,
     distribution: sequential, mix: {set: 1}}
  - {name: writer, nodes: n1, start: 2500ms, stop: 3505ms, rate: 3, gaps: even, keys: 600,
     value_size: 500, distribution: sequential, mix: {set: 1}}
faults:
  - {at: 2s, for: 2s, kind: stop, nodes: n2}
expect:
  figures: [{figure: tree_keys_synced, at_least: 3}]
