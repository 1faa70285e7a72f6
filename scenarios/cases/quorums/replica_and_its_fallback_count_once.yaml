# n1 is silent, and n2 answers just after the hedge has asked n4 to stand in for it. That hint ends
# in n2's copy, so the two count once for w: 3. The write must outlive the disks of n2 and n3.
# proof: engine/node/coordinator/quorum/quorum_round.c
# - one_for_each_owner(round, answered(round))
# + answered(round)
name: replica_and_its_fallback_count_once
duration: 3s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 3, sloppy: true, dw: 0}
  partitions: 8
  hedge_after: 1500us
  handoff_interval: 250ms
  store: {sync: always}
network: {link: {latency: {low: 300us}}}
disk: {write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: client, count: 1, key_prefix: "ov:"}
operations:
  - {at: 1s, client: client1, node: n3, set: "ov:7"}
faults:
  - {at: 1s, kind: crash, nodes: n1, for: 1500ms, how: power}
  - {at: 2s, kind: disk_wipe, nodes: "n2 n3", for: 100ms}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 2}
