# A write that its client has given up still gets a later timestamp.
#
# Made by dunlin-sim shrink from scenarios/clients_that_left.yaml, seed 1. It failed by
# write_order: #28 is there under k837, although write #29 came after it: begun at 1.518671 s,
# when #28 had ended, and acknowledged at 1.660633 s
name: order_client_has_left
duration: 1813497776ns
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  request_timeout: 2s
  store: {memtable: 8KiB, table: 8KiB, log_segment: 16KiB, sync: always}
clients:
  - {name: client, count: 8, timeout: 150ms, keys: 3000}
operations:
  - {at: 182948438ns, client: client2, node: n2, set: k110, size: 806}
  - {at: 188355320ns, client: client2, node: n2, set: k1086, size: 1997}
  - {at: 201715510ns, client: client2, node: n2, set: k2228, size: 1587}
  - {at: 205080952ns, client: client8, node: n2, set: k1204, size: 287}
  - {at: 207028666ns, client: client2, node: n2, set: k398, size: 1960}
  - {at: 209791254ns, client: client6, node: n3, set: k2893, size: 1218}
  - {at: 210871336ns, client: client5, node: n2, set: k2513, size: 1184}
  - {at: 217865190ns, client: client5, node: n2, set: k1834, size: 1691}
  - {at: 219786267ns, client: client8, node: n2, set: k45, size: 655}
  - {at: 225346111ns, client: client6, node: n3, set: k744, size: 1423}
  - {at: 226621722ns, client: client3, node: n3, set: k389, size: 1968}
  - {at: 232972780ns, client: client2, node: n2, set: k556, size: 1164}
  - {at: 234253067ns, client: client3, node: n3, set: k2980, size: 1686}
  - {at: 236164028ns, client: client6, node: n3, set: k2819, size: 1450}
  - {at: 238669162ns, client: client2, node: n2, set: k1454, size: 298}
  - {at: 239041567ns, client: client8, node: n2, set: k1444, size: 1129}
  - {at: 242637759ns, client: client5, node: n2, set: k859, size: 488}
  - {at: 256297678ns, client: client6, node: n3, set: k1229, size: 1725}
  - {at: 257049885ns, client: client5, node: n2, set: k1788, size: 728}
  - {at: 258072973ns, client: client2, node: n2, set: k912, size: 1481}
  - {at: 259354347ns, client: client3, node: n3, set: k28, size: 1803}
  - {at: 268281150ns, client: client8, node: n2, set: k1290, size: 1717}
  - {at: 280602424ns, client: client5, node: n2, set: k1792, size: 1596}
  - {at: 1185108718ns, client: client3, node: n3, set: k165, size: 1747}
  - {at: 1191633237ns, client: client8, node: n2, set: k2538, size: 1108}
  - {at: 1213667159ns, client: client3, node: n3, set: k27, size: 1920}
  - {at: 1217190147ns, client: client2, node: n2, set: k2927, size: 1346}
  - {at: 1218070872ns, client: client1, node: n1, set: k837, size: 1985}
  - {at: 1518070872ns, client: client1, node: n1, set: k837, size: 1615}
faults:
  - at: 11981686ns
    kind: disk
    nodes: n1
    for: 1242612846ns
    disk: {write_latency: {low: 1ms, high: 400ms}, sync_latency: {low: 1ms, high: 900ms}}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
seed_offset: 16
