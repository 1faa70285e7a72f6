# Only n1 has the values: n3 has missed them, and n2 has lost its disk. These two acknowledge a DEL
# before n1, which has shown the value to its query. The count must still be 1.
# proof: engine/node/coordinator/coordinator_put_mint.c
# - = request->put.deletes && request->put.has_found_value &&
# + = false &&
# unit test: absence_test
name: delete_outruns_the_only_copy
duration: 6s
cluster: {nodes: 3, partitions: 4}
clients:
  - {name: writer, count: 1, nodes: n1, start: 1500ms, stop: 2s, rate: 100, keys: 8, mix: {set: 1}}
  - {name: deleter, count: 1, nodes: n3, start: 3100ms, stop: 4s, rate: 100, keys: 8, mix: {del: 1}}
faults:
  - {at: 1s, for: 2100ms, kind: crash, nodes: n3}
  - {at: 3s, for: 100ms, kind: disk_wipe, nodes: n2}
