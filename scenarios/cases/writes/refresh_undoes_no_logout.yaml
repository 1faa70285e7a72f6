# Nothing goes wrong. Sessions are refreshed by SET XX while they are ended by DEL. One clock is
# ahead, so its refreshes would have the later timestamps.
# proof: engine/node/coordinator/client_delete.c
# - || write->outbid == 0)
# + || true)
name: refresh_undoes_no_logout
duration: 3s
cluster:
  nodes: 3
  partitions: 4
  node_settings: [{nodes: n1, clock: {offset: 20ms}}]
network: {link: {latency: {low: 200us, high: 5ms}}}
clients:
  - {count: 12, node: any, keys: 6, think_time: 1ms, mix: {setnx: 1, setxx: 4, remove: 2}}
