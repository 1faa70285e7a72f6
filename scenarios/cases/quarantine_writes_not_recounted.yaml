# Made by dunlin-sim shrink from scenarios/recount_under_load.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: n3 and n2 have
# different trees over partition 0; the tree of n3 does not sum up what it has of k679
name: quarantine_writes_not_recounted
duration: 1007164934ns
converge_within: 60s
cluster:
  nodes: 3
  partitions: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 100ms
  request_timeout: 200ms
  read_repair: false
  handoff_interval: 0
  anti_entropy_interval: 500ms
  store: {memtable: 16KiB, cache: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: client, count: 8, keys: 2000, context: last}
operations:
  - {at: 132616086ns, client: client8, node: n2, put: k347, size: 193536}
  - {at: 133198887ns, client: client7, node: n1, remove: k644}
  - {at: 134103657ns, client: client2, node: n2, set: k1650, size: 296960}
  - {at: 150480772ns, client: client5, node: n1, read: k1008}
  - {at: 155609342ns, client: client4, node: n2, put: k679, size: 124928}
  - {at: 158862270ns, client: client7, node: n3, set: k768, size: 191488}
  - {at: 175927700ns, client: client6, node: n1, put: k1126, size: 296960}
  - {at: 195194640ns, client: client5, node: n1, put: k1183, size: 133120}
  - {at: 195768410ns, client: client1, node: n1, delete: k1319}
  - {at: 200491664ns, client: client1, node: n1, put: k174, size: 142336}
  - {at: 207251810ns, client: client4, node: n3, put: k1105, size: 295936}
  - {at: 212390001ns, client: client8, node: n2, set: k256, size: 153600}
  - {at: 213290957ns, client: client4, node: n2, put: k1074, size: 65536}
  - {at: 221596321ns, client: client1, node: n1, put: k1595, size: 280576}
  - {at: 221671379ns, client: client5, node: n3, put: k1090, size: 60416}
  - {at: 222380391ns, client: client3, node: n1, set: k478, size: 62464}
  - {at: 226087034ns, client: client1, node: n1, set: k1366, size: 95232}
  - {at: 234511569ns, client: client5, node: n2, put: k1283, size: 260096}
  - {at: 240706670ns, client: client8, node: n2, set: k504, size: 182272}
  - {at: 245393482ns, client: client3, node: n2, put: k518, size: 52224}
  - {at: 253851396ns, client: client6, node: n3, read: k1198}
  - {at: 257103292ns, client: client5, node: n1, put: k26, size: 112640}
  - {at: 258301680ns, client: client7, node: n1, set: k1847, size: 274432}
  - {at: 349811363ns, client: client7, node: n1, put: k74, size: 183296}
  - {at: 353381674ns, client: client1, node: n2, delete: k1942}
  - {at: 365325796ns, client: client4, node: n1, set: k953, size: 161792}
  - {at: 368481236ns, client: client1, node: n2, put: k428, size: 114688}
  - {at: 381526004ns, client: client6, node: n3, set: k768, size: 100352}
  - {at: 386842091ns, client: client5, node: n1, put: k1331, size: 184320}
  - {at: 395521555ns, client: client6, node: n1, put: k625, size: 174080}
  - {at: 399566397ns, client: client4, node: n1, delete: k244}
  - {at: 412074224ns, client: client3, node: n1, set: k912, size: 116736}
  - {at: 420296612ns, client: client3, node: n2, remove: k227}
faults:
  - {at: 845031651ns, kind: bit_rot, nodes: n3, files: table, bits: 40}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
seed_offset: 1
