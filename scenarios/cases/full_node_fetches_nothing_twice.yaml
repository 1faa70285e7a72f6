# n2 restarts twice on a full disk, and must not fetch what it has again and again.
name: full_node_fetches_nothing_twice
duration: 16400ms
converge_within: 396s
seed_offset: 344765
cluster:
  clock_bound: 0
  nodes: 4
  keyspace: {n: 3, r: 1, w: 2, dw: 2, pr: 0, pw: 0, sloppy: true, strict: false, siblings: error}
  keyspaces:
    - name: second
      prefix: "nl:1"
      n: 2
      r: 1
      w: 2
      dw: 0
      pr: 0
      pw: 0
      sloppy: true
      strict: false
  partitions: 1
  vnodes: 4
  request_timeout: 140ms
  gossip_interval: 150ms
  suspect_after: 320ms
  dead_after: 370ms
  hedge_after: 7900us
  handoff_interval: 110ms
  anti_entropy_interval: 3600ms
  read_repair: false
  scan: cluster
  dbsize: cluster
  restart_after_halt: 1300ms
  store:
    sync: interval
    sync_interval: 544ms
    log_segment: 16KiB
    memtable: 512
    filter_bits_per_key: 10
    compression: none
    cache: 1024
    block: 1024
  node_settings:
    - {nodes: n2, step_cost: {low: 5us, high: 110us}}
network: {connection_timeout: 7400ms, link: {latency: {low: 300us}}}
disk:
  unsynced: drawn
  read_latency: {low: 1920us}
  sync_latency: {low: 50ms}
  write_latency: {low: 50us}
clients:
  - {name: b, count: 1, key_prefix: "nl:", keys: 200, context: none}
  - {name: flow, count: 1, key_prefix: "nl:1f"}
operations:
  - {at: 100ms, client: b1, put: "nl:147"}
  - {at: 1s, client: flow1, node: n1, put: "nl:1f36"}
  - {at: 1s, client: flow1, put: "nl:1f38"}
faults:
  - {at: 600ms, kind: disk, nodes: n2, for: 15900ms, disk: {capacity: 4KiB}}
  - {at: 600ms, kind: crash, nodes: n2, for: 100ms, how: power}
  - {at: 1s, kind: crash, nodes: n2, for: 10ms, how: power}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
