# Disks drop some writes until 1.67 s, which leaves holes in the logs of n3 and n4. A restart at
# 6.7 s meets the holes and loses what follows them, also a write from after the fault. Such a loss
# dates from the next start, as with bit rot.
name: hole_in_the_log_is_met_later
duration: 7075259us
converge_within: 197400ms
seed_offset: 980608
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 2, sloppy: false, strict: false}
  partitions: 2
  vnodes: 1
  placement: balanced
  request_timeout: 170ms
  gossip_interval: 74ms
  suspect_after: 300ms
  dead_after: 650ms
  reconnect_after: 510ms
  handoff_interval: 290ms
  anti_entropy_interval: 280ms
  read_repair: true
  ask_all: true
  restart_after_halt: 1400ms
  store: {sync: always, sync_interval: 300ms, log_segment: 64KiB, table: 8KiB}
  limits: {hints: 256, repair_rate: 1MiB}
network: {connection_timeout: 530ms, link: {latency: {low: 19ms}}}
disk:
  sync_latency: {low: 1400us}
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: a, count: 6, timeout: 53ms, key_prefix: "rd:", keys: 200, context: last}
  - {name: b, count: 6, key_prefix: "rd:", keys: 200, context: none}
operations:
  - {at: 440ms, client: a3, node: n4, put: "rd:181", size: 100}
  - {at: 440ms, client: a4, node: n4, put: "rd:157", size: 100}
  - {at: 462ms, client: a2, node: n2, set: "rd:95", size: 100}
  - {at: 462ms, client: a5, node: n3, put: "rd:52", size: 100}
  - {at: 462ms, client: b5, node: n1, put: "rd:139", size: 100}
  - {at: 468700us, client: b3, node: n3, remove: "rd:95"}
  - {at: 468700us, client: b6, node: n4, delete: "rd:52"}
  - {at: 560ms, client: a2, node: n1, set: "rd:95", size: 100}
  - {at: 567700us, client: b1, node: n4, put: "rd:139", size: 100}
  - {at: 567783us, client: a6, node: n4, delete: "rd:139"}
  - {at: 577459380ns, client: b5, node: n4, put: "rd:157", size: 100}
  - {at: 584189333ns, client: b3, node: n3, delete: "rd:139"}
  - {at: 588200us, client: a5, node: n2, set: "rd:95", size: 100}
  - {at: 641201us, client: a5, node: n4, put: "rd:52", size: 100}
  - {at: 661665892ns, client: b3, node: n2, put: "rd:139", size: 100}
  - {at: 683160780ns, client: b1, node: n2, put: "rd:139", size: 100}
  - {at: 1280590us, client: a4, node: n4, remove: "rd:95"}
  - {at: 1280590us, client: b5, node: n2, delete: "rd:157"}
  - {at: 1422ms, client: a6, node: n1, read: "rd:52"}
  - {at: 1424030us, client: b2, node: n2, read: "rd:52"}
  - {at: 1475001us, client: a6, node: n1, merge: "rd:52"}
  - {at: 1570590us, client: b6, node: n1, put: "rd:52", size: 100}
  - {at: 1571540us, client: b3, node: n3, put: "rd:52", size: 9216}
  - {at: 1631400us, client: b2, node: n2, read: "rd:139"}
  - {at: 1638800us, client: b5, node: n2, put: "rd:139", size: 100}
  - {at: 1639550us, client: a3, node: n4, set: "rd:139", size: 100}
  - {at: 1689400us, client: a1, node: n3, get: "rd:95"}
  - {at: 1689800us, client: b4, node: n2, read: "rd:52"}
  - {at: 1689800us, client: a2, node: n2, get: "rd:95"}
  - {at: 1742401us, client: a1, node: n1, read: "rd:139"}
  - {at: 1742801us, client: a2, node: n4, read: "rd:139"}
  - {at: 1754302637ns, client: b5, node: n2, get: "rd:139"}
  - {at: 1787ms, client: b2, node: n1, get: "rd:95"}
  - {at: 1789700us, client: b3, node: n4, set: "rd:95", size: 4096}
  - {at: 1830323637ns, client: b5, node: n4, read: "rd:52"}
  - {at: 6675759us, client: a1, node: n2, read: "rd:157"}
  - {at: 6675759us, client: b5, node: n3, get: "rd:95"}
  - {at: 6682959us, client: b1, node: n1, read: "rd:157"}
  - {at: 6682959us, client: b3, node: n3, get: "rd:95"}
faults:
  - {at: 478200us, kind: disk, nodes: "n1 n2 n3 n4", for: 1197300us, disk: {lost_write: 1/20}}
  - {at: 768ms, kind: disk_snapshot, nodes: n1, for: 130ms}
  - {at: 890ms, kind: disk_snapshot, nodes: "n1 n3", for: 20us}
  - {at: 3205220us, kind: leave, nodes: n2}
  - {at: 6625259us, kind: disk_rollback, nodes: n1, for: 430ms}
  - {at: 6675259us, kind: move, nodes: "n3 n4", for: 860us}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
