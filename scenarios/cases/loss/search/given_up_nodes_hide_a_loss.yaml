# Two nodes are given up, and the other three lose their manifests. The two must not count as
# intact, or no loss is reported.
# proof: engine/node/replica/loss/incomplete.c
# - bits_count(lacking) < min_u32(bits_count(counted),
# + bits_count(kept & ~places) < min_u32(bits_count(replicas),
name: given_up_nodes_hide_a_loss
seed_offset: 130259
duration: 6123433221ns
converge_within: 654s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 1
  vnodes: 1
  placement: ring
  request_timeout: 50ms
  gossip_interval: 46ms
  suspect_after: 160ms
  dead_after: 200ms
  handoff_interval: 7900ms
  anti_entropy_interval: 170ms
  read_repair: false
  ask_all: true
  restart_after_halt: 240ms
  store:
    sync: interval
    sync_interval: 156ms
    log_segment: 16KiB
    table: 1KiB
    memtable: 512
    block: 32
    cache: 0
    compression: none
  node_settings:
    - {nodes: n3, step_cost: {low: 5us, high: 1600us}}
  reconnect_after: 64ms
  hedge_after: 0
  auto_commit_after: 300ms
  fixed_limits: {compaction_piece: 1KiB, table_index: 32}
network: {connection_timeout: 510ms, link: {latency: {low: 4500us}}}
disk:
  queue_depth: 4
  unsynced: lost
  sector: 4KiB
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 2, key_prefix: "kb:", keys: 60, context: fresh}
  - {name: b, count: 4, key_prefix: "kb:", keys: 60, context: last}
operations:
  - {at: 640001832ns, client: a2, node: n5, set: "kb:0", size: 6400}
  - {at: 1353334238ns, client: b4, node: n2, set: "kb:6", size: 6400}
  - {at: 1852427526ns, client: b3, node: n3, get: "kb:0"}
faults:
  - at: 1210900us
    kind: disk
    nodes: n2
    for: 590ms
    disk: {bit_rot: 1/20}
    when: {mark: entry_stored}
  - {at: 1216ms, kind: bit_rot, nodes: n2, bits: 20}
  - at: 1314ms
    kind: disk
    nodes: n2
    for: 290ms
    disk: {write_error: 1/4}
    when: {mark: catch_up_begun, delay: 60ms}
  - {at: 1500ms, kind: partition, for: 2471258400ns, groups: [n2, "n1 n3 n4 n5"]}
  - at: 1644ms
    kind: bit_rot
    nodes: n2
    files: log
    bits: 20
    when: {mark: read_timed_out, delay: 12ms}
  - at: 1688ms
    kind: disk
    nodes: n2
    for: 2923433221ns
    disk: {bandwidth: 16KiB}
    when: {mark: paxos_proposer_outbid, delay: 4ms}
  - at: 1736ms
    kind: disk
    nodes: n2
    for: 42ms
    disk: {misdirected_write: 1/20}
    when: {mark: update_has_read, delay: 26ms}
  - at: 2235ms
    kind: link
    from: "n1 n2 n3 n4 n5"
    to: n3
    for: 37ms
    link: {latency: {low: 990ms}}
  - {at: 2331ms, kind: lose, nodes: n3}
  - at: 2373ms
    kind: bit_rot
    nodes: n2
    files: log
    bits: 1
    when: {mark: change_confirmed, delay: 33ms}
  - {at: 2475ms, kind: lose, nodes: n5}
  - {at: 2639ms, kind: link, from: n4, to: n2, for: 42ms, one_way: true, link: {bandwidth: 16KiB}}
  - {at: 2695ms, kind: bit_rot, nodes: "n1 n2 n3 n4 n5", files: manifest, bits: 20}
  - at: 2875258400ns
    kind: link
    from: n4
    to: "n1 n2 n3 n4 n5"
    for: 110ms
    link: {bandwidth: 16KiB}
  - {at: 2952258400ns, kind: link, from: "n1 n2 n3 n4 n5", to: n5, for: 120ms, link: {loss: 1/10}}
  - {at: 2957258400ns, kind: bit_rot, nodes: "n1 n2", files: table, bits: 1}
  - at: 2967258400ns
    kind: link
    from: n5
    to: "n1 n2 n3 n4 n5"
    for: 170ms
    one_way: true
    link: {latency: {low: 1ms, high: 610ms}}
  - {at: 3021258400ns, kind: bit_rot, nodes: "n1 n2 n3 n4 n5", bits: 4}
  - {at: 3651258400ns, kind: disk, nodes: n2, for: 150ms, disk: {sync_error: 1/2}}
  - at: 3674258400ns
    kind: disk
    nodes: n2
    for: 35ms
    disk: {capacity: 4KiB, reports_free_space: true}
  - {at: 3898258400ns, kind: bit_rot, nodes: "n1 n2 n3 n4 n5", files: manifest, bits: 20}
  - {at: 4212258400ns, kind: disk, nodes: n2, for: 41ms, disk: {write_error: 1/1}}
  - {at: 4471258400ns, kind: disk, nodes: n2, for: 2700us, disk: {write_error: 1/1}}
  - {at: 4490958400ns, kind: disk, nodes: n2, for: 30ms, disk: {read_error: 1/4}}
  - {at: 4569433221ns, kind: link, from: n4, to: n3, for: 300ms, link: {latency: {low: 13ms}}}
  - {at: 4664433221ns, kind: disk, nodes: n2, for: 170ms, disk: {write_error: 1/4}}
  - {at: 4735433221ns, kind: bit_rot, nodes: "n1 n2 n3 n4 n5", files: manifest, bits: 1}
  - {at: 4759433221ns, kind: bit_rot, nodes: n2, bits: 20}
  - {at: 4923433221ns, kind: audit}
  - {at: 5273813221ns, kind: crash, nodes: "n1 n2 n3 n4", for: 50ms}
  - {at: 5323433221ns, kind: disk_wipe, nodes: n5, for: 50ms}
  - {at: 5723433221ns, kind: audit}
expect:
  progress_suffices: true
  activity: off
  marks: []
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 5}
  - {figure: disk_errors, at_least: 6}
