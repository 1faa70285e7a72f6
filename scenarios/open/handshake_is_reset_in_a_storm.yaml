# fails by: availability
# As handshake_is_reset_unnoticed, between n3 and n4. A write that needs both is refused.
name: handshake_is_reset_in_a_storm
duration: 8231176971ns
converge_within: 265200ms
seed_offset: 913031
cluster:
  nodes: 7
  keyspace: {n: 3, r: 1, w: 3, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 4
  vnodes: 4
  request_timeout: 400ms
  gossip_interval: 84ms
  suspect_after: 560ms
  dead_after: 1200ms
  reconnect_after: 136ms
  hedge_after: 122ms
  handoff_interval: 1420ms
  anti_entropy_interval: 600ms
  read_repair: true
  scan: cluster
  dbsize: cluster
  ask_all: true
  restart_after_halt: 110ms
  store: {sync: interval, sync_interval: 1300ms, log_segment: 64KiB, table: 32KiB}
  limits: {row_cache: 30, hints: 4KiB}
  node_settings:
    - {nodes: n1, clock: {offset: 3400ms}}
  auto_commit_after: 220ms
  founders: 5
network: {connection_timeout: 1820ms, link: {latency: {low: 400us, high: 22ms}}}
disk: {sync_latency: {low: 1ms, high: 34ms}, sector: 4KiB}
clients:
  - {name: a, count: 5, timeout: 4s, key_prefix: "qq:", keys: 60, context: last}
  - {name: b, count: 5, key_prefix: "qq:", keys: 60, context: fresh}
  - {name: side, count: 2, key_prefix: side, keys: 100}
operations:
  - {at: 26963943ns, client: b1, node: n6, set: "qq:45"}
  - {at: 99093462ns, client: a3, node: n3, set: "qq:17", size: 100}
  - {at: 126ms, client: side1, node: n6, remove: side0}
  - {at: 126ms, client: side2, node: n2, get: side0}
  - {at: 146908346ns, client: a5, node: n5, get: "qq:14"}
  - {at: 200127186ns, client: a2, node: n2, get: "qq:1"}
  - {at: 256543174ns, client: b1, node: n6, get: "qq:11"}
  - {at: 261925681ns, client: a2, node: n2, set: "qq:0", size: 100}
  - {at: 277275710ns, client: side1, node: n7, get: side0}
  - {at: 277835853ns, client: b2, node: n7, remove: "qq:55"}
  - {at: 294378079ns, client: b4, node: n2, get: "qq:19"}
  - {at: 313700544ns, client: a1, node: n1, get: "qq:24"}
  - {at: 313875567ns, client: side2, node: n7, get: side0}
  - {at: 320290373ns, client: b3, node: n1, get: "qq:24"}
  - {at: 336168701ns, client: a4, node: n4, set: "qq:3", size: 100}
  - {at: 356059971ns, client: b5, node: n3, set: "qq:0", size: 100}
  - {at: 377878003ns, client: b4, node: n2, get: "qq:2"}
  - {at: 403237344ns, client: a5, node: n5, get: "qq:1"}
  - {at: 429535154ns, client: b2, node: n7, set: "qq:26"}
  - {at: 429588682ns, client: a4, node: n4, set: "qq:0", size: 100}
  - {at: 432877058ns, client: side1, node: n7, get: side0}
  - {at: 435416233ns, client: a3, node: n3, get: "qq:5"}
  - {at: 463773120ns, client: side2, node: n7, get: side0}
  - {at: 507580854ns, client: b1, node: n6, set: "qq:18"}
  - {at: 515091055ns, client: a2, node: n2, set: "qq:13", size: 100}
  - {at: 567760413ns, client: a5, node: n5, get: "qq:9"}
  - {at: 580641803ns, client: b5, node: n3, get: "qq:5"}
  - {at: 582203308ns, client: side1, node: n1, get: side0}
  - {at: 584760823ns, client: a3, node: n3, get: "qq:42"}
  - {at: 594449211ns, client: b4, node: n2, set: "qq:29", size: 100}
  - {at: 621929982ns, client: side2, node: n2, set: side0, size: 100}
  - {at: 653429732ns, client: b2, node: n7, get: "qq:0"}
  - {at: 658020495ns, client: b3, node: n1, set: "qq:25", size: 100}
  - {at: 663647205ns, client: a4, node: n4, set: "qq:23", size: 100}
  - {at: 665597373ns, client: b5, node: n3, get: "qq:4"}
  - {at: 687590284ns, client: a1, node: n1, set: "qq:11", size: 100}
  - {at: 715581121ns, client: a5, node: n5, get: "qq:0"}
  - {at: 730126718ns, client: a3, node: n3, set: "qq:0", size: 100}
  - {at: 742544622ns, client: a2, node: n2, get: "qq:6"}
  - {at: 743068776ns, client: side1, node: n1, set: side1, size: 100}
  - {at: 786591955ns, client: a1, node: n1, get: "qq:2"}
  - {at: 813944660ns, client: side2, node: n4, set: side2, size: 100}
  - {at: 880451864ns, client: b1, node: n6, remove: "qq:0"}
  - {at: 1123170308ns, client: b4, node: n2, get: "qq:21"}
  - {at: 1123202810ns, client: a3, node: n3, get: "qq:11"}
  - {at: 1141851550ns, client: a1, node: n1, set: "qq:20", size: 100}
  - {at: 1184147762ns, client: side2, node: n4, set: side5, size: 100}
  - {at: 1202858679ns, client: b3, node: n1, set: "qq:0", size: 100}
  - {at: 1213585221ns, client: b4, node: n2, get: "qq:2"}
  - {at: 1221541998ns, client: b5, node: n3, get: "qq:5"}
  - {at: 1227731601ns, client: b2, node: n7, set: "qq:1"}
  - {at: 1234194084ns, client: a2, node: n2, set: "qq:23", size: 100}
  - {at: 1246694131ns, client: a5, node: n5, set: "qq:0", size: 100}
  - {at: 1250144428ns, client: side1, node: n2, set: side5, size: 100}
  - {at: 1250206034ns, client: a4, node: n4, get: "qq:0"}
  - {at: 1291834405ns, client: b1, node: n6, remove: "qq:40"}
  - {at: 1297941037ns, client: b2, node: n7, get: "qq:0"}
  - {at: 1322293623ns, client: a2, node: n2, get: "qq:16"}
  - {at: 1340719815ns, client: b5, node: n3, set: "qq:2", size: 100}
  - {at: 1341564310ns, client: a1, node: n1, get: "qq:22"}
  - {at: 1391092777ns, client: b4, node: n2, remove: "qq:54"}
  - {at: 1392995810ns, client: side2, node: n3, remove: side5}
  - {at: 1434456062ns, client: a4, node: n4, get: "qq:1"}
  - {at: 1434798276ns, client: side1, node: n3, get: side5}
  - {at: 1442723110ns, client: a1, node: n1, get: "qq:14"}
  - {at: 1454012192ns, client: b2, node: n7, set: "qq:0"}
  - {at: 1463546778ns, client: a4, node: n4, set: "qq:3", size: 100}
  - {at: 1474573607ns, client: a5, node: n5, get: "qq:23"}
  - {at: 1493578220ns, client: b3, node: n1, set: "qq:11", size: 100}
  - {at: 1502687022ns, client: b2, node: n7, set: "qq:2"}
  - {at: 1513445615ns, client: b5, node: n3, get: "qq:44"}
  - {at: 1546034020ns, client: b5, node: n3, set: "qq:14", size: 100}
  - {at: 1548691350ns, client: a3, node: n3, get: "qq:29"}
  - {at: 1569614994ns, client: a1, node: n1, get: "qq:8"}
  - {at: 1605363703ns, client: b1, node: n6, remove: "qq:14"}
  - {at: 1610527602ns, client: a2, node: n2, set: "qq:1", size: 100}
  - {at: 1613689297ns, client: side1, node: n2, remove: side1}
  - {at: 1650432345ns, client: side2, node: n3, remove: side5}
  - {at: 1702646995ns, client: a1, node: n1, get: "qq:0"}
  - {at: 1705757401ns, client: a4, node: n4, get: "qq:14"}
  - {at: 1709303210ns, client: a5, node: n5, set: "qq:2", size: 100}
  - {at: 1724495696ns, client: b5, node: n3, get: "qq:0"}
  - {at: 1830105608ns, client: a3, node: n3, get: "qq:2"}
  - {at: 1846255915ns, client: b2, node: n7, get: "qq:12"}
  - {at: 1887879769ns, client: a4, node: n4, get: "qq:15"}
  - {at: 1918233990ns, client: b4, node: n2, remove: "qq:1"}
  - {at: 1944430345ns, client: b3, node: n1, set: "qq:0", size: 100}
  - {at: 1944735601ns, client: side2, node: n2, remove: side5}
  - {at: 1951482755ns, client: a2, node: n2, get: "qq:0"}
  - {at: 1981683077ns, client: a5, node: n5, remove: "qq:38"}
  - {at: 1983754754ns, client: b1, node: n6, get: "qq:16"}
  - {at: 1992418806ns, client: side1, node: n7, set: side7}
  - {at: 2003943184ns, client: a2, node: n2, get: "qq:0"}
  - {at: 2030548114ns, client: a1, node: n1, set: "qq:45", size: 100}
  - {at: 2052570176ns, client: a1, node: n1, set: "qq:45", size: 100}
  - {at: 2055399263ns, client: a2, node: n2, get: "qq:0"}
  - {at: 2070980684ns, client: a3, node: n3, get: "qq:15"}
  - {at: 2077209205ns, client: b5, node: n3, get: "qq:0"}
  - {at: 2083501116ns, client: a1, node: n1, set: "qq:45", size: 100}
  - {at: 2089878261ns, client: side2, node: n5, remove: side6}
  - {at: 2121003908ns, client: b5, node: n3, set: "qq:22"}
  - {at: 2129972364ns, client: b3, node: n1, remove: "qq:27"}
  - {at: 2140829178ns, client: b4, node: n2, set: "qq:24", size: 100}
  - {at: 2141838113ns, client: a4, node: n4, get: "qq:12"}
  - {at: 2149151857ns, client: side1, node: n1, set: side7, size: 100}
  - {at: 2153265870ns, client: b2, node: n7, get: "qq:33"}
  - {at: 2217905943ns, client: a5, node: n5, get: "qq:6"}
  - {at: 2237658321ns, client: b3, node: n1, get: "qq:9"}
  - {at: 2241249887ns, client: a5, node: n5, get: "qq:25"}
  - {at: 2286675648ns, client: side2, node: n5, set: side5}
  - {at: 2293436701ns, client: a1, node: n1, set: "qq:2", size: 100}
  - {at: 2298758550ns, client: a5, node: n5, set: "qq:8"}
  - {at: 2311360235ns, client: a2, node: n2, set: "qq:9"}
  - {at: 2312364930ns, client: b5, node: n3, get: "qq:12"}
  - {at: 2313070625ns, client: side1, node: n7, get: side1}
  - {at: 2314802776ns, client: a1, node: n1, set: "qq:2", size: 100}
  - {at: 2342003633ns, client: a1, node: n1, set: "qq:2", size: 100}
  - {at: 2356477978ns, client: b1, node: n6, get: "qq:7"}
  - {at: 2359963150ns, client: a5, node: n5, set: "qq:13"}
  - {at: 2377237411ns, client: a3, node: n3, get: "qq:12"}
  - {at: 2378675312ns, client: b4, node: n2, get: "qq:40"}
  - {at: 2381500741ns, client: b3, node: n1, get: "qq:0"}
  - {at: 2398881372ns, client: a2, node: n2, set: "qq:1"}
  - {at: 2444559142ns, client: a1, node: n1, set: "qq:2", size: 100}
  - {at: 2444718217ns, client: side2, node: n5, get: side1}
  - {at: 2448524804ns, client: b3, node: n1, get: "qq:0"}
  - {at: 2463744272ns, client: side1, node: n1, set: side0, size: 100}
  - {at: 2463875740ns, client: b2, node: n7, set: "qq:30"}
  - {at: 2470296916ns, client: a1, node: n1, set: "qq:2", size: 100}
  - {at: 2475998716ns, client: a2, node: n2, get: "qq:6"}
  - {at: 2480340307ns, client: a1, node: n1, set: "qq:2", size: 100}
  - {at: 2506165657ns, client: b1, node: n6, get: "qq:1"}
  - {at: 2514265168ns, client: a4, node: n4, remove: "qq:14"}
  - {at: 2525257408ns, client: b4, node: n2, get: "qq:4"}
  - {at: 2551742886ns, client: b3, node: n1, set: "qq:6", size: 100}
  - {at: 2558148607ns, client: a1, node: n1, set: "qq:8", size: 100}
  - {at: 2562105511ns, client: a5, node: n5, set: "qq:0"}
  - {at: 2578308673ns, client: side2, node: n3, get: side1}
  - {at: 2593897976ns, client: a5, node: n5, get: "qq:11"}
  - {at: 2597011953ns, client: a1, node: n1, set: "qq:8", size: 100}
  - {at: 2622490955ns, client: side1, node: n7, set: side8}
  - {at: 2628475879ns, client: a1, node: n1, set: "qq:8", size: 100}
  - {at: 2672392307ns, client: a4, node: n4, remove: "qq:14"}
  - {at: 2713189555ns, client: a5, node: n5, get: "qq:3"}
  - {at: 2726431186ns, client: b3, node: n1, set: "qq:6", size: 100}
  - {at: 2742600894ns, client: a4, node: n4, remove: "qq:14"}
  - {at: 2745619744ns, client: b1, node: n6, remove: "qq:5"}
  - {at: 2752163849ns, client: side2, node: n6, set: side9}
  - {at: 2755859109ns, client: a5, node: n5, set: "qq:14"}
  - {at: 2765400973ns, client: side1, node: n2, set: side10, size: 100}
  - {at: 2787032464ns, client: b4, node: n2, set: "qq:8", size: 100}
  - {at: 2798752405ns, client: b2, node: n7, get: "qq:0"}
  - {at: 2829306457ns, client: b1, node: n6, get: "qq:59"}
  - {at: 2837929094ns, client: b5, node: n3, get: "qq:6"}
  - {at: 2856497186ns, client: a2, node: n2, set: "qq:3", size: 100}
  - {at: 2872449393ns, client: a5, node: n5, get: "qq:44"}
  - {at: 2876712991ns, client: a3, node: n3, set: "qq:21", size: 100}
  - {at: 2901175938ns, client: b3, node: n1, get: "qq:29"}
  - {at: 2901431135ns, client: side2, node: n4, set: side11, size: 100}
  - {at: 2938350326ns, client: a4, node: n4, get: "qq:12"}
  - {at: 2949355235ns, client: a1, node: n1, set: "qq:0", size: 100}
  - {at: 2973142714ns, client: a5, node: n5, get: "qq:5"}
  - {at: 2977372315ns, client: b5, node: n3, set: "qq:22", size: 100}
  - {at: 2990620436ns, client: a1, node: n1, set: "qq:0", size: 100}
  - {at: 3020290814ns, client: a1, node: n1, set: "qq:0", size: 100}
  - {at: 3030491357ns, client: a3, node: n3, set: "qq:21", size: 100}
  - {at: 3046367108ns, client: b4, node: n2, set: "qq:2", size: 100}
  - {at: 3046996372ns, client: b2, node: n7, remove: "qq:2"}
  - {at: 3052298194ns, client: a2, node: n2, remove: "qq:15"}
  - {at: 3062849440ns, client: side1, node: n4, remove: side11}
  - {at: 3089173055ns, client: b5, node: n3, get: "qq:6"}
  - {at: 3093965662ns, client: b1, node: n6, get: "qq:55"}
  - {at: 3177365635ns, client: a3, node: n3, set: "qq:21", size: 100}
  - {at: 3183529792ns, client: b5, node: n3, get: "qq:14"}
  - {at: 3210524826ns, client: side2, node: n2, set: side12, size: 100}
  - {at: 3232053360ns, client: b4, node: n2, get: "qq:24"}
  - {at: 3257689709ns, client: b3, node: n1, set: "qq:1", size: 100}
  - {at: 3309499765ns, client: b3, node: n1, get: "qq:0"}
  - {at: 3337699551ns, client: a4, node: n4, set: "qq:17", size: 100}
  - {at: 3342431579ns, client: a1, node: n1, set: "qq:17", size: 100}
  - {at: 3347291320ns, client: b5, node: n3, get: "qq:58"}
  - {at: 3352440313ns, client: a1, node: n1, set: "qq:17", size: 100}
  - {at: 3355294058ns, client: a2, node: n2, get: "qq:29"}
  - {at: 3355494349ns, client: a5, node: n5, set: "qq:6", size: 100}
  - {at: 3365092291ns, client: a1, node: n1, set: "qq:17", size: 100}
  - {at: 3381972137ns, client: side1, node: n4, set: side13, size: 100}
  - {at: 3433401664ns, client: b2, node: n7, get: "qq:22"}
  - {at: 3442805420ns, client: a1, node: n1, remove: "qq:0"}
  - {at: 3456528483ns, client: a1, node: n1, remove: "qq:0"}
  - {at: 3464165155ns, client: a1, node: n1, remove: "qq:0"}
  - {at: 3472626402ns, client: b5, node: n3, set: "qq:0", size: 100}
  - {at: 3475779436ns, client: side2, node: n1, remove: side12}
  - {at: 3485705238ns, client: b1, node: n6, get: "qq:8"}
  - {at: 3497800366ns, client: b4, node: n2, get: "qq:6"}
  - {at: 3514959284ns, client: b3, node: n1, get: "qq:4"}
  - {at: 3529784773ns, client: a3, node: n3, set: "qq:1", size: 100}
  - {at: 3555305342ns, client: side1, node: n3, set: side14, size: 100}
  - {at: 3594964661ns, client: b4, node: n2, set: "qq:12", size: 100}
  - {at: 3637250861ns, client: b2, node: n7, get: "qq:2"}
  - {at: 3637558360ns, client: side2, node: n4, set: side15, size: 100}
  - {at: 3661728014ns, client: a5, node: n5, set: "qq:6", size: 100}
  - {at: 3670353851ns, client: b1, node: n6, get: "qq:18"}
  - {at: 3670640404ns, client: a5, node: n5, set: "qq:6", size: 100}
  - {at: 3682685823ns, client: a2, node: n2, set: "qq:1", size: 100}
  - {at: 3695916010ns, client: a3, node: n3, set: "qq:9", size: 100}
  - {at: 3711015843ns, client: b4, node: n2, set: "qq:1", size: 100}
  - {at: 3716094688ns, client: a1, node: n1, set: "qq:1", size: 100}
  - {at: 3729881664ns, client: a4, node: n4, set: "qq:37", size: 100}
  - {at: 3751494105ns, client: b5, node: n3, get: "qq:38"}
  - {at: 3761571595ns, client: side1, node: n4, remove: side13}
  - {at: 3763985012ns, client: a2, node: n2, get: "qq:9"}
  - {at: 3792290141ns, client: a3, node: n3, set: "qq:7", size: 100}
  - {at: 3821320556ns, client: b4, node: n2, get: "qq:1"}
  - {at: 3840434740ns, client: b5, node: n3, get: "qq:50"}
  - {at: 3866533800ns, client: b3, node: n1, get: "qq:6"}
  - {at: 3903502965ns, client: b1, node: n6, get: "qq:7"}
  - {at: 3930373319ns, client: side2, node: n4, set: side9, size: 100}
  - {at: 3937987414ns, client: b4, node: n2, set: "qq:24", size: 100}
  - {at: 3944161878ns, client: side1, node: n1, set: side16, size: 100}
  - {at: 4003718480ns, client: b2, node: n7, get: "qq:0"}
  - {at: 4026544467ns, client: a1, node: n1, set: "qq:3", size: 100}
  - {at: 4070824796ns, client: a5, node: n5, remove: "qq:2"}
  - {at: 4077584542ns, client: b3, node: n1, set: "qq:28", size: 100}
  - {at: 4104131894ns, client: a3, node: n3, set: "qq:5", size: 100}
  - {at: 4118047131ns, client: b2, node: n7, get: "qq:45"}
  - {at: 4136383831ns, client: a2, node: n2, get: "qq:16"}
  - {at: 4142366074ns, client: a4, node: n4, set: "qq:2", size: 100}
  - {at: 4155619268ns, client: side2, node: n6, remove: side9}
  - {at: 4158463437ns, client: side1, node: n2, set: side17, size: 100}
  - {at: 4159674066ns, client: b4, node: n2, get: "qq:22"}
  - {at: 4180757865ns, client: b5, node: n3, get: "qq:0"}
  - {at: 4181634848ns, client: a3, node: n3, set: "qq:41", size: 100}
  - {at: 4186572999ns, client: a1, node: n1, set: "qq:11", size: 100}
  - {at: 4215080292ns, client: a5, node: n5, set: "qq:16", size: 100}
  - {at: 4217629431ns, client: b1, node: n6, set: "qq:1"}
  - {at: 4273244235ns, client: b2, node: n7, get: "qq:1"}
  - {at: 4276287358ns, client: a1, node: n1, set: "qq:11", size: 100}
  - {at: 4283952033ns, client: a5, node: n5, set: "qq:16", size: 100}
  - {at: 4287311912ns, client: a2, node: n2, get: "qq:9"}
  - {at: 4297266570ns, client: side2, node: n4, get: side17}
  - {at: 4330657726ns, client: side1, node: n5, get: side12}
  - {at: 4342695876ns, client: a2, node: n2, get: "qq:9"}
  - {at: 4344757762ns, client: b2, node: n7, set: "qq:1"}
  - {at: 4352876238ns, client: a4, node: n4, set: "qq:2", size: 100}
  - {at: 4357558041ns, client: b4, node: n2, get: "qq:5"}
  - {at: 4371498503ns, client: a5, node: n5, set: "qq:16", size: 100}
  - {at: 4379205666ns, client: a4, node: n4, set: "qq:2", size: 100}
  - {at: 4399011969ns, client: a4, node: n4, set: "qq:2", size: 100}
  - {at: 4399710733ns, client: b1, node: n6, remove: "qq:2"}
  - {at: 4403951709ns, client: a2, node: n2, get: "qq:9"}
  - {at: 4456065975ns, client: b4, node: n2, get: "qq:4"}
  - {at: 4474561325ns, client: a4, node: n4, get: "qq:1"}
  - {at: 4479270573ns, client: side2, node: n1, set: side18, size: 100}
  - {at: 4505621294ns, client: side1, node: n2, set: side16, size: 100}
  - {at: 4514928899ns, client: a4, node: n4, get: "qq:1"}
  - {at: 4526838407ns, client: b3, node: n1, get: "qq:29"}
  - {at: 4552836924ns, client: b4, node: n2, get: "qq:0"}
  - {at: 4596633760ns, client: a4, node: n4, get: "qq:1"}
  - {at: 4597447091ns, client: b3, node: n1, get: "qq:32"}
  - {at: 4657692546ns, client: a1, node: n1, set: "qq:11", size: 100}
  - {at: 4691355970ns, client: side1, node: n6, set: side19}
  - {at: 4692411468ns, client: a5, node: n5, get: "qq:2"}
  - {at: 4697953560ns, client: b2, node: n7, get: "qq:0"}
  - {at: 4705788245ns, client: b1, node: n6, get: "qq:12"}
  - {at: 4730390837ns, client: a4, node: n4, get: "qq:2"}
  - {at: 4781148324ns, client: a4, node: n4, get: "qq:2"}
  - {at: 4810645329ns, client: a4, node: n4, get: "qq:2"}
  - {at: 8181635848ns, client: a3, node: n3, set: "qq:41", size: 100}
  - {at: 8230178971ns, client: a3, node: n3, set: "qq:41", size: 100}
faults:
  - {at: 518ms, kind: arrive, nodes: n7}
  - {at: 740ms, kind: pause, nodes: marked, for: 380ms, when: {mark: ballot_accepted}}
  - at: 864ms
    kind: partition
    for: 90ms
    groups: [marked, "n1 n2 n3 n4 n5 n6 n7"]
    when: {mark: read_repair_lost, delay: 8200us}
  - {at: 1568ms, kind: crash, nodes: marked, for: 440ms, how: power, when: {mark: read_repair_lost}}
  - {at: 1622ms, kind: short_memory, nodes: n1, for: 1940ms}
  - {at: 1750ms, kind: arrive, nodes: n6}
  - {at: 1806ms, kind: stop, nodes: "n3 n5", for: 240ms}
  - {at: 1812ms, kind: stop, nodes: n3, for: 440ms}
  - at: 1844ms
    kind: link
    from: "n3 n4"
    to: "n1 n2 n3 n4 n5 n6 n7"
    for: 36ms
    one_way: true
    link: {latency: {low: 60ms}}
  - {at: 1846ms, kind: slow, nodes: n1, for: 600ms, step_cost: {low: 3800us}}
  - {at: 1862ms, kind: arrive, nodes: n7}
  - {at: 1894ms, kind: clock_freeze, nodes: n2, for: 240ms}
  - at: 1910ms
    kind: crash
    nodes: marked
    for: 32ms
    how: power
    when: {mark: session_pushes, delay: 3800us}
  - {at: 1914ms, kind: slow, nodes: "n1 n3", for: 24ms, step_cost: {low: 7400us}}
  - {at: 1980ms, kind: slow, nodes: n3, for: 28ms, step_cost: {low: 10400us}}
  - {at: 2026ms, kind: slow, nodes: n4, for: 600ms, step_cost: {low: 10400us}}
  - {at: 2134ms, kind: clock_freeze, nodes: n1, for: 140ms}
  - {at: 2146ms, kind: stop, nodes: n5, for: 640ms}
  - at: 2204ms
    kind: pause
    nodes: marked
    for: 44ms
    when: {mark: paxos_promise_made, delay: 60ms}
  - {at: 2208ms, kind: arrive, nodes: n7}
  - {at: 2260ms, kind: stop, nodes: n2, for: 136ms}
  - at: 2268ms
    kind: partition
    for: 44ms
    groups: [marked, "n1 n2 n3 n4 n5 n6 n7"]
    when: {mark: paxos_promise_made, delay: 14400us}
  - at: 2276ms
    kind: cut
    from: marked
    to: "n1 n2 n3 n4 n5 n6 n7"
    when: {mark: read_repairs_first}
  - {at: 2278ms, kind: arrive, nodes: n7}
  - {at: 2306ms, kind: stop, nodes: marked, for: 50ms, when: {mark: read_hedged}}
  - {at: 2332ms, kind: slow, nodes: n3, for: 84ms, step_cost: {low: 2200us}}
  - {at: 2332ms, kind: slow, nodes: n2, for: 54ms, step_cost: {low: 30ms}}
  - at: 4180ms
    kind: pause
    nodes: "n1 n2 n3 n4 n5 n6 n7"
    for: 580ms
    when: {mark: write_meets_newer}
  - at: 4220ms
    kind: pause
    nodes: "n1 n2 n3 n4 n5 n6 n7"
    for: 42ms
    when: {mark: write_meets_newer}
  - at: 4246ms
    kind: cut
    from: marked
    to: "n1 n2 n3 n4 n5 n6 n7"
    when: {mark: read_repairs_first}
  - at: 4264ms
    kind: link
    from: "n1 n2 n3 n4 n5 n6 n7"
    to: n1
    for: 140ms
    link: {latency: {low: 200ms}}
  - at: 4374ms
    kind: cut
    from: marked
    to: "n1 n2 n3 n4 n5 n6 n7"
    when: {mark: read_repairs_first}
  - at: 4384ms
    kind: cut
    from: marked
    to: "n1 n2 n3 n4 n5 n6 n7"
    when: {mark: read_repairs_first}
  - {at: 4410ms, kind: clock_step, nodes: n4, by: 26000000ms}
  - {at: 4428ms, kind: stop, nodes: n5, for: 80ms}
  - {at: 4442ms, kind: stop, nodes: marked, for: 760ms, when: {mark: write_forwarded}}
  - {at: 4460ms, kind: clock_drift, nodes: n3, for: 30ms, drift_per_million: -2000}
  - at: 4466ms
    kind: crash
    nodes: marked
    for: 220ms
    how: power
    when: {mark: hint_stored, delay: 100ms}
  - {at: 4478ms, kind: clock_freeze, nodes: n1, for: 32ms}
  - {at: 4536ms, kind: slow, nodes: n4, for: 220ms, step_cost: {low: 3800us}}
  - at: 4554ms
    kind: crash
    nodes: marked
    for: 84ms
    how: power
    when: {mark: hint_stored, delay: 100ms}
  - {at: 4556ms, kind: clock_drift, nodes: n5, for: 340ms, drift_per_million: -2000}
  - at: 4634ms
    kind: crash
    nodes: marked
    for: 110ms
    how: power
    when: {mark: hint_stored, delay: 100ms}
  - {at: 4686ms, kind: stop, nodes: n1, for: 178ms}
  - at: 4690ms
    kind: crash
    nodes: marked
    for: 500ms
    how: power
    when: {mark: hint_stored, delay: 100ms}
  - {at: 4800ms, kind: audit}
expect: {activity: off, marks: [read_repair_lost, query_link_lost, session_stopped]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
