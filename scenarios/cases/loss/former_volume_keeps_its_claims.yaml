# A former volume that was mounted by mistake keeps its claims, so a report outlasts the return of
# the right ones.
# proof: engine/node/replica/loss/incomplete.c
# - if (is_new || (is_listed && !was_listed))
# + if (is_new || (is_listed && !was_listed && is_new))
# scenario: drawn/drawn_operators by margins
name: former_volume_keeps_its_claims
duration: 91096792176ns
converge_within: 120s
cluster:
  keyspace: {n: 3, r: 2, w: 2, sloppy: true}
  keyspaces:
    - {name: locks, prefix: "lock:", linearizable: true}
  partitions: 2
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 2113ms
  restart_after_halt: 200ms
  nodes: 3
  node_settings: []
  store: {compression: none, log_segment: 256KiB, memtable: 32, cache: 32, block: 32}
clients:
  - {name: writer, count: 1, in_flight: 4096, timeout: 700ms, keys: 12}
  - {name: other, count: 1, in_flight: 4096, timeout: 700ms, key_prefix: "other:", keys: 8}
operations:
  - {at: 3711973294ns, client: writer1, node: n2, get: k10}
  - {at: 9181833140ns, client: other1, node: n3, get: "other:2"}
  - {at: 11635316086ns, client: other1, node: n3, set: "other:6", size: 1600}
  - {at: 13788859515ns, client: writer1, node: n2, set: k10, size: 1600}
  - {at: 14117420519ns, client: writer1, node: n3, get: k10}
faults:
  - {at: 839083172ns, kind: disk_wipe, nodes: "n1 n3", for: 1135858652ns}
  - {at: 2945724577ns, kind: await_health, for: 19698988861ns}
  - {at: 3575443855ns, kind: await_health, for: 19698988855ns}
  - {at: 3575443867ns, kind: disk_snapshot, nodes: "n1 n3", for: 766855140ns}
  - {at: 9455105467ns, kind: stop, nodes: n2, for: 622463956ns}
  - {at: 11755105492ns, kind: disk_rollback, nodes: "n1 n3", for: 244080934ns}
  - {at: 12502187267ns, kind: await_health, for: 18981239686ns}
  - {at: 12502187279ns, kind: restore, nodes: n2, for: 4600us}
  - {at: 13850587460ns, kind: disk_wipe, nodes: "n1 n3", for: 402940008ns}
  - {at: 14687187282ns, kind: checkpoint, nodes: n2}
  - {at: 14717420507ns, kind: await_health, for: 18981239665ns}
  - {at: 14717420519ns, kind: disk_snapshot, nodes: "n2 n3", for: 926807891ns}
  - {at: 15644228422ns, kind: disk_wipe, nodes: n3, for: 299940344ns}
  - {at: 16839846054ns, kind: await_health, for: 18981239665ns}
  - {at: 16839846066ns, kind: disk_wipe, nodes: n2, for: 295070025ns}
  - {at: 21734916111ns, kind: disk_mixup, nodes: "n2 n3", period: 95542831ns, for: 4788282280ns}
  - {at: 27799609750ns, kind: await_health, for: 21051978092ns}
  - {at: 27799609762ns, kind: disk_wipe, nodes: "n1 n2", for: 543045347ns}
  - {at: 28834537290ns, kind: await_health, for: 21051978080ns}
  - {at: 28834537302ns, kind: live_snapshot, nodes: "n1 n3"}
  - {at: 34151521927ns, kind: disk_rollback, nodes: "n1 n3", for: 178852664ns}
  - {at: 35078631648ns, kind: checkpoint, nodes: n2}
  - {at: 39982920287ns, kind: crash, nodes: n1, for: 3450000051ns, how: kill}
  - {at: 45934907300ns, kind: await_health, for: 15020854054ns}
  - {at: 48715569119ns, kind: crash, nodes: n2, for: 3450000054ns, how: kill}
  - {at: 60039183996ns, kind: disk_wipe, nodes: n1, for: 299815891ns}
  - {at: 61938449690ns, kind: await_health, for: 15020854055ns}
  - {at: 61938449702ns, kind: checkpoint, nodes: n3}
  - {at: 65318588956ns, kind: crash, nodes: n2, for: 3450000050ns, how: kill}
  - {at: 67618588980ns, kind: restore, nodes: n3, for: 201208158ns}
  - {at: 67821543477ns, kind: disk_wipe, nodes: n1, for: 945812441ns}
  - {at: 69536267344ns, kind: await_health, for: 12360524820ns}
  - {at: 70460038039ns, kind: live_snapshot, nodes: "n2 n3"}
  - {at: 75863743927ns, kind: disk_rollback, nodes: "n2 n3", for: 1009183967ns}
  - {at: 77296792158ns, kind: await_health, for: 9200000012ns}
expect: {margins: checked, activity: off, marks: [session_stopped, read_out_of_sync, drain_begun]}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 2}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 18}
