# Made by dunlin-sim shrink from scenarios/leaver_dies_with_a_write.yaml, seed 6. It failed by
# write_order: #2 is there under k434, although write #11 came after it: begun at 1.954044 s, when
# #2 had ended, and acknowledged at 1.973490 s
name: moves_give_up_a_lone_copy
duration: 3501254219ns
converge_within: 60s
cluster:
  nodes: 5
  partitions: 256
  keyspace: {n: 3, r: 3, w: 1, sloppy: false}
  gossip_interval: 50ms
  suspect_after: 300ms
  dead_after: 300ms
  anti_entropy_interval: 30s
  read_repair: false
  store: {sync: always}
network: {link: {latency: {low: 5ms, high: 20ms}}}
clients:
  - {name: far, count: 8, keys: 1000}
  - {name: near, count: 4, keys: 1000}
operations:
  - {at: 1149149094ns, client: far3, node: n1, set: k759, size: 102400}
  - {at: 1217891076ns, client: far3, node: n1, set: k434, size: 102400}
  - {at: 1519447868ns, client: far4, node: n1, set: k198, size: 102400}
  - {at: 1520252631ns, client: far6, node: n1, set: k534, size: 102400}
  - {at: 1529139398ns, client: far3, node: n1, set: k981, size: 102400}
  - {at: 1593651696ns, client: far2, node: n1, set: k39, size: 102400}
  - {at: 1595816178ns, client: far7, node: n1, set: k289, size: 102400}
  - {at: 1913821283ns, client: far4, node: n1, set: k278, size: 102400}
  - {at: 1933537776ns, client: far8, node: n1, set: k434, size: 102400}
  - {at: 1940464540ns, client: far4, node: n1, set: k36, size: 102400}
  - {at: 1948832444ns, client: far3, node: n1, set: k410, size: 102400}
faults:
  - at: 900ms
    kind: partition
    for: 1300ms
    groups: ["n1 far1 far2 far3 far4 far5 far6 far7 far8", "n2 n3 n4 n5"]
  - {at: 2706456364ns, kind: leave, nodes: n1}
  - {at: 2504927693ns, kind: crash, nodes: n1, for: 981375803ns}
disk: {unsynced: lost}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 5
