# A new map came while a write waited. A former replica was then asked as a fallback, and its answer
# to the first question counted for a hint that it had not synced.
# proof: engine/node/coordinator/write_round.c
# - quorum_round_is_owner(&request->round, slot) != (reply->request == request->number)
# + false
# proof: engine/node/coordinator/write_round.c
# - message.request = request->fallback_number;
name: former_owner_answers_as_fallback
seed_offset: 96939
duration: 6961ms
converge_within: 120s
cluster:
  clock_bound: 0
  nodes: 5
  keyspace: {n: 3, r: 3, w: 3, dw: 2, sloppy: true, strict: false}
  keyspaces:
    - {name: other, prefix: "other:", n: 2, r: 2, w: 1, dw: 0}
  partitions: 8
  request_timeout: 212ms
  gossip_interval: 87ms
  suspect_after: 318ms
  dead_after: 371ms
  handoff_interval: 714ms
  anti_entropy_interval: 923ms
  read_repair: false
  store: {sync: always, sync_interval: 200ms, cache: 16KiB, log_segment: 16KiB}
  limits: {}
  node_settings:
    - {nodes: n1, clock: {offset: -357ms}}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
network: {link: {latency: {low: 200us, high: 5ms}}, host_bandwidth: 0}
disk: {sync_latency: {low: 1ms, high: 50ms}}
clients:
  - {name: loyal, count: 2, key_prefix: k, keys: 82}
  - {name: roaming, count: 2, keys: 62}
operations:
  - {at: 364747415ns, client: loyal1, node: n1, put: k37, size: 100}
  - {at: 369812209ns, client: loyal2, node: n1, put: k13, size: 100}
  - {at: 414770927ns, client: roaming1, node: n1, set: k14, size: 100}
  - {at: 482312798ns, client: loyal2, node: n1, get: k26}
  - {at: 515251395ns, client: loyal1, node: n1, set: k72, size: 100}
  - {at: 544026369ns, client: roaming2, node: n4, set: k36, size: 100}
  - {at: 585797400ns, client: loyal1, node: n1, set: k41, size: 100}
  - {at: 603278793ns, client: roaming1, node: n1, get: k35}
  - {at: 633138826ns, client: loyal2, node: n1, remove: k57}
  - {at: 643644964ns, client: loyal1, node: n1, set: k29, size: 100}
  - {at: 695611015ns, client: loyal2, node: n1, get: k65}
  - {at: 707597039ns, client: roaming2, node: n4, set: k0, size: 100}
  - {at: 719354887ns, client: loyal1, node: n1, read: k78}
  - {at: 827284622ns, client: loyal2, node: n1, remove: k62}
  - {at: 839502882ns, client: loyal1, node: n1, remove: k71}
  - {at: 841656818ns, client: roaming1, node: n5, set: k45, size: 100}
  - {at: 878672385ns, client: loyal2, node: n1, delete: k55}
  - {at: 884000997ns, client: roaming2, node: n2, put: k56, size: 100}
  - {at: 907610650ns, client: loyal1, node: n1, set: k47, size: 100}
  - {at: 943555317ns, client: loyal2, node: n1, delete: k37}
  - {at: 1007424347ns, client: loyal2, node: n1, get: k20}
  - {at: 1026942732ns, client: roaming1, node: n3, read: k61}
  - {at: 1058024960ns, client: roaming2, node: n1, set: k60, size: 100}
  - {at: 1063472796ns, client: loyal1, node: n1, put: k67, size: 100}
  - {at: 1133351899ns, client: loyal2, node: n1, delete: k10}
  - {at: 1158751414ns, client: loyal1, node: n1, read: k4}
  - {at: 1203966075ns, client: roaming2, node: n2, read: k17}
  - {at: 1213361009ns, client: roaming1, node: n3, get: k56}
  - {at: 1268528561ns, client: loyal2, node: n1, remove: k72}
  - {at: 1298709536ns, client: loyal1, node: n1, delete: k81}
  - {at: 1354162235ns, client: loyal2, node: n1, put: k39, size: 100}
  - {at: 1372856114ns, client: roaming1, node: n4, remove: k23}
  - {at: 1374148258ns, client: roaming2, node: n5, read: k50}
  - {at: 1437195342ns, client: loyal1, node: n1, read: k34}
  - {at: 1499043549ns, client: roaming2, node: n1, remove: k38}
  - {at: 1509229394ns, client: loyal2, node: n1, get: k60}
  - {at: 1541550383ns, client: loyal1, node: n1, put: k9, size: 100}
  - {at: 1556453274ns, client: roaming1, node: n4, put: k55, size: 100}
  - {at: 1602608838ns, client: loyal2, node: n1, delete: k16}
  - {at: 1650303135ns, client: loyal1, node: n1, get: k41}
  - {at: 1688339021ns, client: loyal2, node: n1, set: k45, size: 100}
  - {at: 1697640921ns, client: roaming2, node: n3, remove: k7}
  - {at: 1748150915ns, client: roaming1, node: n4, put: k52, size: 100}
  - {at: 1834438651ns, client: roaming2, node: n3, set: k40, size: 100}
  - {at: 1850865793ns, client: roaming1, node: n3, put: k52, size: 100}
  - {at: 1867197403ns, client: loyal1, node: n1, set: k5, size: 100}
  - {at: 1906799660ns, client: loyal2, node: n1, read: k61}
  - {at: 2015849081ns, client: roaming1, node: n5, put: k35, size: 100}
  - {at: 2053291339ns, client: roaming2, node: n5, remove: k51}
  - {at: 2082891789ns, client: loyal1, node: n1, put: k61, size: 100}
  - {at: 2123700061ns, client: loyal2, node: n1, set: k34, size: 100}
  - {at: 2131688757ns, client: roaming2, node: n4, put: k6, size: 100}
  - {at: 2237606316ns, client: roaming2, node: n4, set: k32, size: 100}
  - {at: 2257825934ns, client: roaming1, node: n5, set: k58, size: 100}
  - {at: 2360696900ns, client: loyal1, node: n1, delete: k50}
  - {at: 2362621605ns, client: roaming2, node: n3, get: k16}
  - {at: 2442204691ns, client: loyal2, node: n1, delete: k32}
  - {at: 2456676125ns, client: loyal1, node: n1, get: k28}
  - {at: 2469052749ns, client: roaming2, node: n5, put: k60, size: 100}
  - {at: 2493898168ns, client: roaming1, node: n1, set: k51, size: 100}
  - {at: 2521278020ns, client: loyal2, node: n1, set: k54, size: 100}
  - {at: 2592403566ns, client: loyal1, node: n1, put: k55, size: 100}
  - {at: 2594039478ns, client: roaming1, node: n1, set: k34, size: 100}
  - {at: 2611567243ns, client: loyal2, node: n1, put: k53, size: 100}
  - {at: 2653261253ns, client: roaming2, node: n4, set: k32, size: 100}
  - {at: 2656730282ns, client: roaming1, node: n2, read: k41}
  - {at: 2675110406ns, client: roaming1, node: n3, remove: k47}
  - {at: 2681867225ns, client: loyal1, node: n1, set: k28, size: 100}
  - {at: 2704000891ns, client: loyal2, node: n1, delete: k14}
  - {at: 2751681293ns, client: loyal1, node: n1, read: k25}
  - {at: 2776115461ns, client: loyal1, node: n1, read: k55}
  - {at: 2793073396ns, client: roaming2, node: n1, remove: k60}
  - {at: 2874704548ns, client: loyal1, node: n1, delete: k81}
  - {at: 2884768237ns, client: loyal2, node: n1, put: k15, size: 100}
  - {at: 2906139963ns, client: roaming1, node: n5, set: k9, size: 100}
  - {at: 2945345942ns, client: loyal1, node: n1, get: k74}
  - {at: 2968355023ns, client: loyal2, node: n1, put: k26, size: 100}
  - {at: 2985635750ns, client: loyal1, node: n1, get: k73}
  - {at: 3029769796ns, client: roaming1, node: n1, set: k38, size: 100}
  - {at: 3030477504ns, client: roaming2, node: n3, remove: k42}
  - {at: 3049284632ns, client: loyal2, node: n1, remove: k34}
  - {at: 3098927092ns, client: loyal1, node: n1, put: k9, size: 100}
  - {at: 3731152560ns, client: loyal1, node: n1, remove: k41}
  - {at: 3734013541ns, client: roaming1, node: n1, put: k12, size: 100}
  - {at: 3747652931ns, client: loyal2, node: n1, delete: k60}
  - {at: 3804944460ns, client: roaming2, node: n4, put: k4, size: 100}
  - {at: 3828965341ns, client: loyal1, node: n1, read: k18}
  - {at: 3845381532ns, client: loyal2, node: n1, get: k41}
  - {at: 3850230161ns, client: loyal2, node: n1, put: k74, size: 100}
  - {at: 3894824457ns, client: roaming1, node: n4, set: k16, size: 100}
  - {at: 3947560144ns, client: loyal1, node: n1, remove: k13}
  - {at: 3961428442ns, client: loyal2, node: n1, set: k37, size: 100}
  - {at: 3971521261ns, client: roaming2, node: n4, put: k41, size: 100}
  - {at: 4015649444ns, client: loyal2, node: n1, delete: k73}
  - {at: 4023405409ns, client: loyal1, node: n1, delete: k12}
  - {at: 4036405211ns, client: roaming1, node: n2, read: k7}
  - {at: 4066747338ns, client: roaming2, node: n5, set: k31, size: 100}
  - {at: 4089231834ns, client: loyal1, node: n1, get: k74}
  - {at: 4097558873ns, client: loyal2, node: n1, put: k37, size: 100}
  - {at: 4178954036ns, client: loyal2, node: n1, remove: k41}
  - {at: 4204113341ns, client: loyal1, node: n1, delete: k73}
  - {at: 4246596877ns, client: roaming1, node: n4, put: k35, size: 100}
  - {at: 4262945693ns, client: roaming2, node: n4, set: k55, size: 100}
  - {at: 4278937404ns, client: loyal1, node: n1, put: k56, size: 100}
  - {at: 4329985149ns, client: loyal2, node: n1, delete: k55}
  - {at: 4364005425ns, client: loyal1, node: n1, read: k29}
  - {at: 4381060066ns, client: loyal2, node: n1, set: k33, size: 100}
  - {at: 4398131548ns, client: roaming1, node: n4, put: k41, size: 100}
  - {at: 4454456693ns, client: loyal1, node: n1, get: k80}
  - {at: 4486376814ns, client: loyal1, node: n1, set: k23, size: 100}
  - {at: 4507512996ns, client: roaming2, node: n5, get: k36}
  - {at: 4511823482ns, client: loyal2, node: n1, put: k53, size: 100}
faults:
  - {at: 1549ms, kind: reweigh, nodes: n1}
  - {at: 1655ms, kind: partition, for: 614ms, groups: ["n1 loyal1 loyal2", "n2 n3 n4 n5"]}
  - {at: 2011ms, kind: keyspaces, cluster: {keyspace: {n: 3, r: 1, w: 3}}}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
