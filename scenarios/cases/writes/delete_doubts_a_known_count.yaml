# A DEL says that its count is not known, although it has heard as many replicas as a read needs.
# proof: engine/node/coordinator/client_delete.c
# - if (!request->put.may_miss_value || request->write.existed)
# + if (!request->put.is_client_delete || request->write.existed)
# scenario: itself by availability
name: delete_doubts_a_known_count
duration: 2s
cluster: {nodes: 3, partitions: 4}
clients: [{count: 1, start: 1s, rate: 20, keys: 2, mix: {set: 1, del: 2}}]
