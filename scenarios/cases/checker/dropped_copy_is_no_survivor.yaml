# The only replica loses an unsynced write, the former one rightly drops its copy, and the key moves
# back to it. The oracle took the dropped copy for one that had outlived the power loss.
# proof: harness/judge/ledger/ledger_losses.c
# - any_knows(ledger, change, replicas.will)
# + any_knows(ledger, change, node_set_first(ledger->node_count))
# proof: harness/judge/claims/claims_copies.c
# - ledger_review(claims->ledger, key, claims_now(claims));
# proof: harness/judge/ledger/ledger_losses.c
# - ledger_review(ledger, number, now);
name: dropped_copy_is_no_survivor
duration: 720ms
converge_within: 33m
cluster:
  nodes: 2
  founders: 2
  keyspace: {n: 2, r: 1, w: 1, dw: 0, sloppy: true, strict: false}
  keyspaces: []
  partitions: 1
  request_timeout: 201ms
  gossip_interval: 81ms
  suspect_after: 319ms
  dead_after: 325ms
  handoff_interval: 356ms
  anti_entropy_interval: 30s
  read_repair: false
  store: {sync: interval, sync_interval: 200ms, log_segment: 16KiB}
  node_settings: []
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: loyal, count: 1, key_prefix: "other:"}
operations:
  - {at: 700ms, client: loyal1, put: "other:0"}
faults:
  - {at: 10ms, kind: keyspaces, cluster: {keyspace: {n: 1, r: 1, w: 1}}}
  - {at: 710ms, kind: crash, nodes: n2, for: 20ms, how: power}
  - {at: 700ms, kind: leave, nodes: n2}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
