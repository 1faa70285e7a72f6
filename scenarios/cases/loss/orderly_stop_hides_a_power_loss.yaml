# A life that has lost nothing does not hand on that the one before it has.
# proof: engine/node/replica/loss/intact.c
# - node->replica->trust.may_have_lost_writes = (flags & MAY_HAVE_LOST_WRITES) != 0;
# + node->replica->trust.may_have_lost_writes = false;
# scenario: topology/power_loss_is_remembered by lost_writes
name: orderly_stop_hides_a_power_loss
duration: 1806ms
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  partitions: 8
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  store: {sync: never}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: loyal, count: 1, in_flight: 4096, keys: 1000}
operations:
  - {at: 670ms, client: loyal1, node: n1, set: k18, size: 100}
faults:
  - {at: 100ms, kind: partition, for: 700ms, groups: ["n1 n2 loyal1", "n3 n4"]}
  - {at: 700ms, kind: stop, nodes: n1, for: 1100ms}
  - {at: 730ms, kind: settings, nodes: n2, for: 10ms, how: power, cluster: {store: {sync: always}}}
  - {at: 816ms, kind: stop, nodes: n2, for: 1ms}
  - {at: 826ms, kind: leave, nodes: n1}
expect: {activity: off, marks: [log_tail_rewritten, hint_stored, coordinator_keeps_hint]}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 2}
