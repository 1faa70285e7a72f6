# All disks are lost, and the operator marks a node. A read comes before the distant members can
# have answered that, and the checker demanded that it succeed.
# proof: harness/judge/oracles/empty_node.c
# - since = larger_of(since, uptime->nodes[node].marked_since);
# + since += 0;
name: read_just_after_the_founding_mark
duration: 72475571570ns
converge_within: 274800ms
seed_offset: 553546
cluster:
  forms_first: false
  nodes: 4
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace:
    n: {east: 2, west: 2}
    r: all
    w: each
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
  keyspaces:
    - name: second
      prefix: "el:1"
      n: {west: 2}
      r: local
      w: each
      pr: 0
      pw: 0
      sloppy: false
      strict: false
  partitions: 1
  vnodes: 4
  placement: balanced
  request_timeout: 400ms
  gossip_interval: 184ms
  suspect_after: 440ms
  dead_after: 400ms
  handoff_interval: 1580ms
  anti_entropy_interval: 280ms
  read_repair: true
  restart_after_halt: 700ms
  store: {sync: always, sync_interval: 1520ms, log_segment: 16KiB}
  limits: {row_cache: 100}
  reconnect_after: 126ms
  hedge_after: 44ms
  auto_commit_after: 820ms
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 4ms, high: 54ms}}}
  connection_timeout: 3800ms
  link: {latency: {low: 58us}}
disk: {unsynced: lost, sync_latency: {low: 12ms}}
clients:
  - {name: a, count: 4, in_flight: 1024, timeout: 22ms, key_prefix: "el:", keys: 200, context: last}
  - {name: b, count: 3, in_flight: 1024, key_prefix: "el:", keys: 200, context: none}
  - {name: eraser, count: 2, key_prefix: eraser, keys: 30}
  - {name: side, count: 2, key_prefix: side, keys: 100}
operations:
  - {at: 25402490735ns, client: eraser1, node: n1, remove: eraser5}
  - {at: 32717740350ns, client: b2, node: n2, get: "el:4"}
  - {at: 35053468417ns, client: a2, node: n2, get: "el:1"}
  - {at: 35054868417ns, client: eraser2, node: n2, set: eraser11, size: 100}
  - {at: 36756418127ns, client: a1, node: n2, flush: "el:3"}
  - {at: 39447000506ns, client: side1, node: n3, set: side6, size: 100}
faults:
  - {at: 862ms, kind: bad_sector, nodes: n2, files: log}
  - {at: 3679281264ns, kind: bad_sector, nodes: n2}
  - {at: 5870500021ns, kind: bad_sector, nodes: n1, files: table}
  - {at: 6183531278ns, kind: audit, operation: cas}
  - {at: 7592171910ns, kind: plan_leave, nodes: n1, for: 10985868765ns}
  - {at: 10357281292ns, kind: cut, from: n2, to: n1}
  - {at: 12421712543ns, kind: bad_sector, nodes: n2, files: table}
  - {at: 13621712543ns, kind: cut, from: n3, to: "n1 n3"}
  - {at: 43460977796ns, kind: plan_leave, nodes: n1, for: 4591125007ns}
  - {at: 50660696560ns, kind: plan_leave, nodes: n1, for: 1890000001ns}
  - {at: 61827446562ns, kind: disk_wipe, nodes: "n1 n2 n3 n4", for: 1252125007ns}
  - {at: 66175472569ns, kind: bad_sector, nodes: n2, when: {mark: replica_is_calm, delay: 380us}}
  - {at: 66175571569ns, kind: audit}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
