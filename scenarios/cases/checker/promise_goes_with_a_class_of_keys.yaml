# A keyspace's n falls and rises again during a move. A next replica removes a key that it no longer
# owns, and with it the ballot, although it keeps the partition.
# proof: harness/judge/claims/ballots.c
# - bound != NULL && claims_roles
# + false && claims_roles
name: promise_goes_with_a_class_of_keys
seed_offset: 153879
duration: 5530077035ns
converge_within: 213600ms
spelling: sets
cluster:
  limits: {inline_value: 2KiB, repair_rate: 64MiB}
  nodes: 5
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 2
  vnodes: 1
  request_timeout: 200ms
  gossip_interval: 55ms
  suspect_after: 240ms
  dead_after: 420ms
  handoff_interval: 330ms
  anti_entropy_interval: 560ms
  read_repair: false
  restart_after_halt: 250ms
  store:
    sync: interval
    sync_interval: 270ms
    log_segment: 16KiB
    memtable: 1024
    table: 4KiB
    block: 64
    cache: 0
    compression: none
  node_settings:
    - {nodes: all, old_program: true}
    - {nodes: n1, clock: {offset: 59ms}}
  reconnect_after: 29ms
  hedge_after: 65ms
  founders: 4
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
network: {connection_timeout: 620ms, link: {latency: {low: 200us, high: 23ms}}, host_bandwidth: 0}
disk: {sector: 64, read_latency: {low: 1ms, high: 63ms}, sync_latency: {low: 1125us}}
clients:
  - {name: a, count: 4, key_prefix: "lz:", keys: 6, context: last}
  - {name: b, count: 4, key_prefix: "lz:", keys: 6, context: fresh}
operations:
  - {at: 1600ms, client: a1, node: n1, incr: "lz:2"}
  - {at: 3034588566ns, client: a2, node: n1, watch: "lz:2", size: 200}
  - {at: 3125586059ns, client: b3, node: n1, cas: "lz:4", size: 200}
  - {at: 3125686059ns, client: a2, node: n1, watch: "lz:4", size: 200}
  - {at: 4057090582ns, client: a1, node: n1, expire: "lz:2", ttl: 160ms}
  - {at: 4286218118ns, client: b2, node: n1, incr: "lz:4", by: 44}
faults:
  - at: 2515709239ns
    kind: keyspaces
    cluster:
      keyspaces:
        - {name: second, prefix: "lz:1", linearizable: true, n: 3, atomicity: best_effort}
  - {at: 2625780239ns, kind: slow, nodes: n4, for: 2031371851ns, step_cost: {low: 2700us}}
  - {at: 2782436059ns, kind: partition, for: 65ms, groups: ["n1 n2", "n3 n4 n5"]}
  - {at: 2849436059ns, kind: partition, for: 49ms, groups: [n4, "n1 n2 n3 n5"]}
  - {at: 2900436059ns, kind: cut, from: "n2 n3", to: n1}
  - {at: 2833436059ns, kind: leave, nodes: n3}
  - {at: 2856436059ns, kind: keyspaces, cluster: {keyspace: {linearizable: true, n: 3}}}
  - {at: 2998436059ns, kind: partition, for: 88ms, groups: ["n2 n3 n5", "n1 n4"]}
  - at: 3718736059ns
    kind: keyspaces
    cluster: {keyspace: {linearizable: true, n: 2, atomicity: best_effort}}
  - {at: 3733736059ns, kind: keyspaces, cluster: {keyspace: {linearizable: true, n: 3}}}
expect: {activity: off, marks: [forward_timed_out, update_replanned]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
