# With w = 1, n1 has the only copy of a write when it is removed and dies. No commit may give it up.
#
# The bug: A commit gives a dead leaver up although one copy is enough for a write, and it may have
# the only one.
# proof: engine/cluster/give_up.c
# - if (company.gone >= keyspace->w)
# + if (company.gone > keyspace->w)
# scenario: topology/leaver_dies_with_a_write by lost_writes
name: moves_give_up_a_lone_copy
duration: 1550ms
converge_within: 60s
cluster:
  nodes: 5
  partitions: 256
  keyspace: {n: 3, r: 3, w: 1, sloppy: false, dw: 0}
  gossip_interval: 50ms
  suspect_after: 300ms
  dead_after: 300ms
  anti_entropy_interval: 30s
  read_repair: false
  store: {sync: always}
network: {link: {latency: {low: 300us}}}
clients:
  - {name: far, count: 1}
operations:
  - {at: 760ms, client: far1, set: k42}
faults:
  - {at: 450ms, kind: partition, for: 320ms, groups: ["n1 far1", "n2 n3 n4 n5"]}
  - {at: 780ms, kind: leave, nodes: n1}
  - {at: 800ms, kind: crash, nodes: n1, for: 800ms}
expect: {activity: off, marks: [change_confirmed, member_declared_dead, paxos_map_chosen]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
