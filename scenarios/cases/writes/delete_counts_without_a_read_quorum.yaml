# n3 misses the SETs, n2 loses its disk, and n1 is down. A read is refused. A DEL is stored, and
# must not answer 0, as if the key had been absent.
# proof: engine/node/coordinator/client_delete.c
# - if (!request->put.may_miss_value || request->write.existed)
# + if (true)
name: delete_counts_without_a_read_quorum
duration: 12s
cluster: {nodes: 3, partitions: 4}
clients:
  - {name: writer, count: 1, nodes: n1, start: 1500ms, stop: 2s, rate: 100, keys: 8, mix: {set: 1}}
  - {name: deleter, count: 1, nodes: n3, start: 7s, stop: 10s, rate: 5, keys: 8, mix: {del: 1}}
faults:
  - {at: 1s, for: 2500ms, kind: crash, nodes: n3}
  - {at: 3s, for: 8s, kind: crash, nodes: n1}
  - {at: 3s, for: 100ms, kind: disk_wipe, nodes: n2}
expect:
  marks: [delete_hears_too_few]
  figures: [{figure: writes_in_doubt, clients: deleter, at_least: 1}]
