# With w: 2 of 3 a page needs two lists. KEYS through a node that is alone must fail.
# proof: tests/planted/scan_one_replica_short.patch
name: scan_one_replica_short
duration: 2s
cluster: {nodes: 3, keyspace: {n: 3, r: 1, w: 2, sloppy: false, dw: 0}}
clients: [{name: client, nodes: n1, keys: 1}]
operations:
  - {at: 500ms, client: client1, set: k0, reply: ok}
  - {at: 1500ms, client: client1, keys: k0, reply: error}
faults:
  - {at: 1s, kind: crash, nodes: n2 n3, how: kill}
