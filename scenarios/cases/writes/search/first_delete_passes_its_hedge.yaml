# n2 takes a DEL back from the slow owner, and waits for room in its store. Meanwhile the owner's
# tombstone arrives, so n2 finds no value. The reply must not be 0.
# proof: engine/node/coordinator/coordinator_hand.c
# - put->handed_number = request->number;
# + put->untold_counts = 0;
name: first_delete_passes_its_hedge
seed_offset: 952599
duration: 2719509839ns
converge_within: 199200ms
spelling: sorted_sets
cluster:
  forms_first: false
  nodes: 5
  node_settings:
    - {nodes: all, rack: r1}
    - {nodes: n2, rack: r2}
    - {nodes: "n1 n3"}
    - {nodes: all, old_program: true}
  keyspace: {n: 2, r: 1, w: 2, pr: 0, pw: 0, sloppy: false, strict: true, atomicity: best_effort}
  keyspaces:
    - name: second
      prefix: "ab:1"
      n: 3
      r: 2
      w: 2
      pr: 0
      pw: 0
      sloppy: false
      strict: true
      atomicity: best_effort
      siblings: error
  partitions: 1
  vnodes: 4
  request_timeout: 400ms
  gossip_interval: 152ms
  suspect_after: 460ms
  dead_after: 400ms
  reconnect_after: 140ms
  hedge_after: 60ms
  handoff_interval: 320ms
  anti_entropy_interval: 220ms
  read_repair: false
  restart_after_halt: 194ms
  patient_operator: true
  store:
    sync: never
    sync_interval: 340ms
    log_segment: 16KiB
    memtable: 2KiB
    table: 1KiB
    block: 128
    cache: 0
    compression: none
  limits: {scrub_rate: 8388608}
  fixed_limits: {compaction_piece: 1KiB, manifest: 1KiB}
network: {connection_timeout: 1040ms, link: {latency: {low: 3550us}}}
disk:
  sync_latency: {low: 2ms, high: 74ms}
  unsynced: lost
  write_latency: {low: 200us, high: 15ms}
clients:
  - {name: a, count: 1, key_prefix: "ab:"}
  - {name: b, count: 3, in_flight: 819, key_prefix: "ab:"}
  - {name: eraser, count: 2, key_prefix: eraser}
operations:
  - {at: 1515900us, client: b1, node: n3, cas: "ab:5", size: 400}
  - {at: 1600ms, client: b2, node: n5, cas: "ab:24", size: 400}
  - {at: 2087800us, client: b2, cas: "ab:10", size: 400}
  - {at: 2125900us, client: a1, node: n5, keepttl: "ab:24", size: 400}
  - {at: 2160ms, client: eraser2, node: n4, set: eraser28, size: 400}
  - {at: 2180ms, client: eraser1, node: n2, set: eraser26, size: 400}
  - {at: 2260ms, client: b2, cas: "ab:24", size: 400}
  - {at: 2262900us, client: b2, keepttl: "ab:44", size: 400}
  - {at: 2372500us, client: b1, node: n3, keepttl: "ab:2", size: 400}
  - {at: 2542ms, client: b3, cas: "ab:2", size: 400}
  - {at: 2544ms, client: b1, node: n5, cas: "ab:24", size: 400}
  - {at: 2570ms, client: b3, node: n2, cas: "ab:21", size: 400}
  - {at: 2600ms, client: a1, node: n4, cas: "ab:21", size: 400}
  - {at: 2680ms, client: eraser2, node: n2, remove: eraser28}
faults:
  - {at: 100ms, kind: restore, nodes: n5, for: 100ms}
  - {at: 100ms, kind: upgrade, nodes: "n1 n2 n3 n4 n5", for: 106ms}
  - {at: 200ms, kind: leave, nodes: n5}
expect:
  sample_every: 72ms
  progress_suffices: true
  activity: off
  marks: [siblings_merged, delete_taken_back]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
