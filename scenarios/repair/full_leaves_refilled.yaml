# All keys lie in one partition, so each leaf has several, and a wiped node stores those of an empty
# leaf with one write. Clients go on writing meanwhile, siblings and deletes too, so some leaves are
# not empty when their keys come. The node loses its power once more before it has them all.
name: full_leaves_refilled
proves: keys that fill an empty leaf at once replace nothing that clients wrote meanwhile
duration: 3s
cluster:
  nodes: 2
  partitions: 1
  keyspace: {n: 2, r: 1, w: 1, dw: 1}
  handoff_interval: 0
  read_repair: false
network: {link: {bandwidth: 150KiB}}
clients:
  - {name: filler, count: 16, nodes: n1, rate: 1500, start: 100ms, stop: 900ms, keys: 1500, value_size: 16, mix: {set: 9, remove: 1}}
  - {name: writer, count: 8, node: any, rate: 200, start: 1s, stop: 2500ms, keys: 1500, value_size: 16, context: none, mix: {put: 4, set: 1, remove: 1}}
faults:
  - {at: 1s, for: 100ms, kind: disk_wipe, nodes: n2}
  - {at: 1200ms..2s, for: 50ms, kind: crash, nodes: n2, how: power}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 500}
