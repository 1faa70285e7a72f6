# A link is slow for 3 ms, but a large value that enters it then occupies it for 45 s. Requests must
# succeed again once that is over, and not before.
name: slow_link_outlasts_the_run
duration: 2614590030ns
converge_within: 450s
seed_offset: 661128
cluster:
  nodes: 4
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n4, rack: r1}
  keyspace:
    n: {east: 2, west: 2}
    r: each
    w: local
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: true
  partitions: 2
  vnodes: 1
  request_timeout: 320ms
  gossip_interval: 160ms
  suspect_after: 920ms
  dead_after: 200ms
  reconnect_after: 420ms
  hedge_after: 0
  handoff_interval: 4500ms
  anti_entropy_interval: 500ms
  read_repair: false
  restart_after_halt: 170ms
  store: {sync: never, sync_interval: 300ms, log_segment: 16KiB, table: 32KiB}
network: {connection_timeout: 390ms, link: {latency: {low: 10us, high: 9800us}}}
clients:
  - {name: a, count: 4, key_prefix: "zd:", keys: 20, context: last}
  - {name: b, count: 5, key_prefix: "zd:", keys: 20, context: last}
operations:
  - {at: 330ms, client: b1, node: n2, put: "zd:18", size: 100}
  - {at: 330ms, client: b4, node: n2, set: "zd:13", size: 100}
  - {at: 514155003ns, client: a1, node: n3, set: "zd:13", size: 100}
  - {at: 514585004ns, client: a4, node: n3, set: "zd:13", size: 100}
  - {at: 529100005ns, client: a4, node: n1, put: "zd:18", size: 740000}
  - {at: 529540932ns, client: a1, node: n3, set: "zd:13", size: 100}
  - {at: 542593288ns, client: a4, node: n2, set: "zd:13", size: 4096}
  - {at: 543734489ns, client: b3, node: n1, merge: "zd:18"}
  - {at: 628660457ns, client: a3, node: n3, set: "zd:13", size: 100}
  - {at: 733090010ns, client: a4, node: n1, read: "zd:18"}
  - {at: 733196511ns, client: b5, node: n3, delete: "zd:18"}
  - {at: 733201012ns, client: b2, node: n3, put: "zd:18", size: 100}
  - {at: 766690016ns, client: a3, node: n4, get: "zd:13"}
  - {at: 767540017ns, client: b3, node: n2, put: "zd:18", size: 100}
  - {at: 769140018ns, client: a1, node: n4, put: "zd:18", size: 100}
  - {at: 769415019ns, client: a4, node: n4, delete: "zd:18"}
  - {at: 771090020ns, client: a2, node: n3, get: "zd:13"}
  - {at: 777474697ns, client: a4, node: n4, read: "zd:18"}
  - {at: 916090526ns, client: a2, node: n4, delete: "zd:18"}
faults:
  - {at: 334100001ns, kind: crash, nodes: n4, for: 202150006ns, how: kill}
  - at: 745000013ns
    kind: partition
    for: 4700001ns
    groups: ["n1 n2", "n3 n4"]
    one_way: true
    when: {mark: write_relayed, delay: 1600us}
  - {at: 766590015ns, kind: lose, nodes: n1}
  - {at: 772090021ns, kind: link, from: n3, to: n2, for: 2750001ns, link: {bandwidth: 16KiB}}
  - {at: 793090024ns, kind: cut, from: n4, to: n1}
  - {at: 908090025ns, kind: crash, nodes: "n1 n2 n3 n4", for: 255000002ns, how: power}
  - {at: 2313090028ns, kind: crash, nodes: n4, for: 300000001ns, how: power}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
