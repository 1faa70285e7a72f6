# The only replica of a key starts from a checkpoint while the others run on. It cannot vouch for
# what was written since, so it must report a loss.
#
# The bug: A node that is restored into a running cluster vouches for writes that its backup lacks.
# proof: engine/node/replica/loss/rollback_notice.c
# - if (!loss->incomplete.is_restored) return; miss_life(node, first_life - 1); /* A restored node
# - knows no life of its original. */ incomplete_miss_original(&loss->incomplete); lose_writes(node,
# - "was restored into a cluster that has gone on, and refills from the others");
# scenario: drawn/drawn_operators itself by margins regular_reads linearizability serial_updates
name: restored_among_running_nodes
duration: 1500ms
converge_within: 120s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  keyspaces:
    - {name: locks, prefix: "lock:", linearizable: true}
    - {name: other, prefix: "other:", n: 1, r: 1, w: 1}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  anti_entropy_interval: 3870ms
clients:
  - {name: holder, count: 1, key_prefix: "lease:"}
  - {name: other, count: 1, key_prefix: "other:"}
operations:
  - {at: 400ms, client: holder1, node: n2, setnx: "lease:0"}
faults:
  - {at: 400ms, kind: checkpoint, nodes: n1}
  - {at: 650ms, kind: restore, nodes: n1, for: 10ms}
expect:
  margins: checked
  activity: off
  marks: [started_from_checkpoint, rollback_noticed]
network: {link: {latency: {low: 300us}}}
disk: {sync_latency: {low: 1ms}}
