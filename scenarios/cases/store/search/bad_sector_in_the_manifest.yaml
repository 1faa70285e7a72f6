# A bad sector in the manifest made the whole disk seem out of order. So another bad block was
# never given up, and its key was never repaired.
# proof: engine/store/live/live.c
# - is_bad ||
name: bad_sector_in_the_manifest
seed_offset: 676998
duration: 18374325420ns
converge_within: 612s
cluster:
  nodes: 4
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n1, old_program: true}
  keyspace:
    n: {east: 2, west: 2}
    r: each
    w: each
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    atomicity: best_effort
    siblings: error
  partitions: 1
  vnodes: 1
  placement: balanced
  request_timeout: 400ms
  gossip_interval: 124ms
  suspect_after: 560ms
  dead_after: 760ms
  reconnect_after: 26ms
  hedge_after: 86ms
  handoff_interval: 1100ms
  anti_entropy_interval: 7200ms
  read_repair: false
  restart_after_halt: 420ms
  store:
    sync: interval
    sync_interval: 76ms
    log_segment: 64KiB
    table: 32KiB
    compression: none
    memtable: 256
    cache: 256
    block: 256
  limits: {repair_rate: 1MiB, inline_value: 64}
  auto_commit_after: 1020ms
network: {connection_timeout: 2200ms, link: {latency: {low: 20ms}}}
disk: {queue_depth: 4, unsynced: lost, write_latency: {low: 66us}, sync_latency: {low: 7600ns}}
clients:
  - {name: a, count: 2, key_prefix: "em:", keys: 60, context: fresh}
  - {name: b, count: 1, key_prefix: "em:", keys: 60, context: last}
operations:
  - {at: 4365530335ns, client: a1, node: n3, reset: "em:33"}
  - {at: 10103118386ns, client: b1, node: n3, getset: "em:28", size: 806222}
  - {at: 13759764516ns, client: b1, node: n1, getset: "em:33", size: 164}
faults:
  - at: 3438314494ns
    kind: bad_sector
    nodes: "n1 n2 n3 n4"
    files: table
    when: {mark: forward_timed_out, delay: 42ms}
  - at: 5711564499ns
    kind: partition
    for: 1557150002ns
    groups: [marked, "n1 n2 n3 n4 a1 a2 b1"]
    when: {mark: write_relayed}
  - at: 7244564500ns
    kind: partition
    for: 139650002ns
    groups: [marked, "n1 n2 n3 n4 a1 a2 b1"]
    when: {mark: first_map_remade, delay: 1400us}
  - at: 7260314501ns
    kind: bad_sector
    nodes: "n1 n2"
    files: table
    when: {mark: read_repair_lost}
  - at: 8602214503ns
    kind: partition
    for: 1732500008ns
    groups: [marked, "n1 n3 n2 n4 a1 a2 b1"]
    when: {mark: damage_beyond_repair, delay: 11ms}
  - {at: 8941614504ns, kind: upgrade, nodes: "n1 n2 n3 n4", for: 682500001ns}
  - at: 8948714504ns
    kind: partition
    for: 351750003ns
    groups: [marked, "n1 n2 n3 n4 a1 a2 b1"]
    when: {mark: change_confirmed, delay: 13600us}
  - at: 9242714505ns
    kind: keyspaces
    cluster:
      keyspace:
        n: {east: 2, west: 2}
        r: each
        w: each
        dw: 0
        pr: 0
        pw: 0
        sloppy: true
        strict: false
  - {at: 9274064506ns, kind: partition, for: 94500001ns, groups: [n4, n2], one_way: true}
  - at: 9274214506ns
    kind: bad_sector
    nodes: "n1 n2"
    files: manifest
    when: {mark: listing_without_slow_replica, delay: 14800us}
  - {at: 9279214506ns, kind: bad_sector, nodes: "n1 n2 n3 n4", files: log}
  - at: 10492214514ns
    kind: partition
    for: 1667550002ns
    groups: [marked, "n1 n2 n3 n4 a1 a2 b1"]
    when: {mark: session_outlasts_full_peer}
  - at: 10495514514ns
    kind: partition
    for: 278250001ns
    groups: [marked, "n1 n2 n3 n4 a1 a2 b1"]
    one_way: true
    when: {mark: member_removed, delay: 4800us}
  - {at: 13759814516ns, kind: bad_sector, nodes: "n1 n2", files: manifest}
  - {at: 13788325414ns, kind: partition, for: 420000002ns, groups: ["n2 n3 n4 a2", n1]}
  - at: 14334325418ns
    kind: link
    from: n1
    to: "n1 n2 n3 n4"
    for: 840000002ns
    one_way: true
    link: {bandwidth: 16KiB}
expect: {activity: off, marks: [forward_timed_out, keeper_has_delivered, hint_removed]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
