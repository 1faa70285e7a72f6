# What n7 keeps for a lost machine goes to the owners that stay, and n7 is one of them. Its disk
# has lost newer keys for good, because the keyspace `other` has one copy of each. The hint is in
# what is left there. So it has changed hands, and the change of shape goes on.
name: heir_has_damage
proves: members can be given up although a disk has lost what nobody can give back
duration: 2s
converge_within: 60s
cluster:
  nodes: 9
  keyspaces:
    - {name: other, prefix: "other:", n: 1, r: 1, w: 1, sloppy: false}
  partitions: 16
  vnodes: 55
  request_timeout: 368ms
  hedge_after: 0
  store: {memtable: 16KiB}
network: {connection_timeout: 3715ms}
disk: {sync_latency: {low: 20ms}}
clients:
  - {name: client, count: 3, keys: 90, context: none}
operations:
  - {at: 379ms, client: client1, node: n1, put: k60, size: 879}
  - {at: 380ms, client: client2, node: n1, put: k31, size: 3035}
  - {at: 400ms, client: client3, node: n1, put: k31, size: 1553}
  - {at: 660ms, client: client3, node: n1, put: k31, size: 444}
faults:
  - {at: 100ms, kind: lose, nodes: "n6 n9"}
  - {at: 700ms, kind: bit_rot, nodes: n7, files: table, bits: 5}
  - {at: 1s, kind: crash, nodes: all, for: 100ms, how: power}
