# After a loss the only copy is on a former replica, which rightly drops it. The oracle took the
# write for one that had vanished without a fault.
# proof: harness/judge/ledger/ledger_losses.c
# - any_knows(ledger, change, replicas.will)
# + any_knows(ledger, change, node_set_first(ledger->node_count))
# proof: harness/judge/claims/claims_copies.c
# - ledger_review(claims->ledger, key, claims_now(claims));
# proof: harness/judge/ledger/ledger_losses.c
# - ledger_review(ledger, number, now);
name: leftover_is_no_survivor
seed_offset: 188
duration: 8688043429ns
converge_within: 198s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  keyspaces:
    - {name: o, prefix: "o:", n: 2, r: 2, w: 2, dw: 0}
  partitions: 8
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  handoff_interval: 300ms
  anti_entropy_interval: 200ms
  store:
    sync: always
    log_segment: 64KiB
    compression: none
    memtable: 4096
    cache: 4096
    block: 4096
network: {link: {latency: {low: 600us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: maker, count: 1, key_prefix: "o:"}
  - {name: deleter, count: 1, key_prefix: "o:"}
operations:
  - {at: 500ms, client: deleter1, node: n5, remove: "o:1"}
  - {at: 1656015us, client: deleter1, node: n5, get: "o:78"}
  - {at: 1657235us, client: deleter1, node: n5, get: "o:78"}
  - {at: 1778015us, client: maker1, node: n5, get: "o:78"}
  - {at: 1852315us, client: deleter1, node: n5, delete: "o:32"}
  - {at: 2155947us, client: deleter1, node: n5, set: "o:1", size: 200}
  - {at: 2279639us, client: deleter1, node: n5, put: "o:78", size: 200}
  - {at: 4643969900ns, client: maker1, node: n5, remove: "o:1"}
  - {at: 4953969900ns, client: deleter1, node: n5, read: "o:32"}
  - {at: 5760389900ns, client: deleter1, node: n5, get: "o:1"}
  - {at: 6210996900ns, client: deleter1, node: n5, get: "o:1"}
  - {at: 8415543429ns, client: deleter1, node: n5, set: "o:1", size: 200}
faults:
  - {at: 500ms, kind: disk_snapshot, nodes: n1, for: 1ms}
  - {at: 525620us, kind: disk, nodes: n2, for: 335550us, disk: {refusal: 1/4}}
  - {at: 541170us, kind: crash, nodes: "n1 n2 n3 n4 n5", for: 1190ms, how: kill}
  - {at: 970ms, kind: reweigh, nodes: n2}
  - {at: 1600ms, kind: keyspaces, cluster: {keyspace: {n: 2}}}
  - {at: 1620ms, kind: disk_rollback, nodes: n1, for: 120ms}
  - at: 1853216900ns
    kind: link
    from: "n1 n2 n3 n4 n5"
    to: n2
    for: 496988us
    link: {loss: 7/10}
  - {at: 4643959900ns, kind: partition, for: 1116310us, groups: ["n1 n4 n5", "n2 n3"]}
  - {at: 4813969900ns, kind: move, nodes: n2, for: 140ms}
  - {at: 5753969900ns, kind: lose, nodes: "n1 n2"}
  - {at: 5760331900ns, kind: partition, for: 1250665us, groups: ["n2 n4", "n1 n3 n5"]}
  - {at: 7563043429ns, kind: crash, nodes: "n1 n2 n3 n4 n5", for: 1700us, how: power}
  - {at: 8364743429ns, kind: partition, for: 7800us, groups: [n3, n1]}
  - at: 8407043429ns
    kind: keyspaces
    cluster: {keyspace: {n: 3, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
