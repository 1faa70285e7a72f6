# A volume that returns after a move drops the partitions that have moved, with their last copies.
# proof: engine/node/holdings.c
# - leftovers_note(node, partition, has_taken_part && !missed);
# + leftovers_note(node, partition, has_taken_part || true);
# scenario: drawn/drawn_operators cases/node/volume_returns_after_a_move by handover
name: late_volume_drops_moved_keys
duration: 28788316107ns
converge_within: 120s
cluster:
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  keyspaces:
    - {name: locks, prefix: "lock:", linearizable: true}
    - {name: other, prefix: "other:", n: 1, r: 1, w: 1}
  partitions: 4
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 3092ms
  restart_after_halt: 200ms
  nodes: 3
  node_settings: []
  store: {compression: none, log_segment: 256KiB}
clients:
  - {name: writer, count: 1, in_flight: 4096, timeout: 700ms, keys: 12}
  - {name: other, count: 1, in_flight: 4096, timeout: 700ms, key_prefix: "other:", keys: 64}
operations:
  - {at: 0, client: writer1, node: n2, set: k11, size: 200}
  - {at: 1603979560ns, client: other1, node: n2, set: "other:17", size: 200}
  - {at: 3502776518ns, client: other1, node: n1, set: "other:18", size: 200}
  - {at: 4140665741ns, client: other1, node: n1, get: "other:17"}
  - {at: 4140815741ns, client: other1, node: n3, set: "other:30", size: 200}
  - {at: 5780895706ns, client: other1, node: n1, get: "other:17"}
faults:
  - {at: 3992969258ns, kind: await_health, for: 2802874595ns}
  - {at: 3992969259ns, kind: stop, nodes: n1, for: 34867213ns}
  - {at: 4090077176ns, kind: crash, nodes: n1, for: 1600000008ns, how: power}
  - {at: 4090077177ns, kind: crash, nodes: "n2 n3", for: 39374818ns, how: power}
  - {at: 5740615741ns, kind: disk_absent, nodes: "n2 n3", period: 339129633ns, for: 100us}
  - {at: 5938175172ns, kind: await_health, for: 3920811285ns}
  - {at: 5938175173ns, kind: await_health, for: 3920811285ns}
  - {at: 5938175174ns, kind: crash, nodes: n1, for: 1600000008ns, how: power}
  - {at: 6528175173ns, kind: live_snapshot, nodes: n1}
  - {at: 7637691344ns, kind: live_snapshot, nodes: n3}
  - {at: 7637691345ns, kind: disk_wipe, nodes: n3, for: 8ms}
  - {at: 7645691346ns, kind: await_health, for: 4001ms}
  - {at: 7645691347ns, kind: reweigh, nodes: n2}
  - {at: 7845691349ns, kind: await_health, for: 4001ms}
  - {at: 7900156173ns, kind: await_health, for: 4001ms}
  - {at: 7900156174ns, kind: disk_rollback, nodes: n3, for: 104204543ns}
  - {at: 8040419816ns, kind: await_health, for: 4001ms}
  - {at: 8040419817ns, kind: disk_absent, nodes: "n2 n3", period: 487626807ns, for: 1167454794ns}
  - {at: 9813078041ns, kind: await_health, for: 2539955500ns}
  - {at: 9813078042ns, kind: live_snapshot, nodes: "n2 n3"}
  - {at: 9813078043ns, kind: disk_wipe, nodes: n2, for: 101066825ns}
  - {at: 10040620us, kind: await_health, for: 2312513541ns}
  - {at: 10040620001ns, kind: disk_wipe, nodes: n2, for: 74144422ns}
  - {at: 10229653238ns, kind: await_health, for: 2234630227ns}
  - {at: 10766027154ns, kind: disk_mixup, nodes: "n2 n3", period: 214125637ns, for: 534066851ns}
  - {at: 12141018730ns, kind: disk_wipe, nodes: n2, for: 118060979ns}
  - {at: 12352933540ns, kind: await_health, for: 2234630227ns}
  - {at: 12352933541ns, kind: await_health, for: 2234630227ns}
  - {at: 13192692370ns, kind: crash, nodes: "n2 n3", for: 147420017ns, how: power}
  - {at: 13318262681ns, kind: disk_rollback, nodes: n1, for: 24491180ns}
  - {at: 13388112385ns, kind: await_health, for: 4001ms}
  - {at: 13388112386ns, kind: crash, nodes: n1, for: 1600000008ns, how: power}
expect: {margins: checked, activity: off, marks: [paxos_proposal_lost, map_skipped, voter_outlived]}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 3}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 10}
