# A read with r = 3 waits for the disk of n3, which meanwhile learns that it is no longer read from.
# The coordinator has not heard of that map. It must get it, and ask the next replicas.
name: read_waits_into_the_joint_phase
duration: 16800ms
converge_within: 4m
seed_offset: 236747
cluster:
  nodes: 4
  keyspace:
    n: 3
    r: 2
    w: 2
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    atomicity: best_effort
  partitions: 4
  vnodes: 1
  placement: ring
  request_timeout: 400ms
  gossip_interval: 178ms
  suspect_after: 540ms
  dead_after: 1580ms
  handoff_interval: 240ms
  anti_entropy_interval: 1s
  read_repair: false
  scan: cluster
  restart_after_halt: 280ms
  store:
    sync: always
    sync_interval: 52ms
    log_segment: 64KiB
    memtable: 1KiB
    table: 16KiB
    block: 512
    cache: 1KiB
  node_settings:
    - {nodes: n2, step_cost: {low: 10us, high: 3600us}}
  reconnect_after: 38ms
  hedge_after: 0
  founders: 3
network: {connection_timeout: 780ms, link: {latency: {low: 400us, high: 22ms}}}
disk:
  write_latency: {low: 3ms}
  unsynced: lost
  read_latency: {low: 2ms, high: 56ms}
  sync_latency: {low: 2ms, high: 36ms}
clients:
  - {name: a, count: 3, timeout: 220ms, key_prefix: "mc:", keys: 200, context: last}
  - {name: b, count: 3, timeout: 6200ms, key_prefix: "mc:", keys: 200, context: fresh}
  - {name: side, count: 2, key_prefix: side, keys: 100}
operations:
  - {at: 72036826ns, client: a1, node: n1, setnx: "mc:0", size: 100}
  - {at: 191465216ns, client: a2, node: n2, setnx: "mc:1", size: 100}
  - {at: 220ms, client: side1, node: n4, get: side0}
  - {at: 220ms, client: side2, node: n4, get: side0}
  - {at: 286551602ns, client: a3, node: n3, setnx: "mc:2", size: 100}
  - {at: 333001361ns, client: b2, node: n1, setnx: "mc:0", size: 100}
  - {at: 358176527ns, client: b1, node: n4, setnx: "mc:1"}
  - {at: 442070178ns, client: b3, node: n2, setnx: "mc:2", size: 100}
  - {at: 462044910ns, client: side2, node: n3, remove: side0}
  - {at: 475426182ns, client: side1, node: n3, set: side1, size: 100}
  - {at: 494276425ns, client: a2, node: n2, setnx: "mc:3", size: 100}
  - {at: 695535983ns, client: b3, node: n2, setnx: "mc:3", size: 100}
  - {at: 759708459ns, client: a1, node: n4, setnx: "mc:4"}
  - {at: 774519075ns, client: side1, node: n2, set: side2, size: 100}
  - {at: 789883928ns, client: side2, node: n3, get: side0}
  - {at: 840988170ns, client: b1, node: n4, setnx: "mc:0"}
  - {at: 885517496ns, client: a2, node: n2, setnx: "mc:5", size: 100}
  - {at: 904213667ns, client: a3, node: n3, setnx: "mc:6", size: 100}
  - {at: 948598869ns, client: b2, node: n1, setnx: "mc:4", size: 100}
  - {at: 1060016245ns, client: side2, node: n3, set: side3, size: 100}
  - {at: 1067851769ns, client: b3, node: n2, setnx: "mc:5", size: 100}
  - {at: 1134839572ns, client: side1, node: n1, get: side2}
  - {at: 1146012719ns, client: a1, node: n2, setnx: "mc:7", size: 100}
  - {at: 1151529512ns, client: b1, node: n4, setnx: "mc:6"}
  - {at: 1296866438ns, client: b2, node: n1, setnx: "mc:7", size: 100}
  - {at: 1316689632ns, client: a3, node: n3, setnx: "mc:6", size: 100}
  - {at: 1326598480ns, client: b3, node: n2, setnx: "mc:8", size: 100}
  - {at: 1353809351ns, client: side2, node: n2, set: side3, size: 100}
  - {at: 1410778085ns, client: a2, node: n2, setnx: "mc:8", size: 100}
  - {at: 1439928798ns, client: side1, node: n2, set: side4, size: 100}
  - {at: 1505877559ns, client: a1, node: n2, setnx: "mc:9", size: 100}
  - {at: 1516418163ns, client: b1, node: n4, setnx: "mc:9"}
  - {at: 1550685533ns, client: b2, node: n1, setnx: "mc:3", size: 100}
  - {at: 1668889259ns, client: b3, node: n2, setnx: "mc:10", size: 100}
  - {at: 1693535658ns, client: b1, node: n4, setnx: "mc:11"}
  - {at: 1694827245ns, client: side2, node: n3, set: side5, size: 100}
  - {at: 1792834715ns, client: side1, node: n2, get: side5}
  - {at: 1815165199ns, client: a3, node: n3, setnx: "mc:10", size: 100}
  - {at: 1827481959ns, client: a2, node: n2, setnx: "mc:11", size: 100}
  - {at: 1900297688ns, client: a1, node: n2, setnx: "mc:12", size: 100}
  - {at: 1970435793ns, client: side2, node: n3, set: side6, size: 100}
  - {at: 1987356058ns, client: b2, node: n1, setnx: "mc:12", size: 100}
  - {at: 2032464103ns, client: b1, node: n4, setnx: "mc:13"}
  - {at: 2039268798ns, client: b3, node: n2, setnx: "mc:14", size: 100}
  - {at: 2076022918ns, client: side1, node: n4, remove: side2}
  - {at: 2124399464ns, client: b2, node: n1, setnx: "mc:15", size: 100}
  - {at: 2132318144ns, client: a2, node: n1, setnx: "mc:12", size: 100}
  - {at: 2328992060ns, client: b3, node: n2, setnx: "mc:16", size: 100}
  - {at: 2330111657ns, client: side2, node: n3, get: side2}
  - {at: 2337091890ns, client: side1, node: n2, get: side0}
  - {at: 2393296985ns, client: a3, node: n3, setnx: "mc:13", size: 100}
  - {at: 2453623117ns, client: a1, node: n2, setnx: "mc:14", size: 100}
  - {at: 2490422093ns, client: b1, node: n4, setnx: "mc:10"}
  - {at: 2547248248ns, client: a3, node: n3, setnx: "mc:15", size: 100}
  - {at: 2577457472ns, client: side2, node: n2, set: side7, size: 100}
  - {at: 2588463722ns, client: b2, node: n1, setnx: "mc:17", size: 100}
  - {at: 2613770994ns, client: side1, node: n1, remove: side6}
  - {at: 2764780071ns, client: a1, node: n1, setnx: "mc:16", size: 100}
  - {at: 2767285706ns, client: a2, node: n4, setnx: "mc:17"}
  - {at: 2814346823ns, client: b2, node: n1, setnx: "mc:18", size: 100}
  - {at: 2865665610ns, client: b3, node: n2, setnx: "mc:16", size: 100}
  - {at: 2898542145ns, client: a2, node: n1, setnx: "mc:18", size: 100}
  - {at: 2949684500ns, client: side1, node: n2, set: side8, size: 100}
  - {at: 2960840740ns, client: side2, node: n1, set: side9, size: 100}
  - {at: 2965772693ns, client: b1, node: n4, setnx: "mc:19"}
  - {at: 3100846474ns, client: a2, node: n1, setnx: "mc:19", size: 100}
  - {at: 3189744831ns, client: a3, node: n2, setnx: "mc:20", size: 100}
  - {at: 3285635149ns, client: a1, node: n4, setnx: "mc:20"}
  - {at: 3316491188ns, client: a2, node: n1, setnx: "mc:17", size: 100}
  - {at: 3319721623ns, client: side2, node: n1, get: side9}
  - {at: 3320283638ns, client: b1, node: n4, setnx: "mc:13"}
  - {at: 3323431058ns, client: side1, node: n4, get: side5}
  - {at: 3336337236ns, client: b3, node: n2, setnx: "mc:20", size: 100}
  - {at: 3400802594ns, client: a1, node: n1, setnx: "mc:21", size: 100}
  - {at: 3415077539ns, client: b2, node: n1, setnx: "mc:3", size: 100}
  - {at: 3480058881ns, client: b3, node: n2, setnx: "mc:21", size: 100}
  - {at: 3532902472ns, client: a3, node: n1, setnx: "mc:22", size: 100}
  - {at: 3551659796ns, client: side1, node: n2, get: side9}
  - {at: 3575633856ns, client: a2, node: n3, setnx: "mc:23", size: 100}
  - {at: 3584381608ns, client: side2, node: n1, set: side10, size: 100}
  - {at: 3601837216ns, client: b1, node: n4, setnx: "mc:22"}
  - {at: 3666211940ns, client: b1, node: n4, setnx: "mc:23"}
  - {at: 3692689717ns, client: a1, node: n1, setnx: "mc:24", size: 100}
  - {at: 3874516412ns, client: side2, node: n4, remove: side8}
  - {at: 3875016900ns, client: b2, node: n1, setnx: "mc:12"}
  - {at: 3895928603ns, client: side1, node: n3, set: side11}
  - {at: 4031619350ns, client: b1, node: n4, setnx: "mc:24"}
  - {at: 4037218045ns, client: b3, node: n2, setnx: "mc:25"}
  - {at: 4057358928ns, client: a3, node: n2, setnx: "mc:19"}
  - {at: 4112335837ns, client: a2, node: n2, setnx: "mc:5"}
  - {at: 4122738976ns, client: side2, node: n3, set: side12}
  - {at: 4124551883ns, client: side1, node: n1, get: side6}
  - {at: 4178427254ns, client: b2, node: n1, setnx: "mc:23"}
  - {at: 4204829663ns, client: a1, node: n2, setnx: "mc:25", size: 100}
  - {at: 4246638858ns, client: a2, node: n3, setnx: "mc:26", size: 100}
  - {at: 4286616538ns, client: b1, node: n4, setnx: "mc:23"}
  - {at: 4343393038ns, client: b3, node: n2, setnx: "mc:26", size: 100}
  - {at: 4344153963ns, client: b1, node: n4, setnx: "mc:27"}
  - {at: 4374713588ns, client: side2, node: n2, set: side13, size: 100}
  - {at: 4378845371ns, client: side1, node: n4, remove: side7}
  - {at: 4391341054ns, client: b2, node: n1, setnx: "mc:28", size: 100}
  - {at: 4406749885ns, client: a3, node: n1, setnx: "mc:27", size: 100}
  - {at: 4564093446ns, client: a1, node: n3, setnx: "mc:28", size: 100}
  - {at: 4604132823ns, client: side1, node: n2, remove: side8}
  - {at: 4675339466ns, client: b1, node: n4, setnx: "mc:29"}
  - {at: 4779626669ns, client: a2, node: n4, setnx: "mc:29"}
  - {at: 4933151608ns, client: b1, node: n4, setnx: "mc:30"}
  - {at: 5031510666ns, client: a1, node: n1, setnx: "mc:30", size: 100}
  - {at: 5051048147ns, client: a2, node: n1, setnx: "mc:31", size: 100}
  - {at: 5131555989ns, client: a3, node: n2, setnx: "mc:13", size: 100}
  - {at: 5182388427ns, client: b1, node: n4, setnx: "mc:31"}
  - {at: 5276647348ns, client: a1, node: n2, setnx: "mc:32", size: 100}
  - {at: 5289259794ns, client: side1, node: n3, set: side13, size: 100}
  - {at: 5293121026ns, client: side2, node: n2, set: side14, size: 100}
  - {at: 5354172569ns, client: a3, node: n2, setnx: "mc:31", size: 100}
  - {at: 5389577406ns, client: b1, node: n4, setnx: "mc:32"}
  - {at: 5401407682ns, client: b3, node: n2, setnx: "mc:33", size: 100}
  - {at: 5548907417ns, client: b2, node: n1, setnx: "mc:34", size: 100}
  - {at: 5559116228ns, client: b1, node: n4, setnx: "mc:34"}
  - {at: 5579812089ns, client: side1, node: n3, set: side15, size: 100}
  - {at: 5587344174ns, client: side2, node: n3, set: side14, size: 100}
  - {at: 5609835511ns, client: b3, node: n2, setnx: "mc:35", size: 100}
  - {at: 5627698296ns, client: a1, node: n1, setnx: "mc:30", size: 100}
  - {at: 5677747741ns, client: a2, node: n2, setnx: "mc:33", size: 100}
  - {at: 5742772269ns, client: b1, node: n4, setnx: "mc:34"}
  - {at: 5790527272ns, client: a2, node: n2, setnx: "mc:34", size: 100}
  - {at: 5895371503ns, client: b2, node: n1, setnx: "mc:36", size: 100}
  - {at: 5898311762ns, client: b1, node: n4, setnx: "mc:37"}
  - {at: 5898801932ns, client: a3, node: n1, setnx: "mc:35", size: 100}
  - {at: 5925266181ns, client: side1, node: n3, set: side16, size: 100}
  - {at: 5936654514ns, client: b1, node: n4, setnx: "mc:38"}
  - {at: 5970870507ns, client: b3, node: n2, setnx: "mc:39", size: 100}
  - {at: 6002486566ns, client: side2, node: n4, get: side11}
  - {at: 6188329343ns, client: a3, node: n2, setnx: "mc:35", size: 100}
  - {at: 6236603324ns, client: b1, node: n4, setnx: "mc:40"}
  - {at: 6253701198ns, client: side2, node: n2, get: side6}
  - {at: 6303722937ns, client: a1, node: n3, setnx: "mc:35"}
  - {at: 6425436719ns, client: b2, node: n1, setnx: "mc:29", size: 100}
  - {at: 6467720497ns, client: a2, node: n4, setnx: "mc:35"}
  - {at: 6604258873ns, client: a1, node: n2, setnx: "mc:36", size: 100}
  - {at: 6660939625ns, client: a2, node: n3, setnx: "mc:37"}
  - {at: 6679192861ns, client: a3, node: n3, setnx: "mc:38"}
  - {at: 6734408415ns, client: a2, node: n1, setnx: "mc:34", size: 100}
  - {at: 6746599188ns, client: b1, node: n4, setnx: "mc:41"}
  - {at: 6767787662ns, client: b3, node: n2, setnx: "mc:33", size: 100}
  - {at: 6841547516ns, client: b1, node: n4, setnx: "mc:42"}
  - {at: 6892604730ns, client: side2, node: n3, remove: side15}
  - {at: 6908508870ns, client: b3, node: n2, setnx: "mc:43", size: 100}
  - {at: 6925266181ns, client: side1, node: n2, set: side16, size: 100}
  - {at: 6960285359ns, client: a1, node: n4, setnx: "mc:39"}
  - {at: 6962022845ns, client: a3, node: n4, setnx: "mc:35"}
  - {at: 7041770744ns, client: a3, node: n3, setnx: "mc:37"}
  - {at: 7074669846ns, client: a3, node: n2, setnx: "mc:40", size: 100}
  - {at: 7105187574ns, client: a2, node: n4, setnx: "mc:40"}
  - {at: 7151478971ns, client: b1, node: n4, setnx: "mc:44"}
  - {at: 7164735745ns, client: side1, node: n2, get: side14}
  - {at: 7223465133ns, client: b2, node: n1, setnx: "mc:45", size: 100}
  - {at: 7337143269ns, client: b3, node: n2, setnx: "mc:46", size: 100}
  - {at: 7381431566ns, client: a1, node: n2, setnx: "mc:41", size: 100}
  - {at: 7412248805ns, client: side1, node: n3, set: side17}
  - {at: 7491912444ns, client: a2, node: n1, setnx: "mc:33", size: 100}
  - {at: 7515170545ns, client: b1, node: n4, setnx: "mc:47"}
  - {at: 7638149728ns, client: a3, node: n3, setnx: "mc:42"}
  - {at: 7651720238ns, client: side1, node: n1, set: side18, size: 100}
  - {at: 7672269635ns, client: b2, node: n1, setnx: "mc:48", size: 100}
  - {at: 7725652415ns, client: b1, node: n4, setnx: "mc:49"}
  - {at: 7736318269ns, client: a1, node: n1, setnx: "mc:43", size: 100}
  - {at: 7823616030ns, client: b1, node: n4, setnx: "mc:50"}
  - {at: 7829869466ns, client: b2, node: n1, setnx: "mc:51", size: 100}
  - {at: 7892604730ns, client: side2, node: n1, set: side19, size: 100}
  - {at: 7894643038ns, client: a3, node: n4, setnx: "mc:44"}
  - {at: 7931943243ns, client: side1, node: n4, set: side20}
  - {at: 7938673586ns, client: a2, node: n2, setnx: "mc:45"}
  - {at: 8006239155ns, client: b1, node: n4, setnx: "mc:52"}
  - {at: 8031973487ns, client: b3, node: n2, setnx: "mc:19"}
  - {at: 8066714570ns, client: a2, node: n4, setnx: "mc:43"}
  - {at: 8115700358ns, client: a1, node: n4, setnx: "mc:46"}
  - {at: 8150440448ns, client: side2, node: n4, set: side18}
  - {at: 8175109331ns, client: side1, node: n1, set: side21}
  - {at: 8182310290ns, client: b2, node: n1, setnx: "mc:53"}
  - {at: 8225287091ns, client: b1, node: n4, setnx: "mc:36"}
  - {at: 8233383865ns, client: a1, node: n1, setnx: "mc:47", size: 100}
  - {at: 8301865326ns, client: b1, node: n4, setnx: "mc:54"}
  - {at: 8342617684ns, client: a3, node: n1, setnx: "mc:48", size: 100}
  - {at: 8383311446ns, client: b2, node: n1, setnx: "mc:55", size: 100}
  - {at: 8399274032ns, client: side2, node: n1, set: side22, size: 100}
  - {at: 8416485655ns, client: a2, node: n1, setnx: "mc:38", size: 100}
  - {at: 8421823887ns, client: side1, node: n3, set: side23}
  - {at: 8496633694ns, client: b3, node: n2, setnx: "mc:56", size: 100}
  - {at: 8501934615ns, client: b1, node: n4, setnx: "mc:57"}
  - {at: 8660745470ns, client: side1, node: n1, set: side24, size: 100}
  - {at: 8677526763ns, client: a1, node: n2, setnx: "mc:49", size: 100}
  - {at: 8722370680ns, client: a2, node: n2, setnx: "mc:48", size: 100}
  - {at: 8874731571ns, client: b1, node: n4, setnx: "mc:58"}
  - {at: 8952201us, client: a3, node: n2, setnx: "mc:50", size: 100}
  - {at: 8961040767ns, client: a1, node: n4, setnx: "mc:49"}
  - {at: 8961447802ns, client: b3, node: n2, setnx: "mc:59", size: 100}
  - {at: 9037286015ns, client: b1, node: n4, setnx: "mc:60"}
  - {at: 9128416391ns, client: side1, node: n4, set: side25}
  - {at: 9134379374ns, client: side2, node: n3, remove: side13}
  - {at: 9134386147ns, client: a2, node: n1, setnx: "mc:51", size: 100}
  - {at: 9197565629ns, client: b3, node: n2, setnx: "mc:61", size: 100}
  - {at: 9199425830ns, client: b2, node: n1, setnx: "mc:62", size: 100}
  - {at: 9202520631ns, client: a3, node: n1, setnx: "mc:52", size: 100}
  - {at: 9266466137ns, client: b2, node: n1, setnx: "mc:63", size: 100}
  - {at: 9357535241ns, client: a1, node: n2, setnx: "mc:53", size: 100}
  - {at: 9375460994ns, client: side1, node: n1, remove: side18}
  - {at: 9392413708ns, client: side2, node: n4, get: side12}
  - {at: 9423807753ns, client: a3, node: n4, setnx: "mc:49"}
  - {at: 9493926417ns, client: b3, node: n2, setnx: "mc:64", size: 100}
  - {at: 9507265745ns, client: b2, node: n1, setnx: "mc:65", size: 100}
  - {at: 9553967719ns, client: b1, node: n4, setnx: "mc:66"}
  - {at: 9585121690ns, client: b2, node: n1, setnx: "mc:58", size: 100}
  - {at: 9600573988ns, client: a3, node: n2, setnx: "mc:54", size: 100}
  - {at: 9602019869ns, client: a1, node: n4, setnx: "mc:48"}
  - {at: 9633661833ns, client: side1, node: n3, set: side4}
  - {at: 9642882479ns, client: side2, node: n4, get: side23}
  - {at: 9647646468ns, client: b3, node: n2, setnx: "mc:66", size: 100}
  - {at: 9665447210ns, client: a2, node: n2, setnx: "mc:55", size: 100}
  - {at: 9861110650ns, client: b1, node: n4, setnx: "mc:13", size: 100}
  - {at: 9864775065ns, client: side1, node: n2, set: side26, size: 100}
  - {at: 9879843773ns, client: a3, node: n4, setnx: "mc:56", size: 100}
  - {at: 9881555408ns, client: side2, node: n4, set: side27, size: 100}
  - {at: 9951208726ns, client: a1, node: n3, setnx: "mc:57"}
  - {at: 10057053700ns, client: b2, node: n1, setnx: "mc:67", size: 100}
  - {at: 10084541102ns, client: a2, node: n4, setnx: "mc:28", size: 100}
  - {at: 10084724241ns, client: b3, node: n2, setnx: "mc:68", size: 100}
  - {at: 10117343459ns, client: side1, node: n2, get: side27}
  - {at: 10160500051ns, client: b1, node: n4, setnx: "mc:69", size: 100}
  - {at: 10190019209ns, client: b3, node: n2, setnx: "mc:70", size: 100}
  - {at: 10212772514ns, client: b2, node: n1, setnx: "mc:71", size: 100}
  - {at: 10267778708ns, client: a1, node: n2, setnx: "mc:58", size: 100}
  - {at: 10297977440ns, client: b3, node: n2, setnx: "mc:59", size: 100}
  - {at: 10396832069ns, client: side2, node: n4, get: side24}
  - {at: 10401163912ns, client: side1, node: n2, set: side28, size: 100}
  - {at: 10494856757ns, client: a2, node: n1, setnx: "mc:59", size: 100}
  - {at: 10501142831ns, client: b1, node: n4, setnx: "mc:72", size: 100}
  - {at: 10509985147ns, client: a3, node: n2, setnx: "mc:60", size: 100}
  - {at: 10510316501ns, client: b2, node: n1, setnx: "mc:73", size: 100}
  - {at: 10587757664ns, client: b3, node: n2, setnx: "mc:74", size: 100}
  - {at: 10602878732ns, client: a2, node: n2, setnx: "mc:61", size: 100}
  - {at: 10625250227ns, client: side2, node: n1, get: side1}
  - {at: 10638158362ns, client: side1, node: n3, set: side29}
  - {at: 10693382475ns, client: a1, node: n3, setnx: "mc:62"}
  - {at: 10706325617ns, client: a3, node: n4, setnx: "mc:63", size: 100}
  - {at: 10757780329ns, client: b1, node: n4, setnx: "mc:75", size: 100}
  - {at: 10843496788ns, client: b3, node: n2, setnx: "mc:67", size: 100}
  - {at: 10881514692ns, client: side1, node: n4, set: side30, size: 100}
  - {at: 10912653954ns, client: b1, node: n4, setnx: "mc:76", size: 100}
  - {at: 10914180551ns, client: a1, node: n2, setnx: "mc:64", size: 100}
  - {at: 10936610440ns, client: side2, node: n1, set: side31, size: 100}
  - {at: 10986691878ns, client: a2, node: n1, setnx: "mc:65", size: 100}
  - {at: 11035356791ns, client: b1, node: n4, setnx: "mc:77", size: 100}
  - {at: 11063779569ns, client: b2, node: n1, setnx: "mc:78", size: 100}
  - {at: 11175209869ns, client: side2, node: n1, get: side19}
  - {at: 11237178046ns, client: a3, node: n2, setnx: "mc:66", size: 100}
  - {at: 11250829403ns, client: a2, node: n3, setnx: "mc:67"}
  - {at: 11310127689ns, client: b3, node: n2, setnx: "mc:67", size: 100}
  - {at: 11334707287ns, client: side1, node: n1, remove: side6}
  - {at: 11351041115ns, client: a3, node: n4, setnx: "mc:68", size: 100}
  - {at: 11422383791ns, client: b1, node: n4, setnx: "mc:79", size: 100}
  - {at: 11436720067ns, client: a3, node: n1, setnx: "mc:69", size: 100}
  - {at: 11441471089ns, client: b2, node: n1, setnx: "mc:80", size: 100}
  - {at: 11442706729ns, client: side2, node: n2, get: side19}
  - {at: 11478738075ns, client: a1, node: n1, setnx: "mc:70", size: 100}
  - {at: 11552206967ns, client: a2, node: n4, setnx: "mc:71", size: 100}
  - {at: 11677869753ns, client: b2, node: n1, setnx: "mc:81", size: 100}
  - {at: 11716858182ns, client: b1, node: n4, setnx: "mc:82", size: 100}
  - {at: 11723247614ns, client: side1, node: n4, set: side29, size: 100}
  - {at: 11764725136ns, client: a3, node: n3, setnx: "mc:72"}
  - {at: 11770809348ns, client: side2, node: n4, remove: side31}
  - {at: 11788938737ns, client: b3, node: n2, setnx: "mc:83", size: 100}
  - {at: 11803771590ns, client: b1, node: n4, setnx: "mc:27", size: 100}
  - {at: 11809964739ns, client: a1, node: n2, setnx: "mc:73", size: 100}
  - {at: 11922515025ns, client: b3, node: n2, setnx: "mc:84", size: 100}
  - {at: 11989705931ns, client: side1, node: n2, set: side32, size: 100}
  - {at: 12065246805ns, client: a2, node: n2, setnx: "mc:74", size: 100}
  - {at: 12076075092ns, client: side2, node: n2, set: side33, size: 100}
  - {at: 12184676004ns, client: b1, node: n4, setnx: "mc:84", size: 100}
  - {at: 12215404117ns, client: a3, node: n1, setnx: "mc:75", size: 100}
  - {at: 12225560642ns, client: side1, node: n1, get: side25}
  - {at: 12226985388ns, client: b2, node: n1, setnx: "mc:85", size: 100}
  - {at: 12253276362ns, client: a1, node: n4, setnx: "mc:75", size: 100}
  - {at: 12310935485ns, client: side2, node: n4, set: side30, size: 100}
  - {at: 12339212524ns, client: b3, node: n2, setnx: "mc:86", size: 100}
  - {at: 12342489758ns, client: b1, node: n4, setnx: "mc:4", size: 100}
  - {at: 12468381053ns, client: b3, node: n2, setnx: "mc:67", size: 100}
  - {at: 12495889448ns, client: side1, node: n1, set: side34, size: 100}
  - {at: 12532117725ns, client: a3, node: n3, setnx: "mc:76"}
  - {at: 12578447628ns, client: a3, node: n4, setnx: "mc:76", size: 100}
  - {at: 12612077955ns, client: a2, node: n3, setnx: "mc:77"}
  - {at: 12690661452ns, client: side2, node: n3, set: side34}
  - {at: 12757330916ns, client: a1, node: n3, setnx: "mc:76"}
  - {at: 12791372678ns, client: b2, node: n1, setnx: "mc:87", size: 100}
  - {at: 12798510936ns, client: side1, node: n1, get: side32}
  - {at: 12868287528ns, client: b1, node: n4, setnx: "mc:88", size: 100}
  - {at: 12933742904ns, client: side2, node: n3, set: side35}
  - {at: 12941514904ns, client: b3, node: n2, setnx: "mc:86", size: 100}
  - {at: 12944339559ns, client: a2, node: n2, setnx: "mc:51", size: 100}
  - {at: 12955548392ns, client: a1, node: n1, setnx: "mc:78", size: 100}
  - {at: 13033921556ns, client: b1, node: n4, setnx: "mc:89", size: 100}
  - {at: 13071802562ns, client: side1, node: n2, remove: side35}
  - {at: 13122440694ns, client: b3, node: n2, setnx: "mc:90", size: 100}
  - {at: 13133900793ns, client: a3, node: n2, setnx: "mc:79", size: 100}
  - {at: 13136491755ns, client: a2, node: n1, setnx: "mc:80", size: 100}
  - {at: 13164887882ns, client: side2, node: n3, remove: side15}
  - {at: 13247356818ns, client: a1, node: n3, setnx: "mc:81"}
  - {at: 13303596870ns, client: a2, node: n3, setnx: "mc:82"}
  - {at: 13312397568ns, client: side1, node: n2, set: side36, size: 100}
  - {at: 13334623857ns, client: b2, node: n1, setnx: "mc:91", size: 100}
  - {at: 13346046816ns, client: a1, node: n2, setnx: "mc:83", size: 100}
  - {at: 13419734418ns, client: side2, node: n1, get: side36}
  - {at: 13440974861ns, client: a3, node: n3, setnx: "mc:84"}
  - {at: 13554616875ns, client: side1, node: n1, get: side34}
  - {at: 13565982376ns, client: b1, node: n4, setnx: "mc:91", size: 100}
  - {at: 13676400435ns, client: b3, node: n2, setnx: "mc:66", size: 100}
  - {at: 13700272866ns, client: side2, node: n4, set: side37, size: 100}
  - {at: 13767996862ns, client: a2, node: n2, setnx: "mc:85", size: 100}
  - {at: 13779638397ns, client: b2, node: n1, setnx: "mc:92", size: 100}
  - {at: 13822763234ns, client: side1, node: n1, set: side33, size: 100}
  - {at: 13834427791ns, client: a1, node: n1, setnx: "mc:46", size: 100}
  - {at: 13849300173ns, client: a3, node: n4, setnx: "mc:86", size: 100}
  - {at: 13861262270ns, client: a2, node: n1, setnx: "mc:84", size: 100}
  - {at: 13955063175ns, client: b1, node: n4, setnx: "mc:93", size: 100}
  - {at: 14018395723ns, client: side2, node: n2, set: side38, size: 100}
  - {at: 14047736146ns, client: b3, node: n2, setnx: "mc:71", size: 100}
  - {at: 14057673450ns, client: side1, node: n2, set: side30, size: 100}
  - {at: 14161964647ns, client: b1, node: n4, setnx: "mc:94", size: 100}
  - {at: 14246197678ns, client: a3, node: n2, setnx: "mc:87", size: 100}
  - {at: 14253621130ns, client: a1, node: n4, setnx: "mc:88", size: 100}
  - {at: 14310298744ns, client: b3, node: n2, setnx: "mc:95", size: 100}
  - {at: 14312248874ns, client: b2, node: n1, setnx: "mc:96", size: 100}
  - {at: 14332553098ns, client: side2, node: n4, set: side39, size: 100}
  - {at: 14372572459ns, client: a2, node: n3, setnx: "mc:89", size: 100}
  - {at: 14387148897ns, client: side1, node: n4, set: side40, size: 100}
  - {at: 14553619968ns, client: b1, node: n4, setnx: "mc:97", size: 100}
  - {at: 14646770635ns, client: a2, node: n3, setnx: "mc:90", size: 100}
  - {at: 14658659840ns, client: side2, node: n3, get: side28}
  - {at: 14746221879ns, client: side1, node: n4, set: side10, size: 100}
  - {at: 14746934846ns, client: a1, node: n4, setnx: "mc:91", size: 100}
  - {at: 14780061231ns, client: b1, node: n4, setnx: "mc:98", size: 100}
  - {at: 14783253429ns, client: a3, node: n2, setnx: "mc:78", size: 100}
  - {at: 14881012874ns, client: b3, node: n2, setnx: "mc:99", size: 100}
  - {at: 14931051238ns, client: b2, node: n1, setnx: "mc:93", size: 100}
  - {at: 14946219515ns, client: side2, node: n4, set: side41, size: 100}
  - {at: 15000953835ns, client: b1, node: n4, setnx: "mc:100", size: 100}
  - {at: 15017260636ns, client: a2, node: n3, setnx: "mc:92", size: 100}
  - {at: 15049013107ns, client: a1, node: n2, setnx: "mc:93", size: 100}
  - {at: 15109211578ns, client: side1, node: n4, get: side39}
  - {at: 15164923515ns, client: b3, node: n2, setnx: "mc:101", size: 100}
faults:
  - {at: 1618ms, kind: reweigh, nodes: n4}
  - at: 1624ms
    kind: keyspaces
    cluster:
      keyspace:
        n: 3
        r: 3
        w: 3
        dw: 0
        pr: 0
        pw: 0
        sloppy: true
        strict: false
        atomicity: best_effort
  - {at: 2666ms, kind: cut, from: n4, to: "n1 n2 n3 n4"}
  - {at: 3210ms, kind: cut, from: n3, to: "n1 n2 n3 n4"}
  - {at: 3632ms, kind: cut, from: n3, to: "n1 n2 n3 n4"}
  - {at: 3720ms, kind: cut, from: n3, to: "n1 n2 n3 n4"}
  - {at: 3762ms, kind: cut, from: n2, to: "n1 n2 n3 n4"}
  - {at: 3786ms, kind: stop, nodes: "n1 n2 n3 n4", for: 420ms}
  - {at: 4050ms, kind: cut, from: n4, to: "n1 n2 n3 n4"}
  - {at: 5072ms, kind: leave, nodes: n4}
  - {at: 5332ms, kind: cut, from: n1, to: "n1 n2 n3 n4"}
  - {at: 5870ms, kind: crash, nodes: n3, for: 7600ms, how: power}
  - {at: 5888ms, kind: cut, from: n4, to: "n1 n2 n3 n4"}
  - at: 6820ms
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "mc:1"
          n: 3
          r: 2
          w: 2
          dw: 0
          pr: 0
          pw: 0
          sloppy: true
          strict: false
          atomicity: best_effort
  - at: 6978ms
    kind: link
    from: n1
    to: "n1 n2 n3 n4"
    for: 720ms
    one_way: true
    link: {latency: {low: 50ms}}
  - at: 7120ms
    kind: link
    from: "n1 n2 n3 n4"
    to: "n2 n3"
    for: 186ms
    one_way: true
    link: {latency: {low: 360ms}}
  - {at: 7488ms, kind: cut, from: n3, to: "n1 n2 n3 n4"}
  - {at: 7564ms, kind: link, from: n2, to: n3, for: 76ms, link: {latency: {low: 700ms}}}
  - {at: 7654ms, kind: cut, from: n1, to: "n1 n2 n3 n4"}
  - {at: 7720ms, kind: cut, from: n1, to: "n1 n2 n3 n4"}
  - {at: 7922ms, kind: stop, nodes: "n1 n2 n3 n4", for: 300ms}
  - {at: 7970ms, kind: join, nodes: n4}
expect: {activity: off, marks: [joint_phase_begun, read_waits_for_store, read_replanned]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
