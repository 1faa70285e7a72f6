# Made by dunlin-sim shrink from scenarios/write_waits_while_key_moves.yaml, seed 11. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: n2 keeps keys of
# partition 12 that are not its own any more
name: move_waiting_write_is_kept
duration: 4754391099ns
converge_within: 60s
cluster:
  nodes: 5
  founders: 3
  partitions: 16
  keyspace: {n: 3, r: 3, w: 1, sloppy: false}
  gossip_interval: 50ms
  store: {memtable: 16KiB, cache: 16KiB, block: 1KiB}
disk: {read_latency: {parts: [{weight: 50, low: 100us}, {weight: 1, low: 1s}]}}
clients:
  - {name: client, count: 30, keys: 100}
operations:
  - {at: 1172885703ns, client: client21, node: n3, set: k3, size: 500}
  - {at: 1198819601ns, client: client3, node: n3, set: k98, size: 500}
  - {at: 1216628570ns, client: client30, node: n3, set: k19, size: 500}
  - {at: 1229732334ns, client: client11, node: n2, set: k7, size: 500}
  - {at: 1253200696ns, client: client5, node: n2, set: k3, size: 500}
  - {at: 2759889421ns, client: client21, node: n3, set: k82, size: 500}
  - {at: 2793079048ns, client: client5, node: n2, set: k12, size: 500}
  - {at: 2828435087ns, client: client8, node: n2, set: k42, size: 500}
  - {at: 2878714542ns, client: client22, node: n1, set: k91, size: 500}
  - {at: 2921310010ns, client: client11, node: n2, set: k70, size: 500}
  - {at: 3000237768ns, client: client25, node: n1, set: k95, size: 500}
  - {at: 3030347094ns, client: client9, node: n3, set: k95, size: 500}
  - {at: 3062877851ns, client: client3, node: n3, set: k77, size: 500}
  - {at: 3065980339ns, client: client27, node: n1, set: k93, size: 500}
  - {at: 3080781509ns, client: client22, node: n3, set: k86, size: 500}
  - {at: 3111477141ns, client: client21, node: n1, set: k70, size: 500}
  - {at: 3159492439ns, client: client8, node: n3, set: k11, size: 500}
  - {at: 3177644576ns, client: client22, node: n2, set: k33, size: 500}
  - {at: 3189881246ns, client: client26, node: n1, set: k86, size: 500}
  - {at: 3190162476ns, client: client30, node: n2, set: k14, size: 500}
faults:
  - {at: 2s, kind: join, nodes: "n4 n5"}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
seed_offset: 1
