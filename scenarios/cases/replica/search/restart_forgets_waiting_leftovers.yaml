# A restored node keeps keys that have moved away until a peer confirms its map, and restarts
# meanwhile. It must still remove them.
# proof: engine/node/replica/filing.c
# - filing_is_done(node) || leftovers->wait || leftovers->suspected > 0)
# + filing_is_done(node) || leftovers == NULL)
name: restart_forgets_waiting_leftovers
seed_offset: 14
duration: 1210ms
converge_within: 120s
cluster:
  node_settings: [{nodes: all, old_program: true}]
  keyspaces:
    - {name: other, prefix: "other:", n: 2, dw: 0}
  gossip_interval: 100ms
  nodes: 5
  keyspace: {dw: 0}
  founders: 3
clients:
  - {name: other, count: 1, key_prefix: "other:"}
operations:
  - {at: 100ms, client: other1, set: "other:5"}
faults:
  - {at: 30ms, kind: join, nodes: n4}
  - {at: 100ms, kind: leave, nodes: n1}
  - {at: 140ms, kind: replace, from: n2, to: n5}
  - {at: 330ms, kind: await_health}
  - {at: 500ms, kind: checkpoint, nodes: n5}
  - {at: 500ms, kind: reweigh, nodes: n3}
  - {at: 680ms, kind: restore, nodes: n5, for: 10ms}
  - {at: 700ms, kind: crash, nodes: n5}
disk:
  sync_latency: {low: 12200ns}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 2}
expect: {marks: [log_tail_rewritten, merge_job_begun]}
