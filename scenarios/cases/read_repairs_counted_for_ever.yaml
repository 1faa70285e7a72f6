# Repairs that were answered go on counting as under way, so that soon none is sent any more.
#
# Made by dunlin-sim shrink from scenarios/read_repair.yaml, seed 1. It failed by convergence: the
# cluster did not converge within 10.000 s after the last fault: n2 and n4 have different trees
# over partition 1; their owners differ on k3, k6, k10
name: read_repairs_counted_for_ever
duration: 3172283308ns
converge_within: 10s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 500ms
  handoff_interval: 0
  anti_entropy_interval: 0
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: writer, count: 3, keys: 30, context: last}
  - {name: reader, count: 3, keys: 30}
operations:
  - {at: 316250100ns, client: writer2, node: n2, delete: k6}
  - {at: 348083939ns, client: writer2, node: n3, delete: k3}
  - {at: 550900550ns, client: writer2, node: n3, put: k10, size: 1048576}
  - {at: 624388180ns, client: writer2, node: n3, put: k1, size: 1048576}
  - {at: 668570992ns, client: writer1, node: n1, put: k1, size: 1048576}
  - {at: 706926791ns, client: writer3, node: n3, delete: k3}
  - {at: 711343536ns, client: writer1, node: n2, put: k10, size: 6400}
  - {at: 773668490ns, client: writer3, node: n1, put: k3, size: 1048576}
  - {at: 783456355ns, client: writer1, node: n4, put: k6, size: 1048576}
  - {at: 849477407ns, client: writer1, node: n3, put: k1, size: 1048576}
  - {at: 856161859ns, client: writer2, node: n1, put: k1, size: 1048576}
  - {at: 899441055ns, client: writer2, node: n4, put: k1, size: 1048576}
  - {at: 916615093ns, client: writer2, node: n4, put: k10, size: 1048576}
  - {at: 962230428ns, client: writer3, node: n1, put: k1, size: 1048576}
  - {at: 999729232ns, client: writer2, node: n2, put: k3, size: 6400}
  - {at: 2077332118ns, client: reader2, node: n4, read: k1}
  - {at: 2083159176ns, client: reader2, node: n4, read: k10}
  - {at: 2087534594ns, client: reader2, node: n4, read: k6}
  - {at: 2110275416ns, client: reader3, node: n4, read: k10}
  - {at: 2113825210ns, client: reader1, node: n4, read: k6}
  - {at: 2245473717ns, client: reader1, node: n4, read: k3}
  - {at: 2269313678ns, client: reader3, node: n4, read: k3}
  - {at: 2323617567ns, client: reader1, node: n4, read: k10}
faults:
  - {at: 60ms, kind: crash, nodes: n2, for: 1500ms, how: kill}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 12}
  - {figure: reads, at_least: 8}
  - {figure: flushes, at_least: 21}
  - {figure: restarts, at_least: 1}
