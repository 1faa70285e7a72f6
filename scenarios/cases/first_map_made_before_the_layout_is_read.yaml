# n1 starts with a saved first map, and places partitions otherwise than its settings would. It must
# make that map anew from the placement that it uses, or it refuses every later map.
name: first_map_made_before_the_layout_is_read
duration: 19948870413ns
converge_within: 4m
seed_offset: 310018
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
network: {connection_timeout: 440ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  after_sync_error: forgets
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 3, timeout: 3900ms, key_prefix: "gx:", keys: 200, context: last}
  - {name: b, count: 4, key_prefix: "gx:", keys: 200, context: last}
operations:
  - {at: 716709069ns, client: b3, node: n1, set: "gx:117", size: 100}
  - {at: 718087075ns, client: b2, node: n3, get: "gx:106"}
  - {at: 726863451ns, client: a2, node: n1, set: "gx:81", size: 100}
  - {at: 9092163977ns, client: a2, node: n2, read: "gx:70"}
  - {at: 10029702697ns, client: a3, node: n2, put: "gx:65", size: 100}
  - {at: 11283826601ns, client: b4, node: n1, delete: "gx:1"}
  - {at: 12189865596ns, client: a1, node: n3, delete: "gx:146"}
  - {at: 13198086768ns, client: b1, node: n4, put: "gx:65"}
faults:
  - {at: 705159066ns, kind: cut, from: n3, to: n1}
  - {at: 722050948ns, kind: bit_rot, nodes: n1, files: manifest, bits: 4}
  - {at: 737234392ns, kind: stop, nodes: n1, for: 5314986422ns}
  - at: 8399107431ns
    kind: pause
    nodes: "n1 n2"
    for: 632843753ns
    when: {mark: gc_knowledge_lost}
  - {at: 9077943036ns, kind: backup, nodes: n2}
  - {at: 9461860230ns, kind: bit_rot, nodes: n2, files: log, bits: 4}
  - {at: 9464073983ns, kind: bad_sector, nodes: "n1 n2", files: table}
  - at: 9475888674ns
    kind: slow
    nodes: n1
    for: 346740628ns
    step_cost: {low: 230us}
    when: {mark: own_records_damaged}
  - at: 10752167235ns
    kind: crash
    nodes: marked
    for: 55343753ns
    how: power
    when: {mark: damage_noticed, delay: 54us}
  - at: 11051982441ns
    kind: partition
    for: 570281260ns
    groups: ["n1 n3 n4", n2]
    when: {mark: watermark_advanced}
  - {at: 11594399320ns, kind: stop, nodes: "n1 n2 n3 n4", for: 12031253ns}
  - {at: 11622311829ns, kind: partition, for: 33776587ns, groups: ["n4 n2 n1", n3], one_way: true}
  - {at: 12165787458ns, kind: upgrade, nodes: n2, for: 45734397ns}
  - {at: 12182631215ns, kind: leave, nodes: n3}
  - {at: 12184331215ns, kind: disk_snapshot, nodes: n3, for: 437696893ns}
  - {at: 12199490599ns, kind: lose, nodes: "n3 n4"}
  - {at: 12200693727ns, kind: leave, nodes: n3}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
