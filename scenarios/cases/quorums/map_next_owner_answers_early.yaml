# While a partition fills, next owners that hold it count for reads.
#
# Made by dunlin-sim shrink from scenarios/topology/former_owners_answer.yaml, seed 2. It failed by
# regular_reads: a read of k59 that began at 2.301861 s gave nothing and missed write #1, which
# had been acknowledged at 2.301260 s
# proof: engine/node/core/quorum.c
# - quorum->readers = site->is_joint ? sorted.will : sorted.was;
# + quorum->readers = site->is_joint ? sorted.will : sorted.was | sorted.will;
# proof: engine/node/core/moving.c
# - list->readers = is_joint ? list->after : list->before;
# + list->readers = is_joint ? list->after : list->owners;
# scenario: topology/former_owners_answer by regular_reads
name: map_next_owner_answers_early
duration: 2310ms
converge_within: 60s
cluster: {nodes: 5, founders: 4, partitions: 64, keyspace: {n: 3, r: 3, w: 1, sloppy: false, dw: 0}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 2300ms, client: client1, set: k59}
  - {at: 2300ms, client: client1, node: n2, get: k59}
faults:
  - {at: 100ms, kind: join, nodes: n5}
  - {at: 2300ms, kind: partition, for: 100ms, groups: [n1, "n2 n3 n5"]}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
