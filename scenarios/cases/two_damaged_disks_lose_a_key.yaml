# n1 loses its manifest, and n2 finds a bad sector while n1 fetches its keys. That session must not
# count: n1 would take over what n2 knew at its start, without the keys that n2 has lost since. It
# would then discard those as deleted, and the removal would spread to n3, whose disk is intact.
name: two_damaged_disks_lose_a_key
duration: 2655570us
converge_within: 190800ms
seed_offset: 580194
cluster:
  nodes: 3
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  keyspaces:
    - name: second
      prefix: "cj:1"
      n: 3
      r: 3
      w: 1
      dw: 0
      pr: 1
      pw: 0
      sloppy: false
      strict: true
  partitions: 8
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 63ms
  suspect_after: 280ms
  dead_after: 920ms
  reconnect_after: 210ms
  hedge_after: 1ms
  handoff_interval: 180ms
  anti_entropy_interval: 120ms
  read_repair: true
  restart_after_halt: 320ms
  store:
    sync: always
    sync_interval: 86ms
    log_segment: 16KiB
    memtable: 2KiB
    table: 4KiB
    block: 256
    cache: 16KiB
  limits: {hints: 256}
network: {connection_timeout: 1500ms}
clients:
  - {name: a, count: 6, timeout: 3400ms, key_prefix: "cj:", keys: 20, context: last}
  - {name: b, count: 6, key_prefix: "cj:", keys: 20, context: last}
operations:
  - {at: 432450us, client: b6, node: n3, put: "cj:7", size: 100}
  - {at: 432522us, client: b1, node: n3, remove: "cj:7"}
  - {at: 433232us, client: a6, node: n3, get: "cj:7"}
  - {at: 434231145ns, client: b1, node: n1, get: "cj:7"}
  - {at: 440850us, client: b3, node: n1, put: "cj:16", size: 2048}
  - {at: 443450us, client: b2, node: n2, put: "cj:18", size: 4096}
  - {at: 444750us, client: a3, node: n3, read: "cj:1"}
  - {at: 446050us, client: a6, node: n1, put: "cj:10", size: 1024}
  - {at: 448650us, client: a2, node: n3, put: "cj:6", size: 1024}
  - {at: 449950us, client: b1, node: n1, put: "cj:16", size: 100}
  - {at: 451637267ns, client: b1, node: n1, put: "cj:5", size: 2048}
  - {at: 453850us, client: b6, node: n1, put: "cj:12", size: 4096}
  - {at: 456450us, client: b1, node: n2, put: "cj:6", size: 2048}
  - {at: 457750us, client: a5, node: n2, read: "cj:1"}
  - {at: 459050us, client: a2, node: n2, put: "cj:7", size: 2048}
  - {at: 461650us, client: b6, node: n1, put: "cj:17", size: 1024}
  - {at: 462615614ns, client: a2, node: n3, put: "cj:18", size: 100}
  - {at: 462950us, client: b2, node: n1, put: "cj:1", size: 100}
  - {at: 464250us, client: b1, node: n3, put: "cj:0", size: 1024}
  - {at: 466850us, client: a5, node: n3, put: "cj:1", size: 4096}
  - {at: 468150us, client: b6, node: n3, read: "cj:1"}
  - {at: 469450us, client: a2, node: n3, put: "cj:7", size: 1024}
  - {at: 470750us, client: a5, node: n3, delete: "cj:16"}
  - {at: 472050us, client: a2, node: n3, put: "cj:18", size: 4096}
  - {at: 473350us, client: a4, node: n3, read: "cj:1"}
  - {at: 474650us, client: b3, node: n1, put: "cj:16", size: 4096}
  - {at: 475950us, client: a3, node: n1, put: "cj:6", size: 100}
  - {at: 477250us, client: b5, node: n1, put: "cj:13", size: 1024}
  - {at: 478550us, client: a1, node: n2, read: "cj:6"}
  - {at: 479850us, client: a3, node: n1, put: "cj:11", size: 4096}
  - {at: 481150us, client: a3, node: n2, get: "cj:8"}
  - {at: 482450us, client: a6, node: n3, put: "cj:9", size: 1024}
  - {at: 483750us, client: a2, node: n2, delete: "cj:17"}
  - {at: 485050us, client: a5, node: n3, put: "cj:3", size: 4096}
  - {at: 486350us, client: b5, node: n1, delete: "cj:1"}
  - {at: 488950us, client: b1, node: n2, delete: "cj:6"}
  - {at: 490250us, client: a6, node: n1, put: "cj:18", size: 2048}
  - {at: 491550us, client: b4, node: n1, remove: "cj:7"}
  - {at: 492850us, client: a3, node: n1, put: "cj:12", size: 4096}
  - {at: 494150us, client: a5, node: n2, delete: "cj:16"}
  - {at: 495596724ns, client: a3, node: n1, put: "cj:14", size: 4096}
  - {at: 496750us, client: a1, node: n2, delete: "cj:16"}
  - {at: 498050us, client: a4, node: n1, put: "cj:1", size: 1024}
  - {at: 500650us, client: b5, node: n3, put: "cj:17", size: 4096}
  - {at: 501950us, client: b4, node: n1, delete: "cj:18"}
  - {at: 503250us, client: a5, node: n2, put: "cj:17", size: 4096}
  - {at: 504550us, client: a3, node: n3, delete: "cj:18"}
  - {at: 679350us, client: b4, node: n2, put: "cj:6", size: 100}
  - {at: 681450us, client: b5, node: n1, put: "cj:6", size: 100}
  - {at: 704450us, client: b2, node: n2, read: "cj:6"}
  - {at: 1647750us, client: a4, node: n2, put: "cj:11", size: 100}
  - {at: 1651300us, client: b2, node: n2, put: "cj:6", size: 100}
  - {at: 1654850us, client: a6, node: n3, put: "cj:9", size: 100}
  - {at: 1658400us, client: b2, node: n3, read: "cj:6"}
  - {at: 1661950us, client: a2, node: n1, put: "cj:9", size: 100}
  - {at: 1665500us, client: a1, node: n3, delete: "cj:13"}
  - {at: 1669050us, client: a3, node: n3, put: "cj:1", size: 100}
  - {at: 1672600us, client: a5, node: n1, read: "cj:6"}
  - {at: 1679700us, client: a2, node: n1, read: "cj:18"}
  - {at: 1683250us, client: b6, node: n1, put: "cj:13", size: 100}
  - {at: 1686800us, client: b1, node: n1, put: "cj:6", size: 100}
  - {at: 1690350us, client: b6, node: n1, put: "cj:8", size: 100}
  - {at: 1693900us, client: a1, node: n1, put: "cj:12", size: 100}
  - {at: 1697450us, client: b1, node: n3, put: "cj:18", size: 100}
  - {at: 1701ms, client: a5, node: n3, put: "cj:6", size: 100}
  - {at: 1704550us, client: b3, node: n3, put: "cj:13", size: 100}
  - {at: 1708100us, client: a1, node: n3, read: "cj:13"}
  - {at: 1711650us, client: b4, node: n3, put: "cj:15", size: 1024}
  - {at: 1715200us, client: b1, node: n1, put: "cj:17", size: 100}
  - {at: 1718750us, client: b4, node: n1, put: "cj:10", size: 100}
  - {at: 1722300us, client: b2, node: n1, put: "cj:6", size: 100}
  - {at: 1725850us, client: a6, node: n3, put: "cj:15", size: 100}
  - {at: 1729400us, client: a3, node: n2, put: "cj:1", size: 100}
  - {at: 1732950us, client: b4, node: n3, put: "cj:1", size: 100}
  - {at: 1740050us, client: b2, node: n1, put: "cj:6", size: 100}
  - {at: 2259370us, client: b2, node: n2, delete: "cj:13"}
  - {at: 2301870us, client: b4, node: n3, put: "cj:13", size: 100}
faults:
  - {at: 299350us, kind: bit_rot, nodes: n1, files: manifest, bits: 20}
  - {at: 1909370us, kind: crash, nodes: "n1 n2 n3", for: 394ms, how: power}
  - {at: 1924370us, kind: bad_sector, nodes: n2, files: table}
expect: {activity: off}
disk: {unsynced: lost}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
