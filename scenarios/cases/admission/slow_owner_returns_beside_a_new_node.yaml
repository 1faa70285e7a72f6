# A slow owner returns. Another node has just restarted and only forwards, so it has measured no
# round trip. It must still hold updates back until those at the former owner have ended.
# proof: engine/node/coordinator/admission/slow_members.c
# - longest == 0 ? timeout / 4 :
# + false ? timeout / 4 :
name: slow_owner_returns_beside_a_new_node
seed_offset: 843351
duration: 6870742826ns
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: true, dw: 0}
  request_timeout: 454ms
  hedge_after: 10ms
  gossip_interval: 100ms
  suspect_after: 569ms
  read_repair: false
  store: {log_segment: 256KiB, memtable: 4096, cache: 4096, block: 4096}
network: {link: {latency: {low: 16ms}}}
clients:
  - {name: sessions, count: 4, in_flight: 1024, key_prefix: s}
  - {name: count, count: 8, in_flight: 512, key_prefix: c, keys: 5}
operations:
  - {at: 507412788ns, client: count5, node: n3, incr: c2, by: 2}
  - {at: 511853892ns, client: count4, node: n2, incr: c2, by: 4}
  - {at: 517811386ns, client: count2, node: n4, incr: c2, by: 6}
  - {at: 579049967ns, client: count5, node: n3, incr: c2, by: 15}
  - {at: 580978673ns, client: count5, node: n2, incr: c2, by: 16}
  - {at: 616020166ns, client: count1, node: n3, incr: c2, by: 20}
  - {at: 641501040ns, client: count5, node: n3, incr: c2, by: 24}
  - {at: 671831146ns, client: count1, node: n1, incr: c2, by: 32}
  - {at: 693142093ns, client: count7, node: n2, incr: c2, by: 36}
  - {at: 717118829ns, client: count8, node: n3, incr: c2, by: 41}
  - {at: 742127823ns, client: count4, node: n3, incr: c2, by: 49}
  - {at: 799412338ns, client: count1, node: n2, incr: c2, by: 58}
  - {at: 865411725ns, client: count2, node: n2, incr: c2, by: 170}
  - {at: 897036584ns, client: count1, node: n2, incr: c2, by: 177}
  - {at: 913145152ns, client: count3, node: n4, incr: c2, by: 187}
  - {at: 997906348ns, client: count8, node: n2, incr: c2, by: 195}
  - {at: 1043255500ns, client: count3, node: n1, incr: c2, by: 204}
  - {at: 1050269276ns, client: count2, node: n3, incr: c2, by: 212}
  - {at: 1056505731ns, client: count3, node: n2, incr: c2, by: 215}
  - {at: 1071424163ns, client: count2, node: n3, incr: c2, by: 218}
  - {at: 1081952639ns, client: count3, node: n2, incr: c2, by: 211}
  - {at: 1180325234ns, client: count4, node: n4, incr: c2, by: 235}
  - {at: 1315337483ns, client: count1, node: n1, incr: c2, by: 273}
  - {at: 1359937180ns, client: count7, node: n3, incr: c2, by: 288}
  - {at: 1366077735ns, client: count1, node: n4, incr: c2, by: 289}
  - {at: 1370594937ns, client: count2, node: n3, incr: c2, by: 290}
  - {at: 1387310682ns, client: count6, node: n4, incr: c2, by: 286}
  - {at: 1405101444ns, client: count8, node: n1, incr: c2, by: 293}
  - {at: 1441755006ns, client: count4, node: n4, incr: c2, by: 311}
  - {at: 1441866413ns, client: count3, node: n1, incr: c2, by: 306}
  - {at: 1455166247ns, client: count2, node: n1, incr: c2, by: 315}
  - {at: 1483007240ns, client: count2, node: n4, incr: c2, by: 326}
  - {at: 1484567900ns, client: count6, node: n3, incr: c2, by: 327}
  - {at: 1491301870ns, client: count7, node: n1, incr: c2, by: 330}
  - {at: 1504363409ns, client: count1, node: n2, incr: c2, by: 320}
  - {at: 1505285138ns, client: count4, node: n3, incr: c2, by: 334}
  - {at: 1506334579ns, client: count1, node: n2, incr: c2, by: 323}
  - {at: 1570317074ns, client: count7, node: n1, incr: c2, by: 342}
  - {at: 1578976612ns, client: count8, node: n2, incr: c2, by: 346}
  - {at: 1590932086ns, client: count1, node: n1, incr: c2, by: 354}
  - {at: 1607260990ns, client: count5, node: n4, incr: c2, by: 356}
  - {at: 1614094915ns, client: count2, node: n2, incr: c2, by: 361}
  - {at: 1675654966ns, client: count1, node: n1, incr: c2, by: 370}
  - {at: 1793908656ns, client: count4, node: n4, incr: c2, by: 412}
  - {at: 1801709460ns, client: count6, node: n1, incr: c2, by: 401}
  - {at: 1809902669ns, client: count5, node: n3, incr: c2, by: 415}
  - {at: 1811063177ns, client: count4, node: n4, incr: c2, by: 406}
  - {at: 1931200822ns, client: count5, node: n3, incr: c2, by: 428}
  - {at: 1938358430ns, client: count1, node: n1, incr: c2, by: 435}
  - {at: 2014865098ns, client: count4, node: n2, incr: c2, by: 453}
  - {at: 2043215148ns, client: count3, node: n4, incr: c2, by: 452}
  - {at: 2062090644ns, client: count3, node: n3, incr: c2, by: 466}
  - {at: 2087669639ns, client: count7, node: n2, incr: c2, by: 470}
  - {at: 2093650635ns, client: count2, node: n4, incr: c2, by: 465}
  - {at: 2097296680ns, client: count7, node: n1, incr: c2, by: 471}
  - {at: 2121873039ns, client: count5, node: n3, incr: c2, by: 486}
  - {at: 2141544680ns, client: count8, node: n3, incr: c2, by: 493}
  - {at: 2157152821ns, client: count1, node: n1, incr: c2, by: 487}
  - {at: 2173875534ns, client: count7, node: n3, incr: c2, by: 500}
  - {at: 2190534641ns, client: count2, node: n1, incr: c2, by: 494}
  - {at: 2204008048ns, client: count7, node: n4, incr: c2, by: 508}
  - {at: 2258178629ns, client: count7, node: n4, incr: c2, by: 515}
  - {at: 2320588528ns, client: count3, node: n2, incr: c2, by: 543}
  - {at: 2343780151ns, client: count1, node: n4, incr: c2, by: 547}
  - {at: 2344994572ns, client: count7, node: n3, incr: c2, by: 548}
  - {at: 2352416967ns, client: count3, node: n2, incr: c2, by: 542}
  - {at: 2355795416ns, client: count2, node: n3, incr: c2, by: 544}
  - {at: 2390015993ns, client: count6, node: n4, incr: c2, by: 551}
  - {at: 2395920334ns, client: count3, node: n2, incr: c2, by: 556}
  - {at: 2408736555ns, client: count6, node: n3, incr: c2, by: 558}
  - {at: 2439877055ns, client: count5, node: n4, incr: c2, by: 570}
  - {at: 2465685393ns, client: count1, node: n2, incr: c2, by: 574}
  - {at: 2479824102ns, client: count2, node: n2, incr: c2, by: 587}
  - {at: 2493697756ns, client: count1, node: n1, incr: c2, by: 593}
  - {at: 2538013849ns, client: count1, node: n2, incr: c2, by: 601}
  - {at: 2574845743ns, client: count2, node: n2, incr: c2, by: 604}
  - {at: 2635497429ns, client: count5, node: n4, incr: c2, by: 621}
  - {at: 2642070752ns, client: count4, node: n4, incr: c2, by: 622}
  - {at: 2722079739ns, client: count8, node: n3, incr: c2, by: 640}
  - {at: 2740319136ns, client: count7, node: n2, incr: c2, by: 651}
  - {at: 2789741004ns, client: count6, node: n2, incr: c2, by: 656}
  - {at: 2846374658ns, client: count8, node: n1, incr: c2, by: 670}
  - {at: 2852899965ns, client: count5, node: n2, incr: c2, by: 671}
  - {at: 2871117705ns, client: count3, node: n4, incr: c2, by: 677}
  - {at: 2874340945ns, client: count7, node: n2, incr: c2, by: 680}
  - {at: 2894843923ns, client: count6, node: n2, incr: c2, by: 684}
  - {at: 2928134231ns, client: count8, node: n2, incr: c2, by: 707}
  - {at: 2968804350ns, client: count1, node: n3, incr: c2, by: 711}
  - {at: 2985803862ns, client: count3, node: n4, incr: c2, by: 724}
  - {at: 3009038628ns, client: count2, node: n1, incr: c2, by: 721}
  - {at: 3010861921ns, client: count3, node: n4, incr: c2, by: 722}
  - {at: 3041914498ns, client: count5, node: n4, incr: c2, by: 732}
  - {at: 3063001179ns, client: count1, node: n4, incr: c2, by: 743}
  - {at: 3115253959ns, client: count4, node: n3, incr: c2, by: 749}
  - {at: 3130811768ns, client: count2, node: n4, incr: c2, by: 760}
  - {at: 3158702284ns, client: count1, node: n2, incr: c2, by: 759}
  - {at: 3222238783ns, client: count3, node: n4, incr: c2, by: 773}
  - {at: 3262284862ns, client: count7, node: n4, incr: c2, by: 783}
  - {at: 3268671280ns, client: count7, node: n2, incr: c2, by: 792}
  - {at: 3305321573ns, client: count8, node: n2, incr: c2, by: 793}
  - {at: 3305564023ns, client: count6, node: n2, incr: c2, by: 795}
  - {at: 3325524193ns, client: count2, node: n1, incr: c2, by: 799}
  - {at: 3329246268ns, client: count5, node: n2, incr: c2, by: 802}
  - {at: 3355799991ns, client: count5, node: n2, incr: c2, by: 804}
  - {at: 3377501575ns, client: count1, node: n4, incr: c2, by: 810}
  - {at: 3393267837ns, client: count6, node: n3, incr: c2, by: 813}
  - {at: 3396224482ns, client: count6, node: n1, incr: c2, by: 814}
  - {at: 3402029073ns, client: count7, node: n1, incr: c2, by: 822}
  - {at: 3429536395ns, client: count2, node: n1, incr: c2, by: 820}
  - {at: 3434929151ns, client: count6, node: n3, incr: c2, by: 823}
  - {at: 3446790265ns, client: count1, node: n2, incr: c2, by: 831}
  - {at: 4550068386ns, client: count1, node: n4, incr: c2, by: 1003}
  - {at: 4570623482ns, client: count4, node: n4, incr: c2, by: 1006}
  - {at: 4574784953ns, client: count1, node: n4, incr: c2, by: 1012}
  - {at: 4598439771ns, client: count1, node: n3, incr: c2, by: 1011}
  - {at: 4649045527ns, client: count4, node: n1, incr: c2, by: 1018}
  - {at: 4664841412ns, client: count7, node: n2, incr: c2, by: 1023}
  - {at: 4673307961ns, client: count6, node: n1, incr: c2, by: 1022}
  - {at: 4705131940ns, client: count2, node: n1, incr: c2, by: 1024}
  - {at: 4737759499ns, client: count5, node: n3, incr: c2, by: 1032}
  - {at: 4785876771ns, client: count2, node: n1, incr: c2, by: 1041}
  - {at: 4821060180ns, client: count1, node: n3, incr: c2, by: 1049}
  - {at: 4842966054ns, client: count8, node: n2, incr: c2, by: 1054}
  - {at: 4848034400ns, client: count5, node: n4, incr: c2, by: 1064}
  - {at: 4924439673ns, client: count8, node: n3, incr: c2, by: 1073}
  - {at: 4950313253ns, client: count5, node: n4, incr: c2, by: 1078}
  - {at: 5019032729ns, client: count1, node: n3, incr: c2, by: 1084}
  - {at: 5022616022ns, client: count2, node: n3, incr: c2, by: 1085}
  - {at: 5079231264ns, client: count8, node: n4, incr: c2, by: 1094}
  - {at: 5100394033ns, client: count8, node: n1, incr: c2, by: 1101}
  - {at: 5109266228ns, client: count7, node: n1, incr: c2, by: 1104}
faults:
  - {at: 700ms, kind: slow, nodes: n3, for: 1424134156ns, step_cost: {low: 5ms, high: 20ms}}
  - {at: 3415134156ns, kind: stop, nodes: n4, for: 616ms}
expect: {activity: off, marks: [slow_node_returns, restarted]}
