# Connections were cut silently, and not used until their turn in gossip. The oracle left no time
# for that, nor for reconnect_after.
# proof: harness/judge/truth/uptime.c
# - found_dead_by(history, link->cut_at)
# + 0
name: cut_is_noticed_by_gossip
seed_offset: 459747
duration: 9118890496ns
converge_within: 354s
cluster:
  patient_operator: true
  nodes: 5
  node_settings:
    - {nodes: all, rack: r1}
    - {nodes: n2, rack: r2}
    - {nodes: "n1 n3"}
    - {nodes: n2, clock: {offset: -8s}}
  keyspace: {n: 1, r: 1, w: 1, dw: 1, pr: 0, pw: 0, sloppy: false, strict: true}
  keyspaces:
    - name: second
      prefix: "pw:1"
      n: 3
      r: 1
      w: 3
      dw: 0
      pr: 1
      pw: 0
      sloppy: false
      strict: false
  partitions: 8
  vnodes: 4
  request_timeout: 70ms
  gossip_interval: 73ms
  suspect_after: 220ms
  dead_after: 1600ms
  hedge_after: 2500us
  handoff_interval: 1100ms
  anti_entropy_interval: 2900ms
  read_repair: false
  restart_after_halt: 150ms
  store: {sync: never, sync_interval: 660ms, log_segment: 16KiB, memtable: 2KiB}
  founders: 4
network: {connection_timeout: 22s, link: {latency: {low: 300us}}}
disk:
  sync_latency: {low: 2200us}
  read_latency: {low: 100us}
  write_latency: {low: 800us}
  unsynced: lost
clients:
  - {name: a, count: 6, key_prefix: "pw:", keys: 20, context: fresh, request: {pr: 1, pw: 1}}
  - {name: b, count: 6, timeout: 210ms, key_prefix: "pw:", keys: 20, context: fresh}
  - {name: flow, count: 4, key_prefix: "pw:f", keys: 100}
operations:
  - {at: 78261356ns, client: flow4, node: n1, set: "pw:f7", size: 16}
  - {at: 284825337ns, client: b4, node: n1, put: "pw:17", size: 100}
  - {at: 609812123ns, client: b5, node: n3, set: "pw:19", size: 100}
  - {at: 1532052922ns, client: flow2, node: n4, set: "pw:f46", size: 16}
faults:
  - at: 274ms
    kind: keyspaces
    cluster: {keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}}
  - {at: 274032us, kind: join, nodes: n5}
  - {at: 522273337ns, kind: join, nodes: n5}
  - {at: 521430496ns, kind: lose, nodes: n5}
  - at: 261460496ns
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "pw:1"
          n: 4
          r: 4
          w: 1
          dw: 0
          pr: 0
          pw: 0
          sloppy: false
          strict: false
  - {at: 667910496ns, kind: audit, operation: remove}
  - {at: 755578496ns, kind: leave, nodes: marked, when: {mark: member_suspected}}
  - {at: 755610496ns, kind: cut, from: "n1 n3", to: n4}
  - at: 802578496ns
    kind: crash
    nodes: "n1 n2 n3 n4 n5"
    for: 88600us
    how: power
    when: {mark: keyspaces_changing}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
