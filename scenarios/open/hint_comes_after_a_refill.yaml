# A write is on n3, and a hint for n2. n3 loses it, and refills from n2 just before the hint gets
# there. The cluster is then healthy with one copy, and reports nothing when n2 loses its disk.
# fails by: margins
name: hint_comes_after_a_refill
duration: 25953ms
converge_within: 120s
cluster:
  keyspace: {dw: 0, n: 3, r: 2, w: 2, sloppy: false}
  keyspaces:
    - {name: locks, prefix: "lock:", linearizable: true}
    - {name: other, prefix: "other:", n: 2, r: 1, w: 2}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 2122ms
  restart_after_halt: 200ms
  nodes: 3
  node_settings: []
clients:
  - {name: locker, count: 1, in_flight: 4096, timeout: 700ms, key_prefix: "lock:", keys: 6}
  - {name: holder, count: 1, in_flight: 4096, timeout: 700ms, key_prefix: "lease:", keys: 6}
  - {name: writer, count: 1, in_flight: 4096, timeout: 700ms, keys: 12}
  - {name: other, count: 1, in_flight: 4096, timeout: 700ms, key_prefix: "other:", keys: 64}
operations:
  - {at: 8471991055ns, client: other1, node: n1, get: "other:61"}
  - {at: 12273787994ns, client: other1, node: n3, get: "other:61"}
  - {at: 17610843789ns, client: other1, node: n1, set: "other:61", size: 100}
  - {at: 19686850243ns, client: other1, node: n3, set: "other:61", size: 100}
faults:
  - {at: 1000000001ns, kind: live_snapshot, nodes: "n1 n2"}
  - {at: 1000000002ns, kind: disk_wipe, nodes: n2, for: 155338328ns}
  - {at: 1206896287ns, kind: await_health, for: 4001ms}
  - {at: 1206896288ns, kind: disk_wipe, nodes: n1, for: 168953971ns}
  - {at: 1465451990ns, kind: await_health, for: 4001ms}
  - {at: 2622985131ns, kind: disk_mixup, nodes: "n1 n2", period: 179631015ns, for: 1005404472ns}
  - {at: 3908406293ns, kind: await_health, for: 4001ms}
  - {at: 3908406294ns, kind: checkpoint, nodes: n1}
  - {at: 4587810650ns, kind: crash, nodes: n2, for: 600000003ns, how: kill}
  - {at: 4987810653ns, kind: restore, nodes: n1, for: 117816462ns}
  - {at: 5109087558ns, kind: disk_wipe, nodes: n3, for: 55707250ns}
  - {at: 5300662289ns, kind: await_health, for: 4001ms}
  - {at: 5300662290ns, kind: live_snapshot, nodes: "n1 n3"}
  - {at: 5300662291ns, kind: disk_wipe, nodes: n3, for: 139667144ns}
  - {at: 5460099257ns, kind: await_health, for: 4001ms}
  - {at: 5460099258ns, kind: disk_wipe, nodes: n1, for: 94329073ns}
  - {at: 5576083128ns, kind: await_health, for: 4001ms}
  - {at: 5932597893ns, kind: disk_mixup, nodes: "n1 n3", period: 12524736ns, for: 815345003ns}
  - {at: 6897712629ns, kind: await_health, for: 4001ms}
  - {at: 6897712630ns, kind: disk_wipe, nodes: n1, for: 26345098ns}
  - {at: 7075872251ns, kind: crash, nodes: n2, for: 1600000008ns, how: kill}
  - {at: 7075872252ns, kind: crash, nodes: "n1 n3", for: 189464191ns, how: kill}
  - {at: 8873692768ns, kind: await_health, for: 4001ms}
  - {at: 8873692769ns, kind: checkpoint, nodes: n1}
  - {at: 9143483086ns, kind: restore, nodes: n1, for: 30648906ns}
  - {at: 9162489207ns, kind: disk_wipe, nodes: n3, for: 52690715ns}
  - {at: 9353975497ns, kind: await_health, for: 4001ms}
  - {at: 9353975498ns, kind: live_snapshot, nodes: "n1 n2"}
  - {at: 9353975499ns, kind: disk_wipe, nodes: n2, for: 162728287ns}
  - {at: 9643307809ns, kind: await_health, for: 4001ms}
  - {at: 9643307810ns, kind: disk_wipe, nodes: n1, for: 68225801ns}
  - {at: 9816048985ns, kind: await_health, for: 4001ms}
  - {at: 10091887507ns, kind: disk_mixup, nodes: "n1 n2", period: 47757547ns, for: 972811427ns}
  - {at: 11152773549ns, kind: disk_absent, nodes: "n1 n2 n3", period: 146055536ns, for: 592080044ns}
  - {at: 12219282233ns, kind: await_health, for: 4001ms}
  - {at: 12219282234ns, kind: reweigh, nodes: n2}
  - {at: 12364278474ns, kind: await_health, for: 4001ms}
  - {at: 12364278475ns, kind: disk_absent, nodes: n3, for: 414857299ns}
  - {at: 12379135773ns, kind: crash, nodes: n2, for: 400000002ns, how: kill}
  - {at: 12779135775ns, kind: crash, nodes: n1, for: 181543796ns, how: kill}
  - {at: 13109742547ns, kind: checkpoint, nodes: n3}
  - {at: 13156312141ns, kind: await_health, for: 4001ms}
  - {at: 13156312142ns, kind: disk_wipe, nodes: n2, for: 59915816ns}
  - {at: 13320944215ns, kind: await_health, for: 4001ms}
  - {at: 13320944216ns, kind: stop, nodes: n1, for: 34232505ns}
  - {at: 13497512666ns, kind: restore, nodes: n3, for: 181809401ns}
  - {at: 13801559347ns, kind: checkpoint, nodes: n1}
  - {at: 13950805883ns, kind: await_health, for: 4001ms}
expect:
  margins: checked
  activity: off
  marks: [paxos_proposal_withdrawn, drain_begun, hint_removed]
network: {link: {latency: {low: 300us}}}
disk: {unsynced: lost}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
