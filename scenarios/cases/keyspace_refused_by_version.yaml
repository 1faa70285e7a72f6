# A keyspace was refused below the version that it needs, and the oracles took it for added.
# proof: harness/clients/administrator.c
# - keyspace_compare(found, &wished) == 0 &&
name: keyspace_refused_by_version
duration: 2122144415ns
converge_within: 212400ms
seed_offset: 399186
cluster:
  nodes: 4
  keyspace:
    n: 3
    r: 1
    w: 3
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
    siblings: error
  partitions: 1
  vnodes: 4
  request_timeout: 7500us
  gossip_interval: 100ms
  suspect_after: 280ms
  dead_after: 740ms
  reconnect_after: 69ms
  hedge_after: 3900us
  handoff_interval: 180ms
  anti_entropy_interval: 540ms
  read_repair: false
  restart_after_halt: 160ms
  store:
    sync: always
    sync_interval: 110ms
    log_segment: 16KiB
    table: 32KiB
    block: 128
    memtable: 2048
    cache: 2048
  node_settings:
    - {nodes: all, old_program: true}
  founders: 3
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {connection_timeout: 4800ms, link: {latency: {low: 6ms}}, host_bandwidth: 0}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 100us}
  unsynced: lost
  sync_latency: {low: 54us}
clients:
  - {name: b, count: 2, key_prefix: "zp:", keys: 20, context: none}
operations:
  - {at: 1308269700ns, client: b2, node: n1, multi: "zp:10", ttl: 100000s, expire_if: lt, by: 131}
faults:
  - {at: 156092us, kind: crash, nodes: "n1 n2 n3", for: 238838us, how: power}
  - {at: 170092us, kind: raise_version}
  - at: 432552us
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "zp:1"
          n: 3
          r: 3
          w: 2
          dw: 2
          pr: 0
          pw: 0
          sloppy: true
          strict: false
          atomicity: best_effort
  - {at: 512350us, kind: join, nodes: n4}
  - {at: 912350us, kind: leave, nodes: n2}
  - at: 913349700ns
    kind: keyspaces
    cluster:
      keyspace:
        n: 2
        r: 2
        w: 2
        dw: 0
        pr: 0
        pw: 0
        sloppy: false
        strict: false
        atomicity: best_effort
  - {at: 1292269700ns, kind: crash, nodes: n4, for: 17ms, how: power}
  - {at: 1614118415ns, kind: crash, nodes: n3, for: 4340us, how: power}
  - {at: 1619448415ns, kind: crash, nodes: n4, for: 310466us, how: kill}
  - {at: 1916448415ns, kind: upgrade, nodes: "n1 n2 n3 n4", for: 780us}
  - {at: 1929828415ns, kind: raise_version}
  - {at: 1929897415ns, kind: audit, operation: keys}
  - {at: 1930044415ns, kind: lose, nodes: n2}
expect: {activity: off}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
