# n2 is paused before it serves. It must refuse a SET that waited in its socket meanwhile: the
# client gave it up long before, and it would undo a later DEL.
# proof: engine/node/coordinator/admission/standstill.c
# - node->phase == NODE_RECOVERING ||
name: paused_during_recovery
seed_offset: 580461
duration: 22571262443ns
cluster:
  nodes: 4
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 8
  vnodes: 16
  request_timeout: 150ms
  gossip_interval: 91ms
  suspect_after: 390ms
  dead_after: 310ms
  handoff_interval: 1700ms
  anti_entropy_interval: 3600ms
  read_repair: false
  restart_after_halt: 1100ms
  store:
    sync: always
    sync_interval: 150ms
    log_segment: 16KiB
    block: 1KiB
    memtable: 2KiB
    table: 1KiB
    cache: 1KiB
  node_settings:
    - {nodes: n4, rack: r2}
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
clients:
  - name: a
    count: 6
    key_prefix: "lg:"
    keys: 200
    context: last
    timeout: 1300ms
    half_close: true
  - {name: b, count: 6, key_prefix: "lg:", keys: 200, context: fresh, timeout: 5400ms}
network: {connection_timeout: 1500ms, link: {latency: {low: 5900us}}}
disk: {read_latency: {low: 50us, high: 50ms}}
operations:
  - {at: 0, client: a3, node: n1, put: "lg:17"}
  - {at: 0, client: b4, node: n4, put: "lg:64"}
  - {at: 17396us, client: a4, node: n2, set: "lg:50"}
  - {at: 40ms, client: b3, node: n1, set: "lg:70"}
  - {at: 41700us, client: a6, node: n1, set: "lg:70"}
  - {at: 41820us, client: a6, node: n1, get: "lg:70"}
  - {at: 242ms, client: a1, node: n4, set: "lg:50"}
  - {at: 265106us, client: a5, node: n1, read: "lg:149"}
  - {at: 265206us, client: a3, node: n1, put: "lg:149"}
  - {at: 265336us, client: a6, node: n1, read: "lg:149"}
  - {at: 266096us, client: a6, node: n3, put: "lg:149"}
  - {at: 300ms, client: b3, node: n3, set: "lg:30", size: 2KiB}
  - {at: 301600us, client: a1, node: n1, set: "lg:147", size: 4KiB}
  - {at: 303200us, client: b6, node: n1, set: "lg:93", size: 4KiB}
  - {at: 304800us, client: b5, node: n2, set: "lg:60", size: 4KiB}
  - {at: 306400us, client: b4, node: n2, set: "lg:9", size: 2KiB}
  - {at: 308ms, client: b3, node: n4, set: "lg:6", size: 2KiB}
  - {at: 308500us, client: a5, node: n1, get: "lg:50"}
  - {at: 309600us, client: a1, node: n4, set: "lg:50", size: 4KiB}
  - {at: 311200us, client: b2, node: n1, set: "lg:111", size: 2KiB}
  - {at: 312800us, client: a2, node: n4, set: "lg:111", size: 1KiB}
  - {at: 314740us, client: b6, node: n2, set: "lg:70"}
  - {at: 314740us, client: b3, node: n1, set: "lg:62"}
  - {at: 317650us, client: b1, node: n2, set: "lg:72"}
  - {at: 317800us, client: a5, node: n2, set: "lg:171"}
  - {at: 362450us, client: b1, node: n1, set: "lg:70"}
  - {at: 363330us, client: a2, node: n1, set: "lg:70"}
  - {at: 374106us, client: a2, node: n3, set: "lg:62"}
  - {at: 377606us, client: b2, node: n2, get: "lg:62"}
  - {at: 377886us, client: b5, node: n3, get: "lg:62"}
  - {at: 423610us, client: b1, node: n3, set: "lg:50"}
  - {at: 425110us, client: a4, node: n1, read: "lg:50"}
  - {at: 425280us, client: a4, node: n2, read: "lg:50"}
  - {at: 426910us, client: b6, node: n2, set: "lg:90"}
  - {at: 428110us, client: a2, node: n2, set: "lg:90"}
  - {at: 443110us, client: a1, node: n1, get: "lg:90"}
  - {at: 447110us, client: a5, node: n1, remove: "lg:60"}
  - {at: 494850us, client: a2, node: n3, get: "lg:50"}
  - {at: 497750us, client: b6, node: n2, set: "lg:50"}
  - {at: 556110us, client: b3, node: n3, get: "lg:180"}
  - {at: 556706us, client: b2, node: n2, set: "lg:111"}
  - {at: 556790us, client: b6, node: n3, get: "lg:111"}
  - {at: 556910us, client: b5, node: n4, get: "lg:111"}
  - {at: 556920us, client: b3, node: n2, get: "lg:111"}
  - {at: 557396us, client: b6, node: n2, get: "lg:111"}
  - {at: 557560us, client: b6, node: n2, get: "lg:111"}
  - {at: 560820us, client: a6, node: n3, get: "lg:111"}
  - {at: 561100us, client: b1, node: n3, remove: "lg:111"}
  - {at: 565106us, client: a4, node: n4, set: "lg:50", size: 4KiB}
  - {at: 565986us, client: a5, node: n4, set: "lg:50"}
  - {at: 567450us, client: b1, node: n2, read: "lg:88"}
  - {at: 567541us, client: b4, node: n1, delete: "lg:88"}
  - {at: 577450us, client: b5, node: n2, put: "lg:164"}
  - {at: 581100us, client: a4, node: n1, set: "lg:111"}
  - {at: 584750us, client: b2, node: n3, put: "lg:39"}
  - {at: 585512443ns, client: b1, node: n1, get: "lg:62"}
  - {at: 588400us, client: a2, node: n2, remove: "lg:93"}
  - {at: 592050us, client: a1, node: n3, put: "lg:144"}
  - {at: 595700us, client: b2, node: n1, set: "lg:79"}
  - {at: 599350us, client: b5, node: n2, put: "lg:134"}
  - {at: 603ms, client: b5, node: n1, read: "lg:134"}
  - {at: 606650us, client: b6, node: n3, put: "lg:29"}
  - {at: 610300us, client: b4, node: n2, read: "lg:164"}
  - {at: 613950us, client: a1, node: n3, put: "lg:149"}
  - {at: 617600us, client: b4, node: n2, remove: "lg:93"}
  - {at: 621250us, client: b6, node: n4, put: "lg:120"}
  - {at: 624900us, client: b4, node: n3, get: "lg:55"}
  - {at: 626110us, client: a3, node: n4, set: "lg:60"}
  - {at: 628550us, client: a4, node: n1, put: "lg:72"}
  - {at: 632200us, client: a4, node: n2, remove: "lg:50"}
  - {at: 635850us, client: a3, node: n2, put: "lg:13"}
  - {at: 639500us, client: a5, node: n2, set: "lg:72"}
  - {at: 643150us, client: a6, node: n3, put: "lg:96"}
  - {at: 646800us, client: b4, node: n3, delete: "lg:29"}
  - {at: 677861us, client: b5, node: n3, set: "lg:72"}
  - {at: 679161us, client: b1, node: n2, set: "lg:72"}
  - {at: 731161us, client: b1, node: n1, set: "lg:72"}
  - {at: 750450us, client: a4, node: n3, get: "lg:70"}
  - {at: 750450us, client: a1, node: n2, get: "lg:62"}
  - {at: 755861us, client: a6, node: n1, set: "lg:111"}
  - {at: 756651us, client: b3, node: n2, get: "lg:111"}
  - {at: 758151us, client: a1, node: n2, remove: "lg:111"}
  - {at: 1630ms, client: a1, node: n2, set: "lg:9"}
  - {at: 1632400us, client: a4, node: n1, get: "lg:9"}
  - {at: 1633500us, client: b4, node: n4, get: "lg:9"}
  - {at: 1634700us, client: b6, node: n3, remove: "lg:9"}
  - {at: 2132290199ns, client: a3, node: n3, read: "lg:149"}
  - {at: 2810450042ns, client: a2, node: n4, set: "lg:111"}
  - {at: 2810650042ns, client: b6, node: n4, get: "lg:111"}
  - {at: 2811750042ns, client: a4, node: n2, get: "lg:111"}
faults:
  - {at: 160ms, kind: disk, nodes: n2, for: 157450us, disk: {write_latency: {low: 270ms}}}
  - {at: 267396us, kind: crash, nodes: "n1 n3", for: 2600us, how: power}
  - {at: 314850us, kind: crash, nodes: n2, for: 249200us, how: power}
  - {at: 446110us, kind: disk, nodes: all, for: 360ms, disk: {refusal: 1/4}}
  - {at: 564106us, kind: bit_rot, nodes: "n4 n1", files: table, bits: 20}
  - {at: 570512443ns, kind: pause, nodes: n2, for: 22000750us}
  - {at: 635861us, kind: checkpoint, nodes: n1}
converge_within: 396s
expect: {activity: off, marks: [pause_noticed]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
