# n1 is confirmed just before it hears of its former directory, and must still know that it is new.
# The note of the disk that was lost before version 13 guards this too, so the proof undoes both.
# proof: engine/node/replica/loss/loss.c
# - && has_heard_notes(node)
# + && true
# proof: engine/node/replica/loss/loss_record.c
# - if (loss->first_disks.is_replacement && loss->holes.open > 0)
# + if (false)
name: empty_disk_is_confirmed_before_its_notes
edition: 2
duration: 3061323918ns
converge_within: 222s
seed_offset: 142953
spelling: scripts
cluster:
  forms_first: false
  nodes: 3
  keyspace: {linearizable: true, n: 3}
  partitions: 2
  vnodes: 16
  request_timeout: 200ms
  gossip_interval: 95ms
  suspect_after: 270ms
  dead_after: 640ms
  reconnect_after: 59ms
  hedge_after: 53ms
  handoff_interval: 170ms
  anti_entropy_interval: 700ms
  read_repair: true
  dbsize: cluster
  restart_after_halt: 72ms
  store: {sync: always, sync_interval: 260ms, log_segment: 16KiB, cache: 128KiB}
  auto_commit_after: 190ms
  node_settings:
    - {nodes: n1, clock: {offset: 100ms}}
    - {nodes: all, old_program: true, old_version: 12}
network:
  connection_timeout: 1100ms
  link:
    latency: {low: 5800us}
    messages:
      - {kinds: "write_reply read_reply", latency: {kind: exponential, mean: 17ms}}
disk:
  sync_latency: {low: 7500us}
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: a, count: 3, key_prefix: "nc:", keys: 1, context: fresh}
  - {name: b, count: 3, key_prefix: "nc:", keys: 1, context: last}
  - {name: side, count: 2, key_prefix: side, keys: 100}
operations:
  - {at: 83578538ns, client: b2, node: n2, multi: "nc:0", ttl: 58ms, by: 3}
  - {at: 110954488ns, client: b1, node: n1, get: "nc:0"}
  - {at: 196372453ns, client: a1, node: n1, multi: "nc:0", ttl: 130ms, by: 5}
  - {at: 224077624ns, client: b2, node: n2, get: "nc:0"}
  - {at: 325855781ns, client: b2, node: n2, multi: "nc:0", ttl: 58ms, by: 7}
  - {at: 357047330ns, client: b1, node: n1, batch: "nc:0", ttl: 58ms}
  - {at: 384726205ns, client: a1, node: n1, get: "nc:0"}
  - {at: 393418067ns, client: b2, node: n2, get: "nc:0"}
  - {at: 479748355ns, client: b1, node: n1, get: "nc:0"}
  - {at: 512742711ns, client: a1, node: n1, get: "nc:0"}
  - {at: 619744813ns, client: b2, node: n2, multi: "nc:0", ttl: 58ms, by: 13}
  - {at: 706229674ns, client: b1, node: n1, get: "nc:0"}
  - {at: 781004037ns, client: a1, node: n1, get: "nc:0"}
  - {at: 794285510ns, client: b1, node: n1, get: "nc:0"}
  - {at: 834636563ns, client: b2, node: n2, batch: "nc:0", ttl: 58ms}
  - {at: 844146036ns, client: a1, node: n1, get: "nc:0"}
  - {at: 1013589329ns, client: b1, node: n1, batch: "nc:0", ttl: 58ms}
  - {at: 1065305640ns, client: b2, node: n2, batch: "nc:0", ttl: 58ms}
  - {at: 1097983374ns, client: a1, node: n1, get: "nc:0"}
  - {at: 1205778371ns, client: b1, node: n1, batch: "nc:0", ttl: 58ms}
  - {at: 1242747709ns, client: b2, node: n2, get: "nc:0"}
  - {at: 1344214087ns, client: a1, node: n1, get: "nc:0"}
  - {at: 1442599753ns, client: b1, node: n1, get: "nc:0"}
  - {at: 1457239276ns, client: a1, node: n1, batch: "nc:0", ttl: 130ms}
  - {at: 1490158515ns, client: b2, node: n2, batch: "nc:0", ttl: 58ms}
  - {at: 1511125253ns, client: b2, node: n2, get: "nc:0"}
  - {at: 1604679812ns, client: b1, node: n1, batch: "nc:0", ttl: 58ms}
  - {at: 1738561906ns, client: b2, node: n2, flush: "nc:0"}
  - {at: 1744021516ns, client: b1, node: n1, get: "nc:0"}
  - {at: 1783276202ns, client: a1, node: n1, multi: "nc:0", ttl: 130ms, by: 165}
  - {at: 1923557918ns, client: b2, node: n2, get: "nc:0"}
  - {at: 1961965931ns, client: b1, node: n1, get: "nc:0"}
  - {at: 2043175873ns, client: b1, node: n1, batch: "nc:0", ttl: 58ms}
  - {at: 2100302064ns, client: b2, node: n2, get: "nc:0"}
  - {at: 2106896300ns, client: a1, node: n1, get: "nc:0"}
  - {at: 2266089608ns, client: a1, node: n1, batch: "nc:0", ttl: 130ms}
  - {at: 2396267200ns, client: b2, node: n2, get: "nc:0"}
  - {at: 2418866518ns, client: b1, node: n1, multi: "nc:0", ttl: 58ms, by: 176}
  - {at: 2615094297ns, client: a1, node: n1, get: "nc:0"}
faults:
  - {at: 645ms, kind: disk_wipe, nodes: "n1 n2", for: 77ms, when: {mark: ballot_accepted}}
  - {at: 840ms, kind: upgrade, nodes: "n1 n2 n3", for: 110ms}
  - at: 881ms
    kind: disk_wipe
    nodes: "n1 n2 n3"
    for: 95ms
    when: {mark: all_partitions_doubted, delay: 19ms}
  - at: 1079ms
    kind: partition
    for: 20ms
    groups: [marked, "n1 n2 n3"]
    one_way: true
    when: {mark: tombstone_collected}
  - {at: 1100ms, kind: raise_version}
  - at: 1469ms
    kind: disk_wipe
    nodes: "n1 n2 n3"
    for: 21608515ns
    when: {mark: log_write_failed}
  - at: 1490858515ns
    kind: disk_wipe
    nodes: "n1 n2 n3"
    for: 700us
    when: {mark: command_awaits_member, delay: 54ms}
  - {at: 1491758515ns, kind: crash, nodes: n1, for: 50us, how: power}
  - {at: 1492758515ns, kind: crash, nodes: n3, for: 50us, how: power}
  - {at: 1684323918ns, kind: partition, for: 26000001ns, groups: [n2, "n1 n3"], one_way: true}
  - {at: 1714323918ns, kind: disk_wipe, nodes: "n1 n2", for: 110ms}
  - {at: 1736323920ns, kind: partition, for: 26000001ns, groups: [n2, "n1 n3"], one_way: true}
  - {at: 1784323918ns, kind: partition, for: 65000001ns, groups: [n2, n3]}
  - {at: 1796323918ns, kind: partition, for: 35000001ns, groups: [n3, n1]}
  - {at: 1866323920ns, kind: partition, for: 35000001ns, groups: [n3, n1]}
  - {at: 1914323920ns, kind: partition, for: 49999998ns, groups: [n2, n3]}
  - {at: 1936323922ns, kind: partition, for: 35000001ns, groups: [n3, n1]}
  - {at: 2006323924ns, kind: partition, for: 35000001ns, groups: [n3, n1]}
  - {at: 2076323926ns, kind: partition, for: 35000001ns, groups: [n3, n1]}
  - {at: 2146323928ns, kind: partition, for: 35000001ns, groups: [n3, n1]}
  - {at: 2216323930ns, kind: partition, for: 35000001ns, groups: [n3, n1]}
  - {at: 2286323932ns, kind: partition, for: 35000001ns, groups: [n3, n1]}
  - {at: 2356323934ns, kind: partition, for: 35000001ns, groups: [n3, n1]}
  - {at: 2426323936ns, kind: partition, for: 35000001ns, groups: [n3, n1]}
  - {at: 2496323938ns, kind: partition, for: 35000001ns, groups: [n3, n1]}
  - {at: 2566323940ns, kind: partition, for: 35000001ns, groups: [n3, n1]}
  - {at: 2636323942ns, kind: partition, for: 35000001ns, groups: [n3, n1]}
  - {at: 2661323918ns, kind: audit}
  - {at: 2706323944ns, kind: partition, for: 9999974ns, groups: [n3, n1]}
expect: {activity: off, marks: [paxos_proposer_outbid, read_hedged, read_link_lost]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
