# A delete with w = 1 has reached only n2, whose disk then rots in that block. The tombstone is gone
# and the value is back, so the GC watermark may pass that delete although n1 never hears of it.
name: rot_takes_the_only_tombstone
duration: 13839600us
converge_within: 200400ms
seed_offset: 564097
cluster:
  nodes: 4
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace:
    n: {east: 2, west: 2}
    r: each
    w: local
    dw: 1
    pr: 0
    pw: 0
    sloppy: false
    strict: true
  keyspaces:
    - name: second
      prefix: "ni:1"
      n: 2
      r: 2
      w: 1
      dw: 1
      pr: 0
      pw: 0
      sloppy: false
      strict: true
      siblings: winner
  partitions: 1
  vnodes: 4
  request_timeout: 130ms
  gossip_interval: 61ms
  suspect_after: 410ms
  dead_after: 660ms
  handoff_interval: 340ms
  anti_entropy_interval: 190ms
  read_repair: false
  scan: cluster
  restart_after_halt: 1s
  store: {sync: interval, sync_interval: 960ms, log_segment: 16KiB, memtable: 2KiB}
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 21ms}}}
  connection_timeout: 39s
  link: {latency: {low: 300us}}
disk:
  unsynced: lost
  write_latency: {low: 108us}
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 6, key_prefix: "ni:", keys: 200, context: fresh, request: {r: 1}}
  - {name: b, count: 6, key_prefix: "ni:", keys: 200, context: fresh}
operations:
  - {at: 400ms, client: a5, node: n3, set: "ni:65", size: 100}
  - {at: 400ms, client: b1, node: n3, set: "ni:16", size: 16}
  - {at: 418ms, client: a1, node: n2, put: "ni:81", size: 100}
  - {at: 418ms, client: a4, node: n4, set: "ni:116", size: 100}
  - {at: 418ms, client: b4, node: n3, set: "ni:115", size: 100}
  - {at: 418ms, client: a5, node: n4, set: "ni:83", size: 100}
  - {at: 518ms, client: b6, node: n4, set: "ni:37", size: 100}
  - {at: 523300us, client: b5, node: n4, set: "ni:132", size: 100}
  - {at: 528600us, client: a6, node: n1, set: "ni:194", size: 100}
  - {at: 533900us, client: b3, node: n2, set: "ni:59", size: 100}
  - {at: 539200us, client: b1, node: n4, set: "ni:137", size: 100}
  - {at: 1059700us, client: b6, node: n4, set: "ni:69", size: 100}
  - {at: 1065400us, client: b4, node: n1, set: "ni:138", size: 100}
  - {at: 1071100us, client: b2, node: n4, set: "ni:149", size: 100}
  - {at: 1076800us, client: a4, node: n1, set: "ni:12", size: 100}
  - {at: 1082500us, client: a5, node: n2, set: "ni:127", size: 100}
  - {at: 1099600us, client: b3, node: n2, set: "ni:166", size: 100}
  - {at: 1111ms, client: b3, node: n2, set: "ni:100", size: 9216}
  - {at: 1116700us, client: b1, node: n3, set: "ni:154", size: 100}
  - {at: 1120900us, client: b5, node: n4, delete: "ni:81"}
  - {at: 1120900us, client: b3, node: n3, remove: "ni:116"}
  - {at: 1123441126ns, client: b3, node: n4, remove: "ni:115"}
  - {at: 1125900us, client: a3, node: n1, put: "ni:115"}
  - {at: 1126575053ns, client: b3, node: n3, remove: "ni:22"}
  - {at: 1128300us, client: a6, node: n1, set: "ni:106", size: 100}
  - {at: 1214280777ns, client: b1, node: n4, set: "ni:130", size: 100}
  - {at: 1217205279ns, client: b1, node: n1, put: "ni:115"}
  - {at: 1251649536ns, client: b5, node: n3, remove: "ni:83"}
  - {at: 1253160045ns, client: b5, node: n1, set: "ni:137", size: 100}
  - {at: 1257022568ns, client: b3, node: n3, get: "ni:22"}
  - {at: 1257650918ns, client: b3, node: n1, set: "ni:104", size: 100}
  - {at: 1336801us, client: a4, node: n1, set: "ni:194", size: 100}
  - {at: 1348201us, client: a5, node: n3, set: "ni:141", size: 100}
  - {at: 1348401us, client: b2, node: n3, set: "ni:42", size: 100}
  - {at: 1349917290ns, client: b2, node: n3, set: "ni:22", size: 100}
  - {at: 1350472983ns, client: b2, node: n2, set: "ni:186", size: 100}
  - {at: 1353590506ns, client: b2, node: n4, merge: "ni:115"}
  - {at: 1354173232ns, client: b2, node: n3, set: "ni:105", size: 100}
  - {at: 1376901us, client: a2, node: n2, set: "ni:75", size: 100}
  - {at: 1388301us, client: a6, node: n2, get: "ni:137"}
  - {at: 1477206279ns, client: b1, node: n3, delete: "ni:115"}
  - {at: 1596802us, client: a4, node: n1, set: "ni:22", size: 100}
  - {at: 1856803us, client: a4, node: n2, remove: "ni:137"}
  - {at: 3055600us, client: b3, node: n2, set: "ni:115", size: 100}
  - {at: 3055790us, client: a4, node: n1, set: "ni:115", size: 1024}
  - {at: 3056210us, client: a2, node: n3, remove: "ni:115"}
  - {at: 8199100us, client: a1, node: n2, read: "ni:81"}
  - {at: 8335300us, client: b2, node: n1, get: "ni:116"}
  - {at: 8337400us, client: a6, node: n3, remove: "ni:115"}
  - {at: 8337680us, client: b6, node: n2, set: "ni:115", size: 100}
  - {at: 8338880us, client: b4, node: n4, remove: "ni:115"}
faults:
  - {at: 766300us, kind: pause, nodes: n1, for: 7187800us}
  - at: 7993100us
    kind: keyspaces
    cluster:
      keyspace:
        n: 3
        r: 1
        w: 3
        dw: 3
        pr: 0
        pw: 0
        sloppy: false
        strict: false
        siblings: winner
  - {at: 8334100us, kind: bit_rot, nodes: n2, files: table, bits: 4}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 30}
  - {figure: reads, at_least: 2}
  - {figure: flushes, at_least: 1}
