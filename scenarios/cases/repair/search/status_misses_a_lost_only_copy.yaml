# n2 loses the only copy of some keys while their keyspace gets a second replica. Reads of those
# keys are refused, and `status` must say so at once.
# proof: engine/node/repair/healing.c
# - count += !healing_can_heal(node, &damage);
# + count += !healing_can_heal(node, &damage) && damage.id <= node->repair->healing.beyond_last;
# proof: harness/judge/oracles/reachable_quorum.c
# - uptime->fault_at != 0 &&
# + false &&
name: status_misses_a_lost_only_copy
seed_offset: 594435
duration: 3643615557ns
converge_within: 348s
cluster:
  checks_strict: false
  limits: {inline_value: 2KiB}
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 2, pr: 0, pw: 0, sloppy: false, strict: true}
  keyspaces:
    - name: second
      prefix: "oy:1"
      n: 1
      r: 1
      w: 1
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: true
  partitions: 4
  vnodes: 16
  request_timeout: 200ms
  gossip_interval: 89ms
  suspect_after: 490ms
  dead_after: 700ms
  reconnect_after: 57ms
  hedge_after: 4ms
  handoff_interval: 2800ms
  anti_entropy_interval: 140ms
  read_repair: false
  restart_after_halt: 1400ms
  store:
    sync: interval
    sync_interval: 280ms
    log_segment: 16KiB
    memtable: 2KiB
    table: 32KiB
    compression: none
  node_settings:
    - {nodes: n2, clock: {offset: -2m}}
network: {connection_timeout: 660ms, link: {latency: {low: 300us}}}
clients:
  - {name: a, count: 3, key_prefix: "oy:", keys: 200, context: none}
  - {name: b, count: 2, timeout: 5100ms, key_prefix: "oy:", keys: 200, context: none}
  - {name: flow, count: 3, key_prefix: "oy:f", keys: 200}
operations:
  - {at: 701840905ns, client: a2, node: n2, set: "oy:188", size: 400}
  - {at: 806880905ns, client: a1, node: n2, get: "oy:175"}
  - {at: 812731905ns, client: a2, node: n2, set: "oy:175", size: 400}
  - {at: 813141905ns, client: b1, node: n2, set: "oy:175", size: 400}
  - {at: 818340905ns, client: a1, node: n2, flush: "oy:188"}
  - {at: 1214243808ns, client: a2, node: n2, remove: "oy:175"}
  - {at: 1214464193ns, client: flow1, node: n2, get: "oy:f3"}
  - {at: 1215909913ns, client: flow1, node: n2, set: "oy:f3", size: 64}
  - {at: 1245482726ns, client: flow2, node: n2, get: "oy:f3"}
  - {at: 1416279001ns, client: flow1, node: n2, set: "oy:f3", size: 64}
  - {at: 1460150344ns, client: flow2, node: n2, remove: "oy:f2"}
  - {at: 1672842518ns, client: flow2, node: n2, get: "oy:f2"}
  - {at: 2764320905ns, client: a3, node: n2, get: "oy:188"}
  - {at: 2783020905ns, client: b2, node: n2, remove: "oy:175"}
faults:
  - {at: 811840905ns, kind: partition, for: 215000001ns, groups: [n2, n1]}
  - at: 812010905ns
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "oy:1"
          n: 2
          r: 1
          w: 2
          dw: 2
          pr: 0
          pw: 2
          sloppy: false
          strict: true
          siblings: error
  - {at: 812750905ns, kind: link, from: n1, to: "n1 n2", for: 220ms, link: {loss: 7/10}}
  - {at: 1241840907ns, kind: partition, for: 215000001ns, groups: [n2, n1]}
  - {at: 1671840909ns, kind: partition, for: 215000001ns, groups: [n2, n1]}
  - at: 1754842518ns
    kind: crash
    nodes: marked
    for: 88ms
    how: power
    when: {mark: entry_stored, delay: 210us}
  - {at: 2101840911ns, kind: partition, for: 215000001ns, groups: [n2, n1]}
  - {at: 2531840913ns, kind: partition, for: 215000001ns, groups: [n2, n1]}
  - at: 2752010905ns
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "oy:1"
          n: 2
          r: 1
          w: 2
          dw: 0
          pr: 0
          pw: 0
          sloppy: false
          strict: true
          siblings: winner
  - {at: 2759510905ns, kind: slow, nodes: n1, for: 21ms, step_cost: {low: 1ms, high: 5500us}}
  - {at: 2887310905ns, kind: bit_rot, nodes: n2, files: table, bits: 20}
  - {at: 2895580905ns, kind: audit, operation: delete}
  - {at: 2961840905ns, kind: cut, from: n1, to: n2, when: {mark: session_pushes, delay: 580us}}
  - {at: 2961840915ns, kind: partition, for: 215000001ns, groups: [n2, n1]}
expect: {activity: off, marks: [session_voided, damage_repaired]}
disk:
  write_latency: {low: 1220ns}
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
