# n1 loses an unsynced delete with its power, which dw: 0 allows. The deleted value was minted
# twice, and one copy stayed hidden beside the tombstone. The ledger must still record the loss.
# proof: harness/judge/ledger/ledger_losses.c
# - timestamp_is_later(held->at, copy->reach) &&
name: lost_delete_beside_a_hidden_twin
seed_offset: 467314
duration: 5103980419ns
converge_within: 196200ms
cluster:
  nodes: 4
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace:
    n: {east: 1, west: 1}
    r: local
    w: each
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
  partitions: 8
  vnodes: 16
  placement: ring
  request_timeout: 180ms
  gossip_interval: 57ms
  suspect_after: 270ms
  dead_after: 740ms
  reconnect_after: 300ms
  handoff_interval: 270ms
  anti_entropy_interval: 180ms
  read_repair: true
  restart_after_halt: 170ms
  store: {sync: interval, sync_interval: 120ms, log_segment: 16KiB}
  limits: {inline_value: 1024}
network: {connection_timeout: 6100ms, link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: a, count: 6, timeout: 18ms, key_prefix: "jg:", keys: 200, context: fresh}
  - {name: b, count: 6, timeout: 6200ms, key_prefix: "jg:", keys: 200, context: last}
  - {name: flow, count: 4, key_prefix: "jg:f", keys: 60}
operations:
  - {at: 124805894ns, client: flow3, node: n3, set: "jg:f4", size: 16}
  - {at: 163293us, client: a5, node: n4, set: "jg:90", size: 100}
  - {at: 227093383ns, client: flow2, node: n2, remove: "jg:f4"}
  - {at: 234535464ns, client: flow2, node: n2, set: "jg:f5", size: 16}
  - {at: 246884549ns, client: flow1, node: n1, remove: "jg:f4"}
  - {at: 430360us, client: a3, node: n1, put: "jg:53", size: 100}
  - {at: 430360us, client: b1, node: n2, put: "jg:121", size: 100}
  - {at: 430360us, client: b3, node: n2, set: "jg:90", size: 100}
  - {at: 430360us, client: b4, node: n1, set: "jg:126", size: 100}
  - {at: 478608073ns, client: flow2, node: n2, remove: "jg:f4"}
  - {at: 482446508ns, client: flow3, node: n3, set: "jg:f6", size: 16}
  - {at: 482544234ns, client: flow1, node: n1, remove: "jg:f4"}
  - {at: 484427459ns, client: flow2, node: n2, remove: "jg:f6"}
  - {at: 494478us, client: a4, node: n1, delete: "jg:53"}
  - {at: 542303726ns, client: flow4, node: n4, set: "jg:f7", size: 16}
  - {at: 718637318ns, client: flow2, node: n2, set: "jg:f10", size: 16}
  - {at: 718858166ns, client: flow4, node: n4, remove: "jg:f10"}
  - {at: 741671620ns, client: flow4, node: n4, set: "jg:f11", size: 16}
  - {at: 772060us, client: b4, node: n3, set: "jg:90", size: 100}
  - {at: 776006506ns, client: flow4, node: n4, set: "jg:f12", size: 16}
  - {at: 829943462ns, client: flow2, node: n2, remove: "jg:f6"}
  - {at: 838541580ns, client: flow3, node: n3, remove: "jg:f12"}
  - {at: 1171483550ns, client: flow1, node: n1, set: "jg:f13", size: 16}
  - {at: 1270142447ns, client: flow3, node: n3, remove: "jg:f13"}
  - {at: 1530068559ns, client: flow2, node: n2, set: "jg:f14", size: 16}
  - {at: 1631425447ns, client: flow3, node: n3, set: "jg:f15", size: 16}
  - {at: 1805618099ns, client: flow4, node: n4, set: "jg:f13", size: 16}
  - {at: 2208285976ns, client: flow2, node: n2, set: "jg:f11", size: 16}
  - {at: 2210322652ns, client: flow3, node: n3, remove: "jg:f15"}
  - {at: 2223653530ns, client: flow3, node: n3, set: "jg:f20", size: 16}
  - {at: 2232346826ns, client: flow3, node: n3, set: "jg:f21", size: 16}
  - {at: 2234086383ns, client: flow1, node: n1, remove: "jg:f21"}
  - {at: 2234647146ns, client: flow4, node: n4, set: "jg:f22", size: 16}
  - {at: 2235658719ns, client: a1, node: n1, set: "jg:126"}
  - {at: 2238538741ns, client: flow3, node: n3, set: "jg:f23", size: 16}
  - {at: 2241837325ns, client: flow1, node: n1, remove: "jg:f21"}
  - {at: 2246892700ns, client: flow2, node: n2, remove: "jg:f23"}
  - {at: 2252690257ns, client: flow1, node: n1, set: "jg:f5", size: 16}
faults:
  - at: 430ms
    kind: disk_wipe
    nodes: marked
    for: 2345300us
    when: {mark: damage_beyond_repair, delay: 5600us}
  - {at: 476560us, kind: disk_wipe, nodes: n4, for: 59ms}
  - {at: 482160us, kind: partition, for: 1724770us, groups: ["n2 n3", "n1 n4"]}
  - {at: 483360us, kind: crash, nodes: n1, for: 2700us, how: power}
  - {at: 490060us, kind: leave, nodes: n1}
  - {at: 622560us, kind: audit}
  - {at: 716060us, kind: crash, nodes: n1, for: 15ms, how: power}
  - {at: 2207070us, kind: stop, nodes: n1, for: 41ms}
  - {at: 2229930us, kind: crash, nodes: "n1 n3", for: 4400us, how: power}
  - {at: 2235680419ns, kind: audit}
  - {at: 2294330us, kind: audit, operation: delete}
  - {at: 2294600us, kind: bad_sector, nodes: n1, files: log}
  - {at: 2372600us, kind: crash, nodes: "n1 n2", for: 6700us, how: power}
  - {at: 2405300us, kind: audit}
expect: {activity: off, marks: [write_unavailable, write_in_doubt, coordinator_keeps_hint]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
