# n1 starts with a saved first map, and places partitions otherwise than its settings would. It must
# make that map anew from the placement that it uses, or it refuses every later map.
name: first_map_made_before_the_layout_is_read
duration: 12715661007ns
converge_within: 4m
seed_offset: 310035
cluster:
  nodes: 4
  keyspace: {n: 1, r: 1, w: 1, dw: 1, pr: 0, pw: 1, sloppy: true, strict: false}
  partitions: 1
  vnodes: 4
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 170ms
  suspect_after: 2300ms
  dead_after: 1400ms
  reconnect_after: 550ms
  handoff_interval: 330ms
  anti_entropy_interval: 1s
  read_repair: false
  restart_after_halt: 370ms
  store:
    sync: always
    sync_interval: 75ms
    log_segment: 16KiB
    block: 128
    cache: 512
    memtable: 512
    table: 1KiB
    compression: none
  node_settings:
    # At version 8 the files have the bytes that the rot was drawn for.
    - {nodes: all, old_program: true, old_version: 8}
network: {connection_timeout: 440ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  after_sync_error: forgets
  write_latency: {low: 1600us}
  sync_latency: {low: 64ms}
  read_latency: {low: 13200ns}
clients:
  - {name: a, count: 2, timeout: 3900ms, key_prefix: "gx:", keys: 200, context: last}
  - {name: b, count: 3, key_prefix: "gx:", keys: 200, context: last}
operations:
  - {at: 7214356614ns, client: b1, node: n4, put: "gx:65", size: 400}
faults:
  - {at: 721620948ns, kind: stop, nodes: n1, for: 3200ms}
  - {at: 722050948ns, kind: bit_rot, nodes: n1, files: manifest, bits: 4}
  - at: 6284121009ns
    kind: pause
    nodes: "n1 n2"
    for: 632843753ns
    when: {mark: gc_knowledge_lost}
  - {at: 6962956614ns, kind: backup, nodes: n2}
  - {at: 6964356614ns, kind: bit_rot, nodes: n2, files: log, bits: 4}
  - {at: 6966570367ns, kind: bad_sector, nodes: "n1 n2", files: table}
  - {at: 8278538472ns, kind: stop, nodes: "n1 n2 n3 n4", for: 12031253ns}
  - {at: 8866770367ns, kind: leave, nodes: n3}
  - {at: 8868470367ns, kind: disk_snapshot, nodes: n3, for: 437696893ns}
  - {at: 8883629751ns, kind: lose, nodes: "n3 n4"}
  - {at: 8884832879ns, kind: leave, nodes: n3}
expect: {activity: off, marks: [self_removed, paxos_accept_refused, manifest_incomplete]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 7}
  - {figure: disk_errors, at_least: 12}
