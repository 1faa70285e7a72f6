# An acceptance also closes incomplete ranges that have appeared since the operator looked.
# proof: engine/node/repair/acceptance.c
# - } acceptance->has_news |= has_news(acceptance, node);
# + } for (uint32_t i = 0; i < node->config.partition_count; i++) acceptance->incomplete[i] =
# + lost_in(node, i); acceptance->has_news |= has_news(acceptance, node);
# scenario: drawn/drawn_operators cases/repair/disk_is_lost_during_an_acceptance by margins
name: acceptance_takes_a_later_loss
duration: 14005174228ns
converge_within: 120s
cluster:
  keyspace: {dw: 0, n: 3, r: 2, w: 2, sloppy: false}
  keyspaces:
    - {name: locks, prefix: "lock:", linearizable: true}
    - {name: other, prefix: "other:", n: 1, r: 1, w: 1}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 4158ms
  restart_after_halt: 200ms
  nodes: 6
  founders: 5
  node_settings:
    - {nodes: "n1 n4", rack: a}
    - {nodes: "n2 n5", rack: b}
    - {nodes: "n3 n6", rack: c}
  store: {compression: none, memtable: 64, cache: 64, block: 64, log_segment: 256KiB}
clients:
  - {name: locker, count: 1, in_flight: 4096, timeout: 700ms, key_prefix: "lock:", keys: 6}
operations:
  - {at: 2072504236ns, client: locker1, node: n2, set: "lock:0", size: 12800}
  - {at: 3275492544ns, client: locker1, node: n2, setnx: "lock:0", size: 72}
faults:
  - {at: 1000000001ns, kind: disk_absent, nodes: n3, for: 907729947ns}
  - {at: 1507729947ns, kind: crash, nodes: n5, for: 400000002ns, how: power}
  - {at: 1907729949ns, kind: crash, nodes: n6, for: 104833380ns, how: power}
  - {at: 2027820244ns, kind: disk_wipe, nodes: n3, for: 101700865ns}
  - {at: 2130821109ns, kind: await_health, for: 4001219999ns}
  - {at: 2130821110ns, kind: backup, nodes: n3}
  - {at: 2145650707ns, kind: live_snapshot, nodes: n2}
  - {at: 2145650708ns, kind: disk_wipe, nodes: n2, for: 111574854ns}
  - {at: 2257225563ns, kind: await_health, for: 4001219999ns}
  - {at: 2257225564ns, kind: join, nodes: n6}
  - {at: 2449140339ns, kind: await_health, for: 4023219998ns}
  - {at: 2457225566ns, kind: await_health, for: 4001219999ns}
  - {at: 2596288509ns, kind: await_health, for: 4001219999ns}
  - {at: 2596288510ns, kind: disk_rollback, nodes: n2, for: 16080350ns}
  - {at: 2729140338ns, kind: await_health, for: 4023219998ns}
  - {at: 2729140340ns, kind: crash, nodes: n3, for: 1600000008ns, how: power}
  - {at: 4437899026ns, kind: await_health, for: 4023219998ns}
  - {at: 4437899027ns, kind: disk_wipe, nodes: n6, for: 114541900ns}
  - {at: 4713337730ns, kind: await_health, for: 4023219998ns}
  - {at: 4713337731ns, kind: disk_wipe, nodes: n4, for: 118268134ns}
  - {at: 4928623975ns, kind: await_health, for: 4023219998ns}
  - {at: 4928843975ns, kind: disk_wipe, nodes: n3, for: 52518839ns}
  - {at: 5155004311ns, kind: await_health, for: 4022999999ns}
  - {at: 5155004312ns, kind: checkpoint, nodes: n3}
  - {at: 5404299055ns, kind: crash, nodes: n1, for: 600000003ns, how: power}
  - {at: 5804299058ns, kind: restore, nodes: n3, for: 17648645ns}
  - {at: 5846269245ns, kind: disk_wipe, nodes: n6, for: 46435916ns}
  - {at: 5985586994ns, kind: await_health, for: 4022999999ns}
  - {at: 6110560778ns, kind: await_health, for: 4022999999ns}
  - {at: 6110560779ns, kind: disk_wipe, nodes: n1, for: 117146586ns}
  - {at: 6383967485ns, kind: await_health, for: 4022999999ns}
  - {at: 6383967486ns, kind: stop, nodes: n6, for: 141318833ns}
  - {at: 6587582703ns, kind: await_health, for: 4022999999ns}
  - {at: 6730121272ns, kind: await_health, for: 4022999999ns}
  - {at: 6752121272ns, kind: reweigh, nodes: n1}
  - {at: 6804174228ns, kind: await_health, for: 4001ms}
expect:
  margins: checked
  activity: off
  marks: [ballot_rejected, phase_over]
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 12}
seed_offset: 6
