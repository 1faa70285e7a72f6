# Only n1 has the value: n3 has missed it, and n2 has lost its disk. n1 shows it to the query of a
# DEL, and crashes before it stores the delete. The count must still be 1.
# proof: engine/node/coordinator/client_delete.c
# - return request->put.lacks_found_value && request->put.has_seen_live &&
# + return false && request->put.has_seen_live &&
# unit test: absence_test
name: only_copy_fails_during_a_delete
duration: 6s
cluster: {nodes: 3, partitions: 4}
clients:
  - {name: writer, count: 1, nodes: n1, start: 1500ms, stop: 2s, rate: 100, keys: 8, mix: {set: 1}}
  - {name: deleter, count: 1, nodes: n3, start: 3100ms, stop: 4s, rate: 100, keys: 8, mix: {del: 1}}
faults:
  - {at: 1s, for: 2100ms, kind: crash, nodes: n3}
  - {at: 3s, for: 100ms, kind: disk_wipe, nodes: n2}
  - {at: 3100ms, for: 1s, kind: crash, nodes: n1, when: {mark: delete_has_read}}
