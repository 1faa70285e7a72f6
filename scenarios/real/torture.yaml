# Each seed is another cluster and another series of kills, stops and pauses, which may overlap.
# No disk is harmed, so `durability` allows no loss at all.
name: torture
proves: no acknowledged write is lost, however processes are ended and paused under load
duration: 20s
cluster:
  nodes: {one_of: [3, 5]}
  keyspace: {n: 3, r: 2, w: 2, sloppy: {one_of: [true, false]}}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  store: {sync: {one_of: [interval, always]}, memtable: 64KiB, log_segment: 256KiB}
clients:
  - {name: plain, count: 4, rate: 100, keys: 500, node: any, mix: {get: 2, set: 4, remove: 1}}
  - {name: causal, count: 2, rate: 40, keys: 50, key_prefix: c, mix: {read: 1, put: 4, delete: 1}}
faults:
  - repeat: 8..12
    of:
      at: {between: 1s..18s}
      for: {between: 100ms..3s}
      kind: {one_of: [crash, stop, pause], weights: [2, 1, 1]}
      nodes: random
expect:
  durability: checked
