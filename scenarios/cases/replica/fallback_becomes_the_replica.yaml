# A write is on the leaving n1, and a hint for the full n3 on n2. Then n2 takes n1's place. Unless
# it first copies the hint to another node, the loss of its disk takes the write.
# proof: engine/node/replica/readiness.c
# - may_merge_copies(node, member) && !are_hints_transferred(node)
# + false
name: fallback_becomes_the_replica
seed_offset: 1
duration: 7126288213ns
converge_within: 120s
cluster:
  nodes: 5
  founders: 4
  keyspace: {n: 2, r: 2, w: 2, dw: 0}
  partitions: 8
  request_timeout: 100ms
  gossip_interval: 78ms
  suspect_after: 400ms
  dead_after: 500ms
  reconnect_after: 50ms
  handoff_interval: 252ms
  anti_entropy_interval: 717ms
  store: {sync: always, memtable: 8KiB, table: 8KiB, log_segment: 8KiB, compression: none}
network: {link: {latency: {low: 1ms}}}
clients:
  - {name: client, count: 3, timeout: 300ms, keys: 200}
operations:
  - {at: 9666754ns, client: client3, node: n4, set: k2, size: 2048}
  - {at: 13517288ns, client: client2, node: n1, set: k15, size: 2048}
  - {at: 21887096ns, client: client3, node: n2, remove: k146}
  - {at: 34003960ns, client: client3, node: n5, set: k78}
  - {at: 56896070ns, client: client2, node: n1, get: k11}
  - {at: 87199431ns, client: client2, node: n3, set: k159, size: 2048}
  - {at: 107691283ns, client: client3, node: n1, set: k138, size: 2048}
  - {at: 122466442ns, client: client2, node: n5, set: k149}
  - {at: 127859215ns, client: client3, node: n1, get: k186}
  - {at: 151915759ns, client: client2, node: n2, get: k98}
  - {at: 179752315ns, client: client2, node: n4, set: k184, size: 2048}
  - {at: 181339530ns, client: client3, node: n2, set: k25, size: 2048}
  - {at: 235053635ns, client: client3, node: n1, set: k139, size: 2048}
  - {at: 241184515ns, client: client2, node: n1, set: k170, size: 2048}
  - {at: 256967241ns, client: client3, node: n2, set: k24, size: 2048}
  - {at: 257713072ns, client: client2, node: n4, set: k65, size: 2048}
  - {at: 265669937ns, client: client2, node: n2, get: k175}
  - {at: 320723155ns, client: client3, node: n3, set: k29, size: 2048}
  - {at: 323098230ns, client: client2, node: n5, get: k12}
  - {at: 335575958ns, client: client2, node: n2, set: k71, size: 2048}
  - {at: 359343204ns, client: client3, node: n4, set: k110, size: 2048}
  - {at: 401758354ns, client: client2, node: n5, set: k59}
  - {at: 418127903ns, client: client2, node: n5, remove: k43}
  - {at: 418919022ns, client: client3, node: n3, get: k69}
  - {at: 444671159ns, client: client3, node: n1, get: k151}
  - {at: 481258957ns, client: client2, node: n4, set: k48, size: 2048}
  - {at: 490067583ns, client: client3, node: n5, set: k50}
  - {at: 494002799ns, client: client2, node: n5, get: k90}
  - {at: 514624272ns, client: client2, node: n3, set: k73, size: 2048}
  - {at: 894126262ns, client: client3, node: n4, set: k125, size: 2048}
  - {at: 906747450ns, client: client3, node: n5, set: k26}
  - {at: 911709739ns, client: client2, node: n3, set: k62, size: 2048}
  - {at: 958076265ns, client: client3, node: n5, set: k165}
  - {at: 977575852ns, client: client2, node: n1, set: k166, size: 2048}
  - {at: 1015834047ns, client: client2, node: n4, set: k153, size: 2048}
  - {at: 1021389162ns, client: client3, node: n4, get: k112}
  - {at: 1055008202ns, client: client2, node: n5, set: k88}
  - {at: 1060735841ns, client: client3, node: n3, set: k144, size: 2048}
  - {at: 1304333869ns, client: client3, node: n5, set: k116}
  - {at: 1314663520ns, client: client3, node: n1, set: k99, size: 2048}
  - {at: 1358605908ns, client: client3, node: n5, remove: k76}
  - {at: 1386352133ns, client: client2, node: n2, get: k182}
  - {at: 1426774397ns, client: client3, node: n5, set: k122}
  - {at: 1438203496ns, client: client3, node: n4, set: k8, size: 2048}
  - {at: 1481327842ns, client: client3, node: n2, set: k108, size: 2048}
  - {at: 1569892402ns, client: client2, node: n2, set: k61, size: 2048}
  - {at: 1587435207ns, client: client3, node: n1, set: k67, size: 2048}
  - {at: 1616397473ns, client: client3, node: n4, remove: k195}
  - {at: 1628964625ns, client: client2, node: n3, set: k154, size: 2048}
  - {at: 1664558701ns, client: client3, node: n4, set: k156, size: 2048}
  - {at: 1760951837ns, client: client3, node: n1, set: k196, size: 2048}
  - {at: 1820776691ns, client: client3, node: n3, set: k35, size: 2048}
  - {at: 1895257851ns, client: client2, node: n5, set: k3}
  - {at: 1966348903ns, client: client2, node: n3, set: k37, size: 2048}
  - {at: 2060416264ns, client: client2, node: n3, set: k130, size: 2048}
  - {at: 2106410127ns, client: client2, node: n5, get: k39}
  - {at: 2109940635ns, client: client3, node: n2, set: k23, size: 2048}
  - {at: 2163324573ns, client: client2, node: n5, set: k82}
  - {at: 2178832035ns, client: client3, node: n5, set: k22}
  - {at: 2232133394ns, client: client3, node: n4, set: k42, size: 2048}
  - {at: 2239277527ns, client: client2, node: n1, set: k136, size: 2048}
  - {at: 2299967248ns, client: client2, node: n5, remove: k75}
  - {at: 2353107064ns, client: client2, node: n1, set: k106, size: 2048}
  - {at: 2439658508ns, client: client2, node: n3, get: k168}
  - {at: 2556690524ns, client: client3, node: n1, set: k91, size: 2048}
  - {at: 2630470893ns, client: client3, node: n4, get: k51}
  - {at: 2664553023ns, client: client2, node: n5, set: k124}
  - {at: 2685585303ns, client: client3, node: n1, set: k142, size: 2048}
  - {at: 2691898268ns, client: client2, node: n5, set: k189}
  - {at: 2708460944ns, client: client2, node: n1, remove: k152}
  - {at: 2720243364ns, client: client3, node: n4, set: k158, size: 2048}
  - {at: 2774581900ns, client: client2, node: n1, get: k183}
  - {at: 2846113474ns, client: client2, node: n1, get: k55}
  - {at: 2906475436ns, client: client2, node: n4, set: k87, size: 2048}
  - {at: 2915828680ns, client: client3, node: n1, set: k41, size: 2048}
  - {at: 2949482795ns, client: client2, node: n4, set: k123, size: 2048}
  - {at: 2987758417ns, client: client2, node: n1, get: k169}
  - {at: 3012589846ns, client: client3, node: n5, set: k180}
  - {at: 3110512947ns, client: client2, node: n1, set: k4, size: 2048}
  - {at: 3392528188ns, client: client3, node: n4, set: k83, size: 2048}
  - {at: 3527345069ns, client: client2, node: n1, set: k103, size: 2048}
  - {at: 3564541309ns, client: client2, node: n3, set: k190, size: 2048}
  - {at: 3643819792ns, client: client3, node: n2, get: k47}
  - {at: 3663989748ns, client: client2, node: n3, set: k177, size: 2048}
  - {at: 3731292988ns, client: client2, node: n2, set: k163, size: 2048}
  - {at: 3863473524ns, client: client2, node: n3, remove: k19}
  - {at: 3936045996ns, client: client3, node: n2, set: k176, size: 2048}
  - {at: 3995656833ns, client: client2, node: n4, remove: k63}
  - {at: 4020326570ns, client: client3, node: n2, set: k131, size: 2048}
  - {at: 4037606167ns, client: client3, node: n2, set: k27, size: 2048}
  - {at: 4039228807ns, client: client2, node: n5, set: k7}
faults:
  - {at: 0, kind: disk, nodes: n3, disk: {capacity: 96KiB, reports_free_space: true}}
  - {at: 0, kind: disk, nodes: n1, disk: {capacity: 256KiB, reports_free_space: true}}
  - {at: 3s, kind: leave, nodes: n1}
  - {at: 3138ms, kind: partition, for: 335ms, groups: [n3, "n1 n2 n4 n5"]}
  - {at: 4445740us, kind: partition, for: 418ms, groups: [n4, "n1 n2 n3 n5"]}
  - {at: 5764288213ns, kind: disk_wipe, nodes: n2, for: 50ms}
expect: {activity: off, marks: [restarted, gc_promise_recalled, join_begun]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 55}
  - {figure: reads, at_least: 14}
  - {figure: hints_stored, at_least: 14}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 2}
