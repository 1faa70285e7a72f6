# The key's owner deletes the value, and stops before it has told the count. The next replica finds
# only that tombstone. The reply must not be 0, as if the key had been absent.
# proof: engine/node/coordinator/client_delete.c
# - if (is_count_unknown(request)) {
# + if (false) {
name: count_of_a_delete_is_lost
duration: 40s
cluster: {nodes: 3, partitions: 8}
clients: [{count: 1, nodes: n1, start: 1s, think_time: 10ms, keys: 4, mix: {set: 3, del: 1, get: 1}}]
faults:
  - {at: 3s, for: 1500ms, kind: pause, nodes: marked, when: {mark: delete_minted, delay: 200us}}
  - {at: 6s, for: 1500ms, kind: pause, nodes: marked, when: {mark: delete_minted, delay: 200us}}
  - {at: 9s, for: 1500ms, kind: pause, nodes: marked, when: {mark: delete_minted, delay: 200us}}
  - {at: 12s, for: 1s, kind: crash, nodes: marked, when: {mark: delete_minted, delay: 200us}}
  - {at: 20s, for: 1s, kind: crash, nodes: marked, when: {mark: delete_minted, delay: 200us}}
  - {at: 28s, for: 1s, kind: crash, nodes: marked, when: {mark: delete_minted, delay: 200us}}
expect: {redis_model: checked, marks: [delete_loses_count]}
