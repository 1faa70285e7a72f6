# Two replicas report a loss, and the third has just restarted, so its blanket outbids every DEL.
# A ballot cannot succeed. Its promise would leave the key's next DEL in doubt.
# proof: engine/node/coordinator/client_delete.c
# - if (!is_contested && loss_stops_key(node, &place))
# + if (!is_contested && loss_stops_key(node, &place) && false)
name: deletes_beside_a_loss_are_certain
duration: 3500ms
cluster:
  nodes: 3
  partitions: 4
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
clients:
  - {name: locker, count: 1, node: any, rate: 20, key_prefix: "lock:", keys: 2, mix: {setnx: 1}}
  - {name: cache, count: 1, rate: 20, start: 1500ms, timeout: 700ms, keys: 2, mix: {set: 1, remove: 2}}
faults:
  - {at: 1s, kind: disk_wipe, nodes: n1 n3, for: 100ms}
  - {at: 1s, kind: crash, nodes: n2, for: 100ms}
