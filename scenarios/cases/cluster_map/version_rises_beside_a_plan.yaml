# Raising the version changes keyspaces, and must not carry out a replacement that is only planned.
# proof: engine/cluster/map/cluster_map_change.c
# - draft->staged_count = 0; map_draft_place(draft, now);
# + map_draft_place(draft, now);
name: version_rises_beside_a_plan
duration: 6828225074ns
converge_within: 390s
seed_offset: 262722
cluster:
  forms_first: false
  nodes: 6
  keyspace:
    linearizable: false
    n: 4
    r: 2
    w: 3
    pr: 0
    pw: 0
    sloppy: false
    strict: true
    atomicity: best_effort
    siblings: error
  keyspaces:
    - name: second
      prefix: "ny:1"
      linearizable: false
      n: 4
      r: 2
      w: 3
      dw: w
      pr: 0
      pw: 0
      sloppy: false
      strict: true
      atomicity: best_effort
  partitions: 2
  vnodes: 4
  request_timeout: 500ms
  gossip_interval: 390ms
  suspect_after: 800ms
  dead_after: 1950ms
  reconnect_after: 55ms
  hedge_after: 130ms
  handoff_interval: 3500ms
  anti_entropy_interval: 1950ms
  read_repair: true
  restart_after_halt: 495ms
  store:
    sync: never
    sync_interval: 3800ms
    log_segment: 64KiB
    memtable: 4
    block: 32
    compaction_rate: 64KiB
    cache: 8
  node_settings:
    - {nodes: n3, weight: 4}
    - {nodes: n1, old_program: true}
  auto_commit_after: 900ms
  scrub_interval: 2350ms
  founders: 4
network:
  connection_timeout: 2650ms
  link:
    latency: {low: 1ms, high: 90ms}
    messages:
      - {kinds: write, latency: {kind: pareto, low: 26ms, high: 20s, shape_hundredths: 80}}
disk: {sync_latency: {low: 12500us}, write_latency: {low: 32us}}
clients:
  - {name: crowd, count: 2, key_prefix: crowd, keys: 30}
operations:
  - {at: 1475338423ns, client: crowd2, node: n3, get: crowd15}
  - {at: 1485400013ns, client: crowd1, node: n1, get: crowd24}
faults:
  - at: 200ms
    kind: disk
    nodes: marked
    for: 352500004ns
    disk: {read_error: 1/1}
    when: {mark: gc_promise_made, delay: 75ms}
  - at: 245000001ns
    kind: settings
    nodes: marked
    for: 311300004ns
    how: power
    cluster: {store: {sync: always, memtable: 8KiB, compression: none}}
    when: {mark: write_below_floor, delay: 600us}
  - {at: 395000002ns, kind: upgrade, nodes: "n1 n2 n3 n4 n5 n6", for: 120000001ns}
  - at: 556250005ns
    kind: clock_freeze
    nodes: marked
    for: 100us
    when: {mark: gc_promise_synced, delay: 27500us}
  - at: 624150006ns
    kind: clock_freeze
    nodes: marked
    for: 236250004ns
    when: {mark: read_not_calm, delay: 11ms}
  - at: 774150007ns
    kind: log_garbled
    nodes: n1
    for: 742500013ns
    when: {mark: hint_sent_in_joint_phase}
  - at: 1010400011ns
    kind: upgrade
    nodes: "n1 n2 n3 n4 n5 n6"
    for: 903750015ns
    when: {mark: write_awaits_floor, delay: 135ms}
  - at: 1092900012ns
    kind: disk
    nodes: marked
    for: 108750003ns
    disk: {sync_latency: {low: 20s}}
    when: {mark: map_skipped, delay: 280ms}
  - {at: 1115400013ns, kind: replace, from: n2, to: n5}
  - at: 1137900014ns
    kind: settings
    nodes: marked
    for: 952500014ns
    how: power
    cluster: {store: {sync: always, memtable: 8KiB, compression: none}}
    when: {mark: session_begun}
  - at: 1231650016ns
    kind: disk
    nodes: marked
    for: 63750001ns
    disk: {bandwidth: 16KiB}
    when: {mark: handoff_interrupted, delay: 1900us}
  - at: 1244950013ns
    kind: clock_freeze
    nodes: marked
    for: 450us
    when: {mark: hedged_copy_overtaken}
  - {at: 1445400018ns, kind: upgrade, nodes: "n1 n2", for: 307500005ns}
  - {at: 1569150021ns, kind: log_garbled, nodes: n1, for: 183750002ns}
  - {at: 1857900025ns, kind: upgrade, nodes: "n1 n2 n3 n4 n5 n6", for: 603750007ns}
  - at: 2240400029ns
    kind: log_garbled
    nodes: n1
    for: 262500004ns
    when: {mark: log_damaged, delay: 850us}
  - {at: 2394150031ns, kind: raise_version}
  - at: 2556150034ns
    kind: disk
    nodes: marked
    for: 93750001ns
    disk: {capacity: 48KiB, reports_free_space: true}
    when: {mark: read_disputed, delay: 12ms}
  - {at: 2657400036ns, kind: clock_freeze, nodes: n6, for: 131325003ns}
  - at: 2728725037ns
    kind: log_garbled
    nodes: n1
    for: 664500010ns
    when: {mark: tree_fetched_whole}
  - at: 2766225038ns
    kind: settings
    nodes: marked
    for: 304500006ns
    how: power
    cluster: {anti_entropy_interval: 1200ms, read_repair: false}
    when: {mark: write_quorum_each}
  - at: 2792475040ns
    kind: log_garbled
    nodes: n1
    for: 255750003ns
    when: {mark: member_declared_dead, delay: 20500us}
  - at: 2942475041ns
    kind: clock_freeze
    nodes: marked
    for: 919500010ns
    when: {mark: tombstone_collected_beside_value, delay: 37500us}
  - at: 2957475042ns
    kind: clock_freeze
    nodes: marked
    for: 285750004ns
    when: {mark: read_answered_in_move, delay: 6500us}
  - at: 3014475042ns
    kind: settings
    nodes: marked
    for: 116250003ns
    how: power
    cluster: {anti_entropy_interval: 1050ms, read_repair: false}
    when: {mark: plan_waits_for_joiner}
  - at: 3411975048ns
    kind: clock_freeze
    nodes: marked
    for: 150000001ns
    when: {mark: session_failed}
  - at: 3711975050ns
    kind: disk
    nodes: marked
    for: 172500002ns
    disk: {write_error: 1/4}
    when: {mark: write_acknowledged_in_move}
  - at: 4334475054ns
    kind: settings
    nodes: n4
    for: 1046250010ns
    how: kill
    cluster: {request_timeout: 3500ms}
  - {at: 6378225071ns, kind: crash, nodes: "n2 n3 n4 n5 n6", for: 150000001ns}
  - {at: 6678225073ns, kind: audit}
expect:
  sample_every: 140ms
  activity: off
  check_each_step: true
  marks: [log_tail_rewritten, change_confirmed, paxos_map_chosen]
