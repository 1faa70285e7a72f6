# n1 is the only next replica of a partition, and is given up in the joint phase. A later write
# counts a hint for n1. That hint must outlive the former replica's copy, and reach the heir of n1.
name: next_replica_given_up_in_joint_phase
duration: 10694794us
converge_within: 282s
seed_offset: 462748
cluster:
  nodes: 4
  keyspace: {n: 1, r: 1, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: true}
  partitions: 8
  vnodes: 4
  request_timeout: 85ms
  gossip_interval: 180ms
  suspect_after: 370ms
  dead_after: 1700ms
  hedge_after: 2300us
  handoff_interval: 1700ms
  anti_entropy_interval: 610ms
  read_repair: true
  scan: cluster
  ask_all: true
  restart_after_halt: 600ms
  store: {sync: never, sync_interval: 31ms, log_segment: 16KiB, table: 8KiB}
network:
  connection_timeout: 770ms
  link: {messages: [{kinds: put_reply, latency: {kind: exponential, mean: 7400us}}]}
disk: {read_latency: {low: 3500us}}
clients:
  - {name: a, count: 6, key_prefix: "rc:", keys: 20, context: none}
  - {name: b, count: 6, key_prefix: "rc:", keys: 20, context: none}
operations:
  - {at: 3600us, client: b2, node: n3, put: "rc:14", size: 100}
  - {at: 5200us, client: a2, node: n2, put: "rc:14", size: 100}
  - {at: 19298978ns, client: a1, node: n3, get: "rc:10"}
  - {at: 232ms, client: b3, node: n1, set: "rc:15", size: 4096}
  - {at: 235456097ns, client: b1, node: n1, set: "rc:14", size: 100}
  - {at: 260500us, client: a2, node: n1, remove: "rc:14"}
  - {at: 317500us, client: b2, node: n3, scan: "rc:10"}
  - {at: 346ms, client: b5, node: n3, set: "rc:18", size: 4096}
  - {at: 460ms, client: b6, node: n3, set: "rc:11", size: 4096}
  - {at: 545500us, client: a4, node: n1, remove: "rc:14"}
  - {at: 574ms, client: b1, node: n3, set: "rc:3", size: 2048}
  - {at: 602500us, client: a2, node: n1, get: "rc:14"}
  - {at: 603430us, client: a5, node: n2, get: "rc:3"}
  - {at: 604230us, client: b3, node: n1, set: "rc:3", size: 100}
  - {at: 631ms, client: a4, node: n3, set: "rc:8", size: 2048}
  - {at: 659500us, client: a2, node: n3, set: "rc:18", size: 100}
  - {at: 716500us, client: a1, node: n1, read: "rc:10"}
  - {at: 773500us, client: a1, node: n3, get: "rc:14"}
  - {at: 802ms, client: a3, node: n2, set: "rc:10", size: 1024}
  - {at: 944500us, client: a5, node: n1, get: "rc:11"}
  - {at: 973ms, client: a4, node: n1, set: "rc:14", size: 4096}
  - {at: 1001500us, client: a5, node: n4, put: "rc:16", size: 100}
  - {at: 1018297us, client: a5, node: n4, set: "rc:15", size: 100}
  - {at: 1018365us, client: a4, node: n1, get: "rc:15"}
  - {at: 1021765us, client: a2, node: n3, set: "rc:15", size: 100}
  - {at: 1030ms, client: a3, node: n4, set: "rc:10", size: 1024}
  - {at: 1087ms, client: b6, node: n4, set: "rc:3", size: 2048}
  - {at: 1134097us, client: b5, node: n1, remove: "rc:14"}
  - {at: 1136497us, client: a1, node: n3, get: "rc:14"}
  - {at: 1136647us, client: b1, node: n3, set: "rc:14", size: 100}
  - {at: 1234097us, client: a1, node: n2, set: "rc:14", size: 100}
  - {at: 1468097us, client: a1, node: n3, read: "rc:10"}
  - {at: 1468297us, client: a4, node: n3, read: "rc:10"}
  - {at: 1469844716ns, client: a4, node: n1, read: "rc:10"}
  - {at: 1470943693ns, client: a4, node: n4, read: "rc:10"}
  - {at: 1472197us, client: b4, node: n3, read: "rc:10"}
  - {at: 1472437us, client: b3, node: n4, put: "rc:10", size: 100}
  - {at: 1514097us, client: b2, node: n1, put: "rc:10", size: 100}
  - {at: 1518297us, client: a4, node: n2, read: "rc:10"}
  - {at: 1521741965ns, client: a4, node: n4, read: "rc:10"}
  - {at: 1523338448ns, client: a4, node: n2, read: "rc:10"}
  - {at: 1548314us, client: a4, node: n1, set: "rc:14", size: 100}
  - {at: 1551714us, client: a2, node: n4, remove: "rc:14"}
  - {at: 1579957us, client: a2, node: n2, read: "rc:10"}
  - {at: 1581621471ns, client: a2, node: n4, read: "rc:10"}
  - {at: 1582727622ns, client: a2, node: n3, read: "rc:10"}
  - {at: 1584792us, client: a6, node: n4, set: "rc:14", size: 100}
  - {at: 1798314us, client: b4, node: n3, put: "rc:10", size: 100}
  - {at: 1983514us, client: b3, node: n4, delete: "rc:10"}
  - {at: 1984124us, client: a1, node: n2, put: "rc:10", size: 100}
  - {at: 1988314us, client: b1, node: n3, read: "rc:10"}
  - {at: 1992114us, client: b2, node: n1, read: "rc:10"}
  - {at: 2318297us, client: b5, node: n2, put: "rc:16", size: 100}
  - {at: 2318717us, client: a5, node: n2, put: "rc:16", size: 100}
  - {at: 2319917us, client: b6, node: n4, put: "rc:16", size: 100}
  - {at: 2320027us, client: b3, node: n1, read: "rc:16"}
  - {at: 2463194us, client: b4, node: n2, read: "rc:10"}
faults:
  - {at: 254900us, kind: reweigh, nodes: "n1 n2"}
  - {at: 1030ms, kind: leave, nodes: marked, when: {mark: partition_in_sync, delay: 590us}}
  - {at: 1384ms, kind: link, from: "n1 n2 n3 n4", to: n1, for: 609194us, link: {flip: 1/10}}
  - {at: 1384097us, kind: leave, nodes: n2}
  - {at: 1518597us, kind: pause, nodes: n2, for: 1800us}
  - {at: 1798297us, kind: lose, nodes: n1}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
