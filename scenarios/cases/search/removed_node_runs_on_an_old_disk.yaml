# n1 has been removed, and then starts from an old copy of its disk. It knows no member that is
# left, so nobody tells it. Its keys are no part of the cluster's DBSIZE.
name: removed_node_runs_on_an_old_disk
duration: 69894675062ns
converge_within: 255s
seed_offset: 511218
cluster:
  nodes: 3
  keyspace:
    linearizable: false
    n: 2
    r: 1
    w: 2
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
    siblings: error
  partitions: 1
  vnodes: 1
  placement: balanced
  request_timeout: 1s
  gossip_interval: 285ms
  suspect_after: 850ms
  dead_after: 1850ms
  hedge_after: 240ms
  handoff_interval: 1250ms
  anti_entropy_interval: 1s
  read_repair: false
  restart_after_halt: 1950ms
  store:
    sync: always
    sync_interval: 420ms
    log_segment: 16KiB
    memtable: 4
    table: 1KiB
    block: 32
    cache: 4
    compression: none
  node_settings:
    - {nodes: n1, disk: {sync_latency: {low: 60ms}}}
    - {nodes: n2, clock: {offset: -2s}}
  reconnect_after: 95ms
  auto_commit_after: 1700ms
  founders: 2
network: {connection_timeout: 1900ms, link: {latency: {low: 55ms}}}
disk:
  unsynced: lost
  read_latency: {low: 36250us}
  sync_latency: {low: 1680ns}
  write_latency: {low: 50us}
clients:
  - {name: side, count: 2, key_prefix: side, keys: 100}
operations:
  - {at: 0, client: side2, node: n1, get: side0}
  - {at: 500ms, client: side1, node: n1, set: side0, size: 102400}
  - {at: 1593880869ns, client: side2, node: n1, get: side0}
faults:
  - {at: 5450000001ns, kind: reweigh, nodes: "n1 n2 n3"}
  - {at: 11097500002ns, kind: disk_snapshot, nodes: n1, for: 183375001ns}
  - {at: 13392500004ns, kind: arrive, nodes: n3}
  - at: 16193750005ns
    kind: disk
    nodes: marked
    for: 180000001ns
    disk: {refusal: 1/1}
    when: {mark: map_learnt}
  - at: 17577500007ns
    kind: disk
    nodes: marked
    for: 258750001ns
    disk: {sync_latency: {low: 800ms}}
    when: {mark: map_learnt}
  - at: 20840000009ns
    kind: disk
    nodes: marked
    for: 4162500006ns
    disk: {sync_latency: {low: 650ms}}
    when: {mark: map_learnt}
  - at: 21188750010ns
    kind: keyspaces
    cluster:
      keyspace:
        linearizable: false
        n: 1
        r: 1
        w: 1
        dw: 1
        pr: 0
        pw: 0
        sloppy: false
        strict: false
        atomicity: best_effort
  - {at: 21605000011ns, kind: leave, nodes: n2}
  - at: 22673750012ns
    kind: pause
    nodes: marked
    for: 933750001ns
    when: {mark: sender_has_newer_map}
  - {at: 23821250014ns, kind: leave, nodes: n1}
  - at: 26892500016ns
    kind: keyspaces
    cluster:
      keyspace:
        linearizable: false
        n: 2
        r: 1
        w: 2
        dw: 0
        pr: 0
        pw: 0
        sloppy: false
        strict: false
        siblings: winner
  - {at: 29367500017ns, kind: arrive, nodes: n3}
  - {at: 40602200017ns, kind: slow, nodes: "n1 n2", for: 202500001ns, step_cost: {low: 25ms}}
  - {at: 43066625019ns, kind: bit_rot, nodes: n1, files: manifest, bits: 4}
  - {at: 43269125020ns, kind: crash, nodes: n1, for: 416250001ns, how: power}
  - {at: 43775375022ns, kind: crash, nodes: "n1 n2", for: 292750003ns, how: power}
  - {at: 43809125023ns, kind: slow, nodes: n1, for: 720350005ns, step_cost: {low: 32500us}}
  - {at: 43876625024ns, kind: bad_sector, nodes: n1}
  - {at: 44067875025ns, kind: disk_wipe, nodes: n1, for: 50us}
  - at: 44585725029ns
    kind: link
    from: n2
    to: "n1 n2 n3"
    for: 20392700032ns
    link: {latency: {low: 750ms}}
  - {at: 44934475031ns, kind: slow, nodes: n2, for: 2700000011ns, step_cost: {low: 50ms}}
  - {at: 45058225033ns, kind: slow, nodes: "n1 n2", for: 2025000006ns, step_cost: {low: 21500us}}
  - {at: 45249475034ns, kind: crash, nodes: "n1 n2", for: 2362500007ns, how: power}
  - {at: 47443225040ns, kind: disk, nodes: n1, for: 168750001ns, disk: {refusal: 1/1}}
  - {at: 47814475043ns, kind: clock_step, nodes: "n1 n2 n3", by: 6500ms}
  - {at: 47836975044ns, kind: crash, nodes: "n1 n2 n3", for: 731300007ns, how: power}
  - {at: 48106975046ns, kind: slow, nodes: "n1 n2", for: 4398950008ns, step_cost: {low: 40500us}}
  - {at: 48174475047ns, kind: disk_wipe, nodes: n1, for: 5298950009ns}
  - {at: 48219525048ns, kind: crash, nodes: n2, for: 270000002ns, how: power}
  - {at: 48602025052ns, kind: slow, nodes: n1, for: 50us, step_cost: {low: 13500us}}
  - {at: 48995925053ns, kind: bit_rot, nodes: n1, bits: 4}
  - {at: 55561425057ns, kind: crash, nodes: n2, for: 4128750003ns, how: power}
  - {at: 56555925058ns, kind: disk_rollback, nodes: n1, for: 427500001ns}
  - {at: 59863425061ns, kind: audit}
expect: {activity: off, marks: [member_declared_dead, manifest_torn, store_lost]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
