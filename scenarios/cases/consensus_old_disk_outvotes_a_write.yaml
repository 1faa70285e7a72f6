# An old copy of a disk and a replica that has missed a write are a majority. Their round undoes
# the write.
name: consensus_old_disk_outvotes_a_write
duration: 38s
converge_within: 330s
seed_offset: 487109
cluster:
  clock_bound: 0
  nodes: 4
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n2, disk: {sync_latency: {low: 95ms}}}
  keyspace: {linearizable: true, n: 3}
  keyspaces:
    - {name: second, prefix: "px:1", linearizable: true, n: {east: 2, west: 2}}
  partitions: 4
  vnodes: 1
  request_timeout: 1s
  gossip_interval: 275ms
  suspect_after: 1450ms
  dead_after: 1500ms
  reconnect_after: 70ms
  handoff_interval: 900ms
  anti_entropy_interval: 2500ms
  read_repair: false
  restart_after_halt: 490ms
  store:
    sync: interval
    sync_interval: 2850ms
    log_segment: 16KiB
    cache: 128KiB
    compression: none
  hedge_after: 290ms
network: {connection_timeout: 5s, link: {latency: {low: 44500us}}}
disk: {sync_latency: {low: 2500us, high: 38ms}, write_latency: {low: 50us, high: 65ms}, sector: 64}
clients:
  - {name: a, count: 4, timeout: 325ms, key_prefix: "px:", keys: 12, context: fresh}
  - {name: b, count: 4, key_prefix: "px:", keys: 12, context: last}
  - {name: side, count: 2, key_prefix: side, keys: 100}
operations:
  - {at: 74135999ns, client: a3, node: n3, watch: "px:8"}
  - {at: 88340576ns, client: a2, node: n2, set: "px:0", size: 200, ttl: 320ms}
  - {at: 284658530ns, client: a1, node: n1, get: "px:2"}
  - {at: 320ms, client: side1, node: n1, set: side0, size: 200}
  - {at: 323048652ns, client: b2, node: n2, set: "px:5", size: 200}
  - {at: 531658256ns, client: a3, node: n4, watch: "px:4"}
  - {at: 536436064ns, client: a4, node: n4, cas: "px:6", size: 200, ttl: 320ms}
  - {at: 829660297ns, client: b1, node: n1, remove: "px:3"}
  - {at: 872245708ns, client: a1, node: n3, incr: "px:3", by: 7}
  - {at: 1293552894ns, client: b4, node: n4, get: "px:6"}
  - {at: 1356834302ns, client: a2, node: n1, incr: "px:7", by: 9}
  - {at: 1424832695ns, client: a4, node: n1, incr: "px:11", by: 10}
  - {at: 1689226501ns, client: a3, node: n4, get: "px:1"}
  - {at: 1937363701ns, client: b3, node: n3, remove: "px:11"}
  - {at: 2172638840ns, client: b1, node: n1, remove: "px:0"}
  - {at: 2381716576ns, client: a2, node: n2, watch: "px:9"}
  - {at: 2457821149ns, client: b4, node: n4, incr: "px:10", by: 15}
  - {at: 2705302389ns, client: side2, node: n2, set: side1, size: 200}
  - {at: 2749807389ns, client: side1, node: n3, set: side2, size: 200}
  - {at: 3232970132ns, client: b1, node: n4, cas: "px:4", size: 200}
  - {at: 3492286612ns, client: side1, node: n4, set: side3, size: 200}
  - {at: 3832171432ns, client: b1, node: n1, cas: "px:1", size: 200}
  - {at: 4043875819ns, client: side2, node: n1, set: side4, size: 200}
  - {at: 4261803263ns, client: side1, node: n4, set: side5, size: 200}
  - {at: 4639407784ns, client: a4, node: n3, get: "px:5"}
  - {at: 4811026921ns, client: side2, node: n2, set: side6, size: 200}
  - {at: 5047636617ns, client: side1, node: n2, set: side7, size: 200}
  - {at: 5113662179ns, client: b4, node: n4, get: "px:7"}
  - {at: 5961588664ns, client: side1, node: n3, set: side8, size: 200}
  - {at: 6134748828ns, client: side2, node: n2, set: side9, size: 200}
  - {at: 7009534352ns, client: b4, node: n4, cas: "px:2"}
  - {at: 7835852703ns, client: b4, node: n3, cas: "px:8"}
  - {at: 9055940685ns, client: b3, node: n1, get: "px:9"}
  - {at: 9097940685ns, client: side1, node: n2, set: side12, size: 200}
  - {at: 9218940309ns, client: side2, node: n2, set: side10, size: 200}
  - {at: 10392426595ns, client: a1, node: n3, watch: "px:10"}
  - {at: 10791464164ns, client: side2, node: n4, set: side11, size: 200}
  - {at: 13514287290ns, client: side2, node: n3, set: side13, size: 200}
  - {at: 14475803388ns, client: side2, node: n4, set: side14, size: 200}
  - {at: 15595149387ns, client: side1, node: n4, set: side15, size: 200}
  - {at: 16933515us, client: side2, node: n4, set: side16, size: 200}
  - {at: 17004154387ns, client: side1, node: n4, set: side17, size: 200}
  - {at: 17488510us, client: side1, node: n2, set: side18, size: 200}
  - {at: 17488510us, client: side2, node: n4, set: side19, size: 200}
  - {at: 18210945350ns, client: side1, node: n3, set: side20, size: 200}
  - {at: 18881255168ns, client: side2, node: n1, set: side21, size: 200}
  - {at: 19615960350ns, client: side1, node: n2, set: side22, size: 200}
  - {at: 20168866648ns, client: side2, node: n1, set: side23, size: 200}
  - {at: 20418396717ns, client: side1, node: n4, set: side24, size: 200}
  - {at: 20990246748ns, client: side2, node: n1, set: side25, size: 200}
  - {at: 21791032973ns, client: side2, node: n1, set: side26, size: 200}
  - {at: 22939ms, client: side1, node: n1, set: side27, size: 200}
  - {at: 24739917316ns, client: side1, node: n4, set: side28, size: 200}
  - {at: 24842573234ns, client: side2, node: n3, set: side29, size: 200}
  - {at: 25237927316ns, client: side1, node: n3, set: side30, size: 200}
  - {at: 28812931736ns, client: side2, node: n1, set: side31, size: 200}
  - {at: 29089ms, client: side1, node: n2, set: side36, size: 200}
  - {at: 30324921550ns, client: side2, node: n1, set: side33, size: 200}
  - {at: 32118ms, client: side2, node: n1, set: side34, size: 200}
  - {at: 33163845548ns, client: side2, node: n4, set: side35}
  - {at: 34961488337ns, client: side1, node: n1, set: side36, size: 200}
  - {at: 35377742346ns, client: side2, node: n2, set: side37, size: 200}
  - {at: 35786742346ns, client: side2, node: n4, set: side38, size: 200}
faults:
  - {at: 730ms, kind: checkpoint, nodes: n1}
  - {at: 4880ms, kind: restore, nodes: n1, for: 95ms}
  - {at: 6230ms, kind: crash, nodes: n1, for: 700ms, how: power}
  - {at: 6755ms, kind: crash, nodes: n4, for: 1050ms, how: kill}
  - {at: 7015ms, kind: crash, nodes: "n3 n4", for: 225ms, how: power}
  - {at: 7095ms, kind: crash, nodes: "n1 n2 n3 n4", for: 95ms, how: kill}
  - {at: 8350ms, kind: partition, for: 190ms, groups: [n2, "n1 n3 n4"]}
  - {at: 8530ms, kind: partition, for: 550ms, groups: ["n1 n2", "n3 n4"], one_way: true}
  - {at: 8995ms, kind: partition, for: 325ms, groups: [n2, "n1 n3 n4"], one_way: true}
  - {at: 9455ms, kind: crash, nodes: n1, for: 1300ms, how: power}
  - {at: 10315ms, kind: crash, nodes: n1, for: 1450ms, how: kill}
  - {at: 11650ms, kind: crash, nodes: "n2 n3", for: 140ms, how: power}
  - {at: 11670ms, kind: partition, for: 1250ms, groups: [n1, n2]}
  - {at: 15380ms, kind: partition, for: 145ms, groups: [n1, n4]}
  - {at: 15730ms, kind: partition, for: 750ms, groups: ["n1 n2 n3", n4]}
  - {at: 16085ms, kind: crash, nodes: n3, for: 950ms, how: power}
  - {at: 16350ms, kind: restore, nodes: n1, for: 150ms}
  - {at: 17325ms, kind: crash, nodes: n4, for: 160ms, how: power}
  - {at: 20455ms, kind: partition, for: 1700ms, groups: ["n1 n3 n4", n2]}
  - {at: 21940ms, kind: disk_snapshot, nodes: n1, for: 16ms}
  - {at: 22180ms, kind: crash, nodes: "n2 n4", for: 350ms, how: power}
  - {at: 24510ms, kind: crash, nodes: n3, for: 70ms, how: power}
  - {at: 24585ms, kind: partition, for: 205ms, groups: [n4, n2]}
  - {at: 25835ms, kind: crash, nodes: n2, for: 370ms, how: kill}
  - {at: 26500ms, kind: crash, nodes: n2, for: 1450ms, how: power}
  - {at: 27380ms, kind: crash, nodes: "n2 n4", for: 1300ms, how: power}
  - {at: 27765ms, kind: crash, nodes: n4, for: 210ms, how: power}
  - {at: 29395ms, kind: partition, for: 330ms, groups: [n1, n4]}
  - {at: 29550ms, kind: crash, nodes: "n1 n2", for: 1750ms, how: power}
  - {at: 30260ms, kind: crash, nodes: n4, for: 225ms, how: power}
  - {at: 31410ms, kind: partition, for: 1400ms, groups: ["n1 n2", "n3 n4"], one_way: true}
  - {at: 31900ms, kind: partition, for: 295ms, groups: [n4, "n1 n2 n3"]}
  - {at: 32110ms, kind: crash, nodes: n3, for: 365ms, how: power}
  - {at: 32860ms, kind: crash, nodes: "n1 n2 n3 n4", for: 950ms, how: power}
  - {at: 33300ms, kind: crash, nodes: "n3 n4", for: 90ms, how: power}
  - {at: 33420ms, kind: partition, for: 1650ms, groups: [n1, "n2 n3 n4"]}
  - {at: 34695ms, kind: disk_rollback, nodes: n1, for: 420us}
  - {at: 36s, kind: audit}
expect: {activity: off, marks: [delete_meets_unknown_value, link_replaced, forward_timed_out]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
