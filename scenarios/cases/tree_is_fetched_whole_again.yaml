# A node has deleted most keys of a tree, and its peer is short of memory and refuses the deletes.
# Each failed session was followed by one that fetched the whole tree again.
name: tree_is_fetched_whole_again
duration: 17891ms
converge_within: 342s
seed_offset: 633022
cluster:
  clock_bound: 0
  node_settings: [{nodes: all, old_program: true, old_version: 10}]
  nodes: 3
  keyspace: {n: 2, r: 2, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 2
  vnodes: 4
  placement: balanced
  request_timeout: 350ms
  gossip_interval: 160ms
  suspect_after: 390ms
  dead_after: 470ms
  reconnect_after: 87ms
  handoff_interval: 140ms
  anti_entropy_interval: 2700ms
  read_repair: false
  scan: cluster
  restart_after_halt: 350ms
  store: {sync: always, sync_interval: 57ms, log_segment: 16KiB, memtable: 8KiB}
  work_cost: {entry: 3300ns, kibibyte: 1600ns}
network: {connection_timeout: 8800ms, link: {latency: {low: 300us}}}
disk: {read_latency: {low: 50us, high: 53ms}, unsynced: lost, after_sync_error: shows}
clients:
  - {name: a, count: 6, key_prefix: "ki:", keys: 20, context: last, request: {w: 1}}
  - {name: b, count: 6, timeout: 1100ms, key_prefix: "ki:", keys: 20, context: fresh}
  - {name: flow, count: 3, key_prefix: "ki:f", keys: 100}
operations:
  - {at: 566096ns, client: flow2, node: n2, set: "ki:f0", size: 16}
  - {at: 2216962ns, client: flow1, node: n1, set: "ki:f1", size: 16}
  - {at: 4358916ns, client: flow3, node: n3, get: "ki:f0"}
  - {at: 7500us, client: b6, node: n3, set: "ki:13", size: 100}
  - {at: 18700us, client: b3, node: n1, set: "ki:13", size: 100}
  - {at: 46479168ns, client: b6, node: n1, put: "ki:1"}
  - {at: 47633778ns, client: b6, node: n3, put: "ki:1"}
  - {at: 49183107ns, client: b6, node: n1, put: "ki:1"}
  - {at: 58879362ns, client: flow3, node: n3, set: "ki:f2", size: 16}
  - {at: 77136773ns, client: flow3, node: n3, set: "ki:f3", size: 16}
  - {at: 110ms, client: b1, node: n1, set: "ki:16", size: 100}
  - {at: 117400us, client: b2, node: n2, put: "ki:14", size: 100}
  - {at: 117400us, client: b6, node: n1, set: "ki:9", size: 100}
  - {at: 121668380ns, client: b2, node: n1, put: "ki:17", size: 100}
  - {at: 126512250ns, client: b2, node: n3, set: "ki:15", size: 100}
  - {at: 137200us, client: a2, node: n3, put: "ki:10", size: 100}
  - {at: 137200us, client: b5, node: n3, set: "ki:7", size: 100}
  - {at: 137403315ns, client: flow1, node: n1, set: "ki:f4", size: 16}
  - {at: 138110us, client: a1, node: n3, delete: "ki:1"}
  - {at: 138110us, client: a5, node: n3, remove: "ki:7"}
  - {at: 138110us, client: a6, node: n3, delete: "ki:10"}
  - {at: 138576350ns, client: flow2, node: n2, set: "ki:f5", size: 16}
  - {at: 139793586ns, client: b5, node: n3, put: "ki:1", size: 100}
  - {at: 141509977ns, client: flow3, node: n3, set: "ki:f3", size: 16}
  - {at: 141692650ns, client: flow2, node: n2, set: "ki:f6", size: 16}
  - {at: 142492741ns, client: flow1, node: n1, set: "ki:f2", size: 16}
  - {at: 150593339ns, client: flow1, node: n1, set: "ki:f7", size: 16}
  - {at: 152938691ns, client: flow1, node: n1, get: "ki:f5"}
  - {at: 153679250ns, client: flow2, node: n2, set: "ki:f8", size: 16}
  - {at: 154047319ns, client: flow3, node: n3, set: "ki:f9", size: 16}
  - {at: 157300us, client: a4, node: n2, get: "ki:15"}
  - {at: 157300us, client: b4, node: n3, get: "ki:9"}
  - {at: 157300us, client: b1, node: n2, read: "ki:14"}
  - {at: 157300us, client: b2, node: n2, read: "ki:17"}
  - {at: 159852211ns, client: flow1, node: n1, set: "ki:f10", size: 16}
  - {at: 166747550ns, client: flow2, node: n2, set: "ki:f11", size: 16}
  - {at: 181934168ns, client: flow1, node: n1, set: "ki:f12", size: 16}
  - {at: 186950us, client: b6, node: n1, remove: "ki:9"}
  - {at: 198743568ns, client: flow2, node: n2, set: "ki:f13", size: 16}
  - {at: 200751034ns, client: a2, node: n1, set: "ki:9", size: 100}
  - {at: 201357861ns, client: flow1, node: n1, get: "ki:f11"}
  - {at: 201371298ns, client: b5, node: n3, put: "ki:11", size: 100}
  - {at: 203418888ns, client: flow2, node: n2, set: "ki:f14", size: 16}
  - {at: 203877176ns, client: a2, node: n1, set: "ki:9", size: 100}
  - {at: 205161916ns, client: b5, node: n3, delete: "ki:11"}
  - {at: 221552967ns, client: flow3, node: n3, get: "ki:f7"}
  - {at: 225709741ns, client: flow2, node: n2, set: "ki:f13", size: 16}
  - {at: 319011170ns, client: flow3, node: n3, set: "ki:f15", size: 16}
  - {at: 321149265ns, client: flow2, node: n2, get: "ki:f8"}
  - {at: 337700us, client: a5, node: n2, put: "ki:14", size: 1024}
  - {at: 352200us, client: b2, node: n3, set: "ki:0", size: 100}
  - {at: 356151219ns, client: flow1, node: n1, set: "ki:f2", size: 16}
  - {at: 361700us, client: b6, node: n2, set: "ki:13", size: 100}
  - {at: 366700us, client: b5, node: n2, put: "ki:16", size: 1024}
  - {at: 381200us, client: a3, node: n1, read: "ki:11"}
  - {at: 388100us, client: a4, node: n2, remove: "ki:9"}
  - {at: 391900us, client: a4, node: n3, get: "ki:9"}
  - {at: 394066420ns, client: a4, node: n3, set: "ki:9", size: 100}
  - {at: 410200us, client: b3, node: n1, read: "ki:10"}
  - {at: 424700us, client: b4, node: n1, put: "ki:17", size: 2048}
  - {at: 439200us, client: b4, node: n3, get: "ki:7"}
  - {at: 451ms, client: a5, node: n3, read: "ki:14"}
  - {at: 453700us, client: a2, node: n3, put: "ki:14", size: 4096}
  - {at: 468200us, client: b2, node: n1, read: "ki:10"}
  - {at: 474939828ns, client: flow1, node: n1, get: "ki:f1"}
  - {at: 482700us, client: a2, node: n3, put: "ki:11", size: 2048}
  - {at: 497200us, client: b4, node: n1, put: "ki:0", size: 100}
  - {at: 506465360ns, client: flow2, node: n2, set: "ki:f16", size: 16}
  - {at: 511700us, client: b6, node: n1, put: "ki:2", size: 1024}
  - {at: 526200us, client: a5, node: n3, put: "ki:10", size: 100}
  - {at: 540700us, client: a4, node: n1, put: "ki:2", size: 1024}
  - {at: 543230577ns, client: flow3, node: n3, set: "ki:f17", size: 16}
  - {at: 546921472ns, client: flow2, node: n2, get: "ki:f14"}
  - {at: 547657759ns, client: flow1, node: n1, set: "ki:f18", size: 16}
  - {at: 555200us, client: a6, node: n3, delete: "ki:16"}
  - {at: 557109237ns, client: flow1, node: n1, set: "ki:f19", size: 16}
  - {at: 569700us, client: a5, node: n3, put: "ki:12", size: 2048}
  - {at: 571250489ns, client: flow2, node: n2, set: "ki:f15", size: 16}
  - {at: 584200us, client: b4, node: n1, get: "ki:16"}
  - {at: 607517313ns, client: flow1, node: n1, set: "ki:f20", size: 16}
  - {at: 613200us, client: b6, node: n2, delete: "ki:1"}
  - {at: 627700us, client: a4, node: n1, put: "ki:0", size: 4096}
  - {at: 638128565ns, client: flow2, node: n2, set: "ki:f21", size: 16}
  - {at: 656700us, client: b6, node: n3, put: "ki:17", size: 1024}
  - {at: 665266332ns, client: flow1, node: n1, set: "ki:f22", size: 16}
  - {at: 671200us, client: b3, node: n2, put: "ki:1", size: 100}
  - {at: 685700us, client: b4, node: n2, put: "ki:3", size: 1024}
  - {at: 700200us, client: a4, node: n1, read: "ki:4"}
  - {at: 702415389ns, client: flow2, node: n2, set: "ki:f23", size: 16}
  - {at: 702871899ns, client: flow1, node: n1, set: "ki:f24", size: 16}
  - {at: 714700us, client: b2, node: n3, put: "ki:19", size: 4096}
  - {at: 730701639ns, client: flow2, node: n2, set: "ki:f25", size: 16}
  - {at: 743700us, client: b5, node: n1, put: "ki:14", size: 2048}
  - {at: 758200us, client: b4, node: n1, put: "ki:17", size: 100}
  - {at: 772700us, client: a1, node: n3, put: "ki:13", size: 2048}
  - {at: 787200us, client: a3, node: n3, remove: "ki:7"}
  - {at: 841818884ns, client: flow2, node: n2, set: "ki:f24", size: 16}
  - {at: 845285816ns, client: flow1, node: n1, set: "ki:f26", size: 16}
  - {at: 851039482ns, client: flow2, node: n2, get: "ki:f18"}
  - {at: 851381640ns, client: flow1, node: n1, set: "ki:f27", size: 16}
  - {at: 857802097ns, client: flow2, node: n2, get: "ki:f27"}
  - {at: 861665676ns, client: flow2, node: n2, set: "ki:f26", size: 16}
  - {at: 864850us, client: a2, node: n2, set: "ki:15", size: 9216}
  - {at: 865016240ns, client: flow2, node: n2, set: "ki:f28", size: 16}
  - {at: 867683589ns, client: flow1, node: n1, set: "ki:f29", size: 16}
  - {at: 868995583ns, client: b1, node: n1, get: "ki:9"}
  - {at: 870101016ns, client: b1, node: n3, put: "ki:0", size: 2048}
  - {at: 873767199ns, client: flow2, node: n2, set: "ki:f28", size: 16}
  - {at: 876271501ns, client: flow1, node: n1, set: "ki:f30", size: 16}
  - {at: 881377430ns, client: flow1, node: n1, set: "ki:f31", size: 16}
  - {at: 893192842ns, client: flow2, node: n2, set: "ki:f32", size: 16}
  - {at: 894159860ns, client: flow1, node: n1, set: "ki:f33", size: 16}
  - {at: 894500us, client: b3, node: n2, get: "ki:9"}
  - {at: 896124643ns, client: flow2, node: n2, set: "ki:f17", size: 16}
  - {at: 897622488ns, client: flow3, node: n3, get: "ki:f28"}
  - {at: 898298738ns, client: flow1, node: n1, set: "ki:f34", size: 16}
  - {at: 900850us, client: a2, node: n2, put: "ki:14", size: 100}
  - {at: 901298180ns, client: flow2, node: n2, set: "ki:f35", size: 16}
  - {at: 901355550ns, client: a2, node: n2, set: "ki:9", size: 100}
  - {at: 903179780ns, client: flow2, node: n2, set: "ki:f29", size: 16}
  - {at: 905329980ns, client: flow3, node: n3, set: "ki:f36", size: 16}
  - {at: 905667402ns, client: a6, node: n1, put: "ki:3", size: 1024}
  - {at: 906664637ns, client: a6, node: n2, set: "ki:15", size: 100}
  - {at: 914381972ns, client: flow2, node: n2, set: "ki:f37", size: 16}
  - {at: 920266810ns, client: a5, node: n1, merge: "ki:17"}
  - {at: 922465305ns, client: flow1, node: n1, set: "ki:f38", size: 16}
  - {at: 925349620ns, client: b1, node: n2, put: "ki:0", size: 2048}
  - {at: 926920228ns, client: b1, node: n3, put: "ki:0", size: 2048}
  - {at: 928638840ns, client: b1, node: n2, set: "ki:9", size: 100}
  - {at: 929324747ns, client: b1, node: n1, set: "ki:9", size: 100}
  - {at: 930051916ns, client: b1, node: n2, set: "ki:9", size: 100}
  - {at: 943075154ns, client: flow1, node: n1, set: "ki:f37", size: 16}
  - {at: 943280800ns, client: flow3, node: n3, get: "ki:f31"}
  - {at: 944474165ns, client: flow2, node: n2, set: "ki:f39", size: 16}
  - {at: 952162266ns, client: flow3, node: n3, get: "ki:f35"}
  - {at: 953918329ns, client: flow1, node: n1, set: "ki:f40", size: 16}
  - {at: 954204227ns, client: flow2, node: n2, set: "ki:f41", size: 16}
  - {at: 961686764ns, client: flow2, node: n2, get: "ki:f41"}
  - {at: 962628910ns, client: flow3, node: n3, set: "ki:f16", size: 16}
  - {at: 963572077ns, client: flow1, node: n1, set: "ki:f32", size: 16}
  - {at: 967450us, client: b5, node: n2, set: "ki:15", size: 100}
  - {at: 967450us, client: b3, node: n2, put: "ki:17", size: 100}
  - {at: 969561740ns, client: a5, node: n3, set: "ki:9", size: 100}
  - {at: 973889997ns, client: flow2, node: n2, get: "ki:f41"}
  - {at: 978700809ns, client: a5, node: n2, put: "ki:17", size: 100}
  - {at: 989264308ns, client: flow1, node: n1, set: "ki:f42", size: 16}
  - {at: 1000112081ns, client: flow1, node: n1, set: "ki:f33", size: 16}
  - {at: 1002746962ns, client: flow1, node: n1, set: "ki:f42", size: 16}
  - {at: 1008082771ns, client: b6, node: n1, put: "ki:17", size: 1024}
  - {at: 1011095383ns, client: b6, node: n2, put: "ki:17", size: 1024}
  - {at: 1020172965ns, client: b6, node: n1, put: "ki:2", size: 100}
  - {at: 1051573729ns, client: b6, node: n2, put: "ki:2", size: 100}
  - {at: 1053978444ns, client: a3, node: n3, remove: "ki:9"}
  - {at: 1063002386ns, client: flow2, node: n2, set: "ki:f43", size: 16}
  - {at: 1064342376ns, client: a3, node: n2, put: "ki:14", size: 100}
  - {at: 1070636384ns, client: flow1, node: n1, set: "ki:f30", size: 16}
  - {at: 1071099955ns, client: flow3, node: n3, set: "ki:f44", size: 16}
  - {at: 1071599556ns, client: flow1, node: n1, get: "ki:f28"}
  - {at: 1082470090ns, client: flow2, node: n2, set: "ki:f45", size: 16}
  - {at: 1088852611ns, client: a3, node: n2, set: "ki:9", size: 100}
  - {at: 1091086363ns, client: flow3, node: n3, set: "ki:f45", size: 16}
  - {at: 1092205019ns, client: flow1, node: n1, get: "ki:f45"}
  - {at: 1153333574ns, client: flow2, node: n2, set: "ki:f46", size: 16}
  - {at: 1161579999ns, client: flow1, node: n1, set: "ki:f47", size: 16}
  - {at: 1161737791ns, client: b6, node: n3, put: "ki:14", size: 1024}
  - {at: 1181101131ns, client: flow3, node: n3, set: "ki:f48", size: 16}
  - {at: 1240048542ns, client: flow2, node: n2, set: "ki:f49", size: 16}
  - {at: 1260230240ns, client: b6, node: n2, put: "ki:17", size: 100}
  - {at: 1303901204ns, client: flow3, node: n3, set: "ki:f50", size: 16}
  - {at: 1304540759ns, client: flow2, node: n2, set: "ki:f51", size: 16}
  - {at: 1305497617ns, client: flow1, node: n1, set: "ki:f38", size: 16}
  - {at: 1311531232ns, client: flow1, node: n1, set: "ki:f52", size: 16}
  - {at: 1314474528ns, client: flow2, node: n2, set: "ki:f53", size: 16}
  - {at: 1314489046ns, client: flow3, node: n3, set: "ki:f48", size: 16}
  - {at: 1646119908ns, client: flow2, node: n2, set: "ki:f54", size: 16}
  - {at: 1650375017ns, client: flow1, node: n1, set: "ki:f55", size: 16}
  - {at: 1661099127ns, client: flow2, node: n2, set: "ki:f56", size: 16}
  - {at: 1671091082ns, client: flow3, node: n3, get: "ki:f28"}
  - {at: 1722180609ns, client: flow2, node: n2, get: "ki:f24"}
  - {at: 1727940164ns, client: flow1, node: n1, set: "ki:f57", size: 16}
  - {at: 1772728549ns, client: flow3, node: n3, set: "ki:f58", size: 16}
  - {at: 1810831916ns, client: flow2, node: n2, set: "ki:f59", size: 16}
  - {at: 1904734274ns, client: flow1, node: n1, set: "ki:f60", size: 16}
  - {at: 2109512579ns, client: flow3, node: n3, set: "ki:f60", size: 16}
  - {at: 2273329386ns, client: flow2, node: n2, set: "ki:f61", size: 16}
  - {at: 2365539839ns, client: flow1, node: n1, set: "ki:f62", size: 16}
  - {at: 2572728565ns, client: flow3, node: n3, set: "ki:f63", size: 16}
  - {at: 2734988024ns, client: flow2, node: n2, get: "ki:f43"}
  - {at: 2826094825ns, client: flow1, node: n1, set: "ki:f64", size: 16}
  - {at: 3034647023ns, client: flow3, node: n3, get: "ki:f63"}
  - {at: 3196388093ns, client: flow2, node: n2, set: "ki:f65", size: 16}
  - {at: 3286653460ns, client: flow1, node: n1, set: "ki:f66", size: 16}
  - {at: 3495378098ns, client: flow3, node: n3, set: "ki:f67", size: 16}
  - {at: 3658349704ns, client: flow2, node: n2, set: "ki:f68", size: 16}
  - {at: 3747249959ns, client: flow1, node: n1, get: "ki:f68"}
  - {at: 3957728979ns, client: flow3, node: n3, set: "ki:f69", size: 16}
  - {at: 4119603640ns, client: flow2, node: n2, get: "ki:f67"}
  - {at: 4208492614ns, client: flow1, node: n1, set: "ki:f70", size: 16}
  - {at: 4421296040ns, client: flow3, node: n3, set: "ki:f32", size: 16}
  - {at: 4580646253ns, client: flow2, node: n2, get: "ki:f66"}
  - {at: 4669006172ns, client: flow1, node: n1, set: "ki:f71", size: 16}
faults:
  - {at: 136ms, kind: partition, for: 60910us, groups: ["n1 n2", n3]}
  - {at: 149400us, kind: disk, nodes: n3, for: 715300us, disk: {sync_error: 1/2}}
  - {at: 151110us, kind: leave, nodes: n3}
  - {at: 164700us, kind: audit, operation: set}
  - {at: 185910us, kind: audit}
  - {at: 326700us, kind: audit}
  - {at: 840700us, kind: short_memory, nodes: "n2 n3", for: 117650us}
  - {at: 891ms, kind: short_memory, nodes: n1, for: 17s}
  - {at: 938850us, kind: slow, nodes: n3, for: 490us, step_cost: {low: 910us}}
  - {at: 949850us, kind: stalled_readers, nodes: n2, for: 50us}
  - {at: 976550us, kind: audit, operation: set}
  - {at: 1300550us, kind: crash, nodes: "n1 n2 n3", for: 5500us, how: power}
  - {at: 1312350us, kind: audit}
  - {at: 3522415us, kind: audit}
  - {at: 3842415us, kind: audit, operation: remove}
expect:
  longest_step: 19600us
  activity: off
  marks: [session_postponed, session_pushes, sender_has_older_map]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
