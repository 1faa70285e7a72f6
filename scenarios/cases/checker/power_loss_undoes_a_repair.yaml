# An old disk is told so, takes a newer write of the key, and loses both with the power.
# proof: harness/judge/ledger/ledger_writes.c
# - loss_undone(history, &loss)
# + NULL
name: power_loss_undoes_a_repair
duration: 2148100us
converge_within: 294s
seed_offset: 946759
cluster:
  nodes: 4
  node_settings:
    - {nodes: all, old_program: true}
    - {nodes: all, rack: r1}
    - {nodes: n2, rack: r2}
    - {nodes: "n1 n3"}
  keyspace: {n: 4, r: 1, w: 4, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 2
  vnodes: 4
  request_timeout: 220ms
  gossip_interval: 150ms
  suspect_after: 340ms
  dead_after: 490ms
  reconnect_after: 65ms
  hedge_after: 0
  handoff_interval: 1900ms
  anti_entropy_interval: 220ms
  read_repair: false
  restart_after_halt: 160ms
  store: {sync: interval, sync_interval: 40ms, log_segment: 64KiB, cache: 16KiB}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {connection_timeout: 51s, link: {latency: {low: 300us}}, host_bandwidth: 0}
disk:
  unsynced: lost
  after_sync_error: forgets
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  read_latency: {low: 100us}
clients:
  - {name: a, count: 1, key_prefix: "lz:"}
  - {name: b, count: 1, key_prefix: "lz:"}
operations:
  - {at: 20ms, client: a1, set: "lz:7"}
  - {at: 1130ms, client: b1, node: n1, put: "lz:7"}
  - {at: 1130ms, client: b1, node: n4, put: "lz:7", when: {mark: log_tail_rewritten}}
  - {at: 1130ms, client: b1, node: n1, read: "lz:7", when: {mark: log_tail_rewritten, delay: 590us}}
  - {at: 1139726251ns, client: a1, node: n1, read: "lz:7"}
  - {at: 1139726251ns, client: a1, node: n2, get: "lz:7"}
  - {at: 1139726251ns, client: b1, node: n3, read: "lz:7"}
  - {at: 1139726251ns, client: b1, node: n2, get: "lz:7"}
  - {at: 1139768752ns, client: b1, node: n3, keys: "lz:7"}
  - at: 1140ms
    client: a1
    node: marked
    delete: "lz:7"
    when: {mark: write_minted, delay: 1200us}
  - {at: 1140ms, client: a1, node: n4, delete: "lz:7", when: {mark: write_minted}}
  - {at: 1140ms, client: b1, node: n1, delete: "lz:7", when: {mark: write_minted}}
  - {at: 1146360us, client: b1, node: n2, put: "lz:7"}
  - {at: 1150360us, client: a1, node: n3, read: "lz:7"}
  - {at: 1150849674ns, client: a1, node: n1, remove: "lz:7"}
  - {at: 1168143753ns, client: a1, node: n2, delete: "lz:7"}
  - {at: 1168158754ns, client: b1, node: n2, put: "lz:7"}
  - {at: 1168191255ns, client: a1, node: n2, read: "lz:7"}
  - {at: 1168210006ns, client: a1, node: n1, put: "lz:7"}
  - {at: 1195191255ns, client: a1, node: n1, put: "lz:7"}
  - {at: 1195411255ns, client: b1, node: n1, set: "lz:7"}
  - {at: 1390360us, client: a1, node: n3, read: "lz:7"}
faults:
  - {at: 10ms, kind: clock_step, nodes: "n1 n2", by: -63000000000ms}
  - {at: 10ms, kind: disk_snapshot, nodes: n1, for: 10ms}
  - {at: 1130200us, kind: disk_rollback, nodes: n1, for: 100us}
  - {at: 1133370us, kind: audit}
  - {at: 1140ms, kind: crash, nodes: all, for: 1480us, how: power, when: {mark: write_minted}}
  - {at: 1249733753ns, kind: downgrade, nodes: n3, for: 160ms}
  - {at: 1308143753ns, kind: bit_rot, nodes: n3, files: log, bits: 20}
  - {at: 1750300us, kind: audit}
  - {at: 1903100us, kind: audit}
expect: {activity: off}
