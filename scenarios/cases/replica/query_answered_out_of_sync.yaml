# n2 is empty, and cannot compare with n1. A strict write through n3 must not count its timestamp.
# proof: tests/planted/query_answered_out_of_sync.patch
name: query_answered_out_of_sync
duration: 3s
cluster: {checks_strict: false, nodes: 3, keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true, dw: 0}}
clients: [{name: client, nodes: n3, keys: 1}]
operations:
  - {at: 500ms, client: client1, set: k0, reply: ok}
  - {at: 2500ms, client: client1, set: k0, reply: error}
faults:
  - {at: 1s, kind: crash, nodes: n1, how: kill}
  - {at: 1s, for: 100ms, kind: disk_wipe, nodes: n2}
