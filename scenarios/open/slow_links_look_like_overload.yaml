# fails by: availability
# Forwarded increments take three times as long as plain writes over these links. Admission takes
# that for a queue, and an idle node answers -BUSY.
name: slow_links_look_like_overload
edition: 2
duration: 5745703828ns
seed_offset: 323944
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  request_timeout: 530ms
  hedge_after: 0
  gossip_interval: 100ms
  suspect_after: 573ms
  read_repair: true
  store: {log_segment: 256KiB}
network: {link: {latency: {low: 26ms}}}
clients:
  - {name: sessions, count: 4, in_flight: 1024, key_prefix: s}
  - {name: count, count: 8, in_flight: 512, key_prefix: c, keys: 5}
operations:
  - {at: 3709682703ns, client: sessions3, node: n2, set: s21, size: 1000}
  - {at: 3712778516ns, client: count6, node: n2, incr: c4, by: 444}
  - {at: 3721965284ns, client: count2, node: n2, incr: c0, by: 450}
  - {at: 3742280464ns, client: count4, node: n2, incr: c4, by: 454}
  - {at: 3781939414ns, client: count7, node: n2, incr: c1, by: 458}
  - {at: 3851461488ns, client: sessions3, node: n2, set: s94, size: 1000}
  - {at: 3875437408ns, client: count6, node: n2, incr: c3, by: 515}
  - {at: 3879037408ns, client: count8, node: n2, incr: c1, by: 535}
  - {at: 3938546625ns, client: count8, node: n2, incr: c3, by: 842}
  - {at: 3945887888ns, client: count7, node: n2, incr: c3, by: 846}
  - {at: 3996936558ns, client: count2, node: n2, incr: c0, by: 872}
  - {at: 4031162674ns, client: count4, node: n2, incr: c1, by: 876}
  - {at: 4199179558ns, client: count3, node: n2, incr: c1, by: 908}
  - {at: 4200287850ns, client: count8, node: n2, incr: c3, by: 909}
  - {at: 4211974105ns, client: count3, node: n2, incr: c4, by: 940}
  - {at: 4227654110ns, client: count3, node: n2, incr: c3, by: 944}
  - {at: 4245569616ns, client: count8, node: n2, incr: c1, by: 921}
  - {at: 4249292268ns, client: count1, node: n2, incr: c4, by: 925}
  - {at: 4250545955ns, client: count2, node: n2, incr: c4, by: 947}
  - {at: 4251537395ns, client: count8, node: n2, incr: c1, by: 953}
  - {at: 4262736839ns, client: count1, node: n2, incr: c1, by: 950}
  - {at: 4270667725ns, client: count8, node: n2, incr: c3, by: 962}
  - {at: 4276261233ns, client: count3, node: n2, incr: c3, by: 963}
  - {at: 4276914218ns, client: count2, node: n2, incr: c1, by: 965}
  - {at: 4278097197ns, client: count6, node: n2, incr: c3, by: 929}
  - {at: 4290598638ns, client: count2, node: n2, incr: c1, by: 934}
  - {at: 4291044464ns, client: count8, node: n2, incr: c0, by: 967}
  - {at: 4299625013ns, client: count3, node: n2, incr: c4, by: 969}
  - {at: 4311649395ns, client: count8, node: n2, incr: c1, by: 974}
  - {at: 4317067971ns, client: count7, node: n2, incr: c1, by: 977}
  - {at: 4317627971ns, client: count7, node: n2, incr: c3, by: 978}
expect: {activity: off, marks: [overload_refused, update_merges_read, update_forwarded]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
