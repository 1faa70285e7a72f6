# Peers do not remember a lost incarnation, so a node serves from its old disk after it has met
# them.
# proof: engine/node/peers/greeting.c
# - if (incarnation == peer->incarnation)
# + if (incarnation != peer->incarnation)
# proof: engine/node/peers/greeting.c
# - return is_later ? gossiped : peer->former_incarnation;
# + return is_later ? 0 : peer->former_incarnation;
# scenario: disks/old_disk_restarts by replies
name: lost_incarnation_forgotten
proves: "a node that was told of its old disk answers no stale read, also after a restart"
duration: 10s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  store: {sync: always}
  handoff_interval: 5s
network: {connection_timeout: 300ms}
clients:
  - {name: first, nodes: n1, keys: 1}
  - {name: second, nodes: n3, keys: 1}
operations:
  - {at: 3s, client: first1, set: k0, reply: ok}
  - {at: 8s, client: second1, get: k0, reply: error}
faults:
  - {at: 1s, for: 100ms, kind: disk_snapshot, nodes: n2}
  - {at: 2500ms, for: 1500ms, kind: partition, groups: [n3, "n1 n2"]}
  - {at: 3500ms, for: 6s, kind: crash, nodes: n1}
  - {at: 3500ms, for: 600ms, kind: disk_rollback, nodes: n2}
  - {at: 6s, for: 300ms, kind: stop, nodes: n2}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 3}
