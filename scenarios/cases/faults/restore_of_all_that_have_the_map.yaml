# n2 and n4 choose a map while n3 is down, and are then restored from before it. No member would
# have that map, so the restore is left out.
# proof: harness/faults/injector_effects.c
# - may_destroy = action_has(action->kind, BRINGS_OLD_DISK)
# + may_destroy = action->kind == ACT_ROLLBACK
name: restore_of_all_that_have_the_map
duration: 16275039117ns
converge_within: 294s
seed_offset: 72109
cluster:
  nodes: 4
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false, siblings: winner}
  partitions: 1
  vnodes: 1
  request_timeout: 350ms
  gossip_interval: 120ms
  suspect_after: 680ms
  dead_after: 760ms
  reconnect_after: 530ms
  handoff_interval: 1500ms
  anti_entropy_interval: 1900ms
  read_repair: false
  restart_after_halt: 1300ms
  store:
    sync: always
    sync_interval: 1100ms
    log_segment: 64KiB
    table: 32KiB
    block: 1KiB
    compression: none
  node_settings:
    - {nodes: n2, weight: 4}
  founders: 3
  forms_first: false
network: {connection_timeout: 55s, link: {latency: {low: 13ms}}}
disk:
  unsynced: lost
  sync_latency: {low: 3100us}
  read_latency: {low: 58us}
  write_latency: {low: 50us}
clients:
  - {name: a, count: 6, key_prefix: "qk:", keys: 200, context: fresh}
  - {name: b, count: 6, key_prefix: "qk:", keys: 200, context: fresh}
operations:
  - {at: 1246014848ns, client: b6, node: n1, put: "qk:170", size: 400}
  - {at: 7294678609ns, client: b2, node: n2, incr: "qk:39", by: 258}
faults:
  - at: 1470us
    kind: keyspaces
    cluster: {keyspace: {n: 3, r: 1, w: 3, dw: 0, pr: 1, pw: 0, sloppy: false, strict: false}}
  - {at: 40250us, kind: crash, nodes: "n1 n2 n3 n4", for: 6539us, how: kill}
  - {at: 159500us, kind: join, nodes: n4}
  - {at: 216991us, kind: lose, nodes: n1}
  - {at: 223047us, kind: partition, for: 3527100us, groups: ["n1 n4", "n2 n3"]}
  - {at: 469500us, kind: cut, from: n2, to: n4}
  - {at: 620921us, kind: disk, nodes: n1, for: 2770us, disk: {bit_rot: 1/20}}
  - {at: 4622800us, kind: checkpoint, nodes: "n2 n4"}
  - {at: 4750341us, kind: link, from: n2, to: "n1 n2 n3 n4", for: 7600us, link: {loss: 1/10}}
  - {at: 5724800us, kind: crash, nodes: n3, for: 5409400us, how: power}
  - at: 7936700us
    kind: keyspaces
    cluster: {keyspace: {n: 4, r: 1, w: 4, sloppy: true, strict: false}}
  - {at: 9626144us, kind: restore, nodes: "n2 n4", for: 340ms}
  - at: 12975700us
    kind: partition
    for: 530us
    groups: ["n2 n4", "n1 n3"]
    one_way: true
    when: {mark: expired_removed, delay: 1100us}
expect: {activity: off}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
