# n1 is short of memory, and cannot store the deletes of n2. It must not send the deleted values in
# every session.
# proof: engine/node/repair/exchange_terms.c
# - terms->refusals++;
# + ;
name: short_memory_repeats_repairs
seed_offset: 1
duration: 20s
cluster:
  nodes: 2
  keyspace: {n: 2, r: 1, w: 1, sloppy: false, dw: 0}
  partitions: 1
  anti_entropy_interval: 200ms
clients:
  - {name: filler, count: 1, nodes: n2, rate: 400, stop: 1s, keys: 300, distribution: sequential,
     mix: {set: 1}}
  - {name: deleter, count: 1, nodes: n2, rate: 400, start: 2s, stop: 3s, keys: 290,
     distribution: sequential, mix: {remove: 1}}
faults:
  - {at: 1500ms, kind: short_memory, nodes: n1, for: 18s}
expect: {activity: off}
