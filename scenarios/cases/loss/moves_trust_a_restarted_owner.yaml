# n2 loses an unsynced write with its power, and starts again with sync: always. n1 has the other
# copy and is dead. No commit may give it up.
#
# The bug: A start judges by its own sync setting whether the last life has lost writes.
# proof: engine/node/replica/loss/trust_events.c
# - trust->has_restarted = trust->may_have_lost_writes = !store_was_born(node->store);
# + trust->has_restarted = trust->may_have_lost_writes = !store_was_born(node->store);
# + trust->may_have_lost_writes &= node->config.store.sync != STORE_SYNC_ALWAYS;
# scenario: topology/power_loss_is_remembered by lost_writes
name: moves_trust_a_restarted_owner
duration: 2135100us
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
  - {name: loyal, count: 1}
operations:
  - {at: 460ms, client: loyal1, set: k22}
faults:
  - {at: 100ms, kind: partition, for: 400ms, groups: ["n1 n2 loyal1", "n3 n4"]}
  - {at: 500ms, kind: stop, nodes: n1, for: 1700ms}
  - {at: 500ms, kind: settings, nodes: n2, for: 100ms, how: power, cluster: {store: {sync: always}}}
  - {at: 1500ms, kind: leave, nodes: n1}
expect: {activity: off, marks: [restarted, log_tail_rewritten, flush_installed]}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
