# The limit on requests also limits the merges that a replica has under way. Anti-entropy must wait
# for a free one, or it fetches the same page again and again.
name: repair_with_a_tiny_request_limit
duration: 33200840541ns
converge_within: 267s
seed_offset: 205673
cluster:
  clock_bound: 0
  nodes: 5
  keyspace:
    n: 2
    r: 2
    w: 1
    dw: 1
    pr: 0
    pw: 0
    sloppy: false
    strict: true
    atomicity: best_effort
  partitions: 1
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 285ms
  suspect_after: 1450ms
  dead_after: 2350ms
  reconnect_after: 185ms
  handoff_interval: 1450ms
  anti_entropy_interval: 1050ms
  read_repair: false
  scan: cluster
  dbsize: cluster
  restart_after_halt: 1750ms
  store:
    sync: always
    sync_interval: 110ms
    log_segment: 64KiB
    table: 1KiB
    memtable: 2KiB
    block: 256
    cache: 0
    compression: none
  limits: {requests: 1, inline_value: 64}
  client_patience: 75s
  hedge_after: 50ms
  founders: 4
network: {connection_timeout: 2900ms, link: {latency: {low: 6500us}}}
disk:
  sector: 4KiB
  read_latency: {low: 28us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: a, count: 4, key_prefix: "ws:", keys: 60, context: fresh}
  - {name: b, count: 4, timeout: 12s, key_prefix: "ws:", keys: 60, context: fresh}
  - {name: large, count: 3, key_prefix: large, keys: 30}
  - {name: side, count: 2, key_prefix: side, keys: 100}
  - {name: bulk, count: 2, key_prefix: bulk, keys: 6}
  - {name: sessions, count: 3, key_prefix: sessions, keys: 20}
operations:
  - {at: 72244569ns, client: a2, node: n2, expire: "ws:1", ttl: 1400ms}
  - {at: 295ms, client: large1, node: n2, set: large20, size: 400}
  - {at: 295ms, client: large2, node: n4, set: large5, size: 400}
  - {at: 295ms, client: large3, node: n2, set: large20, size: 400}
  - {at: 365ms, client: sessions1, node: n3, set: sessions10, size: 400, ttl: 950ms}
  - {at: 365ms, client: sessions2, node: n5, set: sessions4}
  - {at: 365ms, client: sessions3, node: n2, set: sessions4, size: 400, ttl: 950ms}
  - {at: 384951392ns, client: b1, node: n5, set: "ws:0"}
  - {at: 543539821ns, client: b3, node: n2, persist: "ws:30"}
  - {at: 577649524ns, client: a4, node: n4, expire: "ws:46", ttl: 1400ms}
  - {at: 588913987ns, client: a2, node: n2, expire: "ws:25", ttl: 1400ms}
  - {at: 617008552ns, client: large1, node: n5, set: large7}
  - {at: 617828458ns, client: large3, node: n5, set: large19}
  - {at: 630602027ns, client: large2, node: n4, set: large6, size: 400}
  - {at: 655143058ns, client: b2, node: n1, set: "ws:0", size: 200, ttl: 1800ms}
  - {at: 743ms, client: sessions2, node: n2, set: sessions4, size: 400, ttl: 950ms}
  - {at: 757463558ns, client: sessions3, node: n5, expire: sessions6}
  - {at: 769459272ns, client: sessions1, node: n2, expire: sessions19, ttl: 950ms}
  - {at: 832478613ns, client: a1, node: n1, set: "ws:5", size: 200, ttl: 1400ms}
  - {at: 850ms, client: side1, node: n2, get: side0}
  - {at: 850ms, client: side2, node: n5, remove: side0}
  - {at: 925008552ns, client: large1, node: n4, get: large19}
  - {at: 925828458ns, client: large3, node: n2, remove: large12}
  - {at: 942574586ns, client: a3, node: n3, set: "ws:49", size: 200, ttl: 1400ms}
  - {at: 952755479ns, client: large2, node: n5, get: large26}
  - {at: 956810273ns, client: b3, node: n2, getex: "ws:54", ttl: 1800ms}
  - {at: 986578574ns, client: a4, node: n4, get: "ws:34"}
  - {at: 1015484022ns, client: b4, node: n3, expire: "ws:9", ttl: 1800ms}
  - {at: 1135403920ns, client: sessions2, node: n3, expire: sessions18, ttl: 950ms}
  - {at: 1135463558ns, client: sessions3, node: n3, remove: sessions12}
  - {at: 1165818440ns, client: b1, node: n5, expire: "ws:13"}
  - {at: 1177242360ns, client: b2, node: n1, expire: "ws:0", ttl: 1800ms}
  - {at: 1186484272ns, client: sessions1, node: n4, set: sessions7, size: 400, ttl: 950ms}
  - {at: 1187714771ns, client: b3, node: n2, pttl: "ws:13"}
  - {at: 1234569526ns, client: large3, node: n2, set: large3, size: 400}
  - {at: 1259028552ns, client: large1, node: n4, get: large21}
  - {at: 1260755479ns, client: large2, node: n2, set: large22, size: 400}
  - {at: 1316555042ns, client: b4, node: n3, getex: "ws:1", ttl: 1800ms}
  - {at: 1357033252ns, client: a2, node: n2, expire: "ws:2", ttl: 1400ms}
  - {at: 1450ms, client: bulk1, node: n1, get: bulk2}
  - {at: 1450ms, client: bulk2, node: n4, get: bulk3}
  - {at: 1540474992ns, client: sessions3, node: n3, set: sessions13, size: 400, ttl: 950ms}
  - {at: 1543548608ns, client: large3, node: n4, set: large27, size: 400}
  - {at: 1552516252ns, client: sessions2, node: n1, set: sessions8, size: 400, ttl: 950ms}
  - {at: 1580048552ns, client: large1, node: n5, get: large29}
  - {at: 1582111668ns, client: large2, node: n2, get: large21}
  - {at: 3465833489ns, client: side2, node: n1, get: side1}
  - {at: 3473820910ns, client: sessions3, node: n3, set: sessions6, size: 400, ttl: 950ms}
  - {at: 3480877949ns, client: large1, node: n3, set: large21, size: 400}
  - {at: 3485705678ns, client: large3, node: n5, set: large21}
  - {at: 3487039543ns, client: sessions2, node: n2, set: sessions8, size: 400, ttl: 950ms}
  - {at: 3500366166ns, client: large2, node: n2, set: large22, size: 400}
  - {at: 3504653938ns, client: side1, node: n5, get: side1}
  - {at: 3516452335ns, client: b4, node: n3, set: "ws:43", size: 200, ttl: 1800ms}
  - {at: 3540016557ns, client: a4, node: n4, expire: "ws:0", ttl: 1400ms}
  - {at: 3550827657ns, client: sessions1, node: n2, set: sessions15, size: 400, ttl: 950ms}
  - {at: 3659969374ns, client: a3, node: n3, getex: "ws:29", ttl: 1400ms}
  - {at: 3731845933ns, client: a1, node: n1, set: "ws:0", size: 200, ttl: 1400ms}
  - {at: 3734526241ns, client: b4, node: n3, getex: "ws:16", ttl: 1800ms}
  - {at: 3734788634ns, client: a2, node: n2, expire: "ws:6", ttl: 1400ms}
  - {at: 3793705678ns, client: large3, node: n1, set: large25, size: 400}
  - {at: 3802660744ns, client: large1, node: n1, set: large2, size: 400}
  - {at: 3809968115ns, client: large2, node: n2, get: large12}
  - {at: 3812461594ns, client: a2, node: n2, persist: "ws:29"}
  - {at: 3840143727ns, client: b2, node: n1, pttl: "ws:2"}
  - {at: 3865992303ns, client: sessions3, node: n2, expire: sessions4, ttl: 950ms}
  - {at: 3866105959ns, client: a4, node: n4, get: "ws:0"}
  - {at: 3866459424ns, client: sessions2, node: n1, expire: sessions14, ttl: 950ms}
  - {at: 3929605447ns, client: sessions1, node: n4, expire: sessions8, ttl: 950ms}
  - {at: 3998803854ns, client: b4, node: n3, get: "ws:14"}
  - {at: 4030859230ns, client: b1, node: n5, getex: "ws:0"}
  - {at: 4102450346ns, client: large3, node: n1, set: large16, size: 400}
  - {at: 4125419490ns, client: large1, node: n1, set: large4, size: 400}
  - {at: 4130983115ns, client: large2, node: n3, set: large5, size: 400}
  - {at: 4259389973ns, client: sessions2, node: n5, set: sessions5, size: 400, ttl: 950ms}
  - {at: 4270624601ns, client: sessions3, node: n3, set: sessions9, size: 400, ttl: 950ms}
  - {at: 4299710260ns, client: b3, node: n2, expire: "ws:0", ttl: 1800ms}
  - {at: 4334833734ns, client: sessions1, node: n1, remove: sessions5}
  - {at: 4347751313ns, client: b1, node: n5, expire: "ws:36", ttl: 1800ms}
  - {at: 4354957111ns, client: side2, node: n5, set: side2, size: 200}
  - {at: 4367653938ns, client: side1, node: n1, get: side1}
  - {at: 4384910594ns, client: a3, node: n3, get: "ws:9"}
  - {at: 4402015us, client: bulk1, node: n5, set: bulk4, size: 24576}
  - {at: 4411587626ns, client: large3, node: n3, set: large25, size: 400}
  - {at: 4428035us, client: bulk2, node: n3, set: bulk1, size: 24576}
  - {at: 4434100155ns, client: large1, node: n4, set: large28, size: 400}
  - {at: 4453260089ns, client: large2, node: n3, set: large10, size: 400}
  - {at: 4467178677ns, client: a2, node: n2, expire: "ws:19", ttl: 1400ms}
  - {at: 4662227971ns, client: sessions3, node: n2, set: sessions18, size: 400, ttl: 950ms}
  - {at: 4682378933ns, client: sessions2, node: n1, set: sessions6, size: 400, ttl: 950ms}
  - {at: 4686696771ns, client: a1, node: n1, expire: "ws:51", ttl: 1400ms}
  - {at: 4693038285ns, client: b2, node: n1, getex: "ws:8", ttl: 1800ms}
  - {at: 4713791797ns, client: sessions1, node: n5, set: sessions15, size: 400, ttl: 950ms}
  - {at: 4734340898ns, client: large3, node: n3, set: large24, size: 400}
  - {at: 4756818264ns, client: large1, node: n5, set: large6, size: 400}
  - {at: 4758476510ns, client: a2, node: n2, set: "ws:8", size: 200, ttl: 1400ms}
  - {at: 4775105177ns, client: b3, node: n2, set: "ws:41", size: 200, ttl: 1800ms}
  - {at: 4775449883ns, client: large2, node: n4, set: large14, size: 400}
  - {at: 4803952599ns, client: b4, node: n3, set: "ws:25", size: 200, ttl: 1800ms}
  - {at: 4865921319ns, client: a4, node: n4, expire: "ws:50", ttl: 1400ms}
  - {at: 4871344558ns, client: b2, node: n1, get: "ws:0"}
  - {at: 4925440537ns, client: a1, node: n1, getex: "ws:0", ttl: 1400ms}
  - {at: 4999296986ns, client: b1, node: n5, set: "ws:16", size: 200, ttl: 1800ms}
  - {at: 5013584363ns, client: a1, node: n1, getex: "ws:5", ttl: 1400ms}
  - {at: 5042237591ns, client: sessions3, node: n4, set: sessions10, size: 400, ttl: 950ms}
  - {at: 5057319827ns, client: large3, node: n1, set: large9, size: 400}
  - {at: 5062774992ns, client: sessions2, node: n4, set: sessions12, size: 400, ttl: 950ms}
  - {at: 5085018727ns, client: a3, node: n3, set: "ws:18", size: 200, ttl: 1400ms}
  - {at: 5092965929ns, client: large1, node: n3, set: large21, size: 400}
  - {at: 5097509288ns, client: large2, node: n1, get: large27}
  - {at: 5099246214ns, client: a2, node: n2, get: "ws:8"}
  - {at: 5119366664ns, client: sessions1, node: n2, set: sessions0, size: 400, ttl: 950ms}
  - {at: 5243990138ns, client: side1, node: n3, get: side0}
  - {at: 5245939543ns, client: side2, node: n5, get: side2}
  - {at: 5294646132ns, client: a1, node: n1, set: "ws:15", size: 200, ttl: 1400ms}
  - {at: 5328539746ns, client: a1, node: n1, set: "ws:2", size: 200, ttl: 1400ms}
  - {at: 5342898195ns, client: b1, node: n5, pttl: "ws:24"}
  - {at: 5366763274ns, client: large3, node: n5, set: large26, size: 400}
  - {at: 5414842847ns, client: large1, node: n5, get: large28}
  - {at: 5418665587ns, client: large2, node: n1, set: large7, size: 400}
  - {at: 5447346152ns, client: sessions3, node: n1, expire: sessions10, ttl: 950ms}
  - {at: 5455461757ns, client: sessions2, node: n3, set: sessions12, size: 400, ttl: 950ms}
  - {at: 5497978496ns, client: sessions1, node: n1, expire: sessions19, ttl: 950ms}
  - {at: 5533730378ns, client: b3, node: n2, get: "ws:39"}
  - {at: 5676404154ns, client: a3, node: n3, expire: "ws:0", ttl: 1400ms}
  - {at: 5693023304ns, client: a2, node: n2, expire: "ws:2", ttl: 1400ms}
  - {at: 5702592005ns, client: large3, node: n2, get: large27}
  - {at: 5727184023ns, client: large2, node: n2, set: large11, size: 400}
  - {at: 5727431275ns, client: b4, node: n3, pttl: "ws:6"}
  - {at: 5736209088ns, client: large1, node: n3, set: large3, size: 400}
  - {at: 5764064123ns, client: b2, node: n1, getex: "ws:2", ttl: 1800ms}
  - {at: 5839811397ns, client: sessions3, node: n5, remove: sessions14}
  - {at: 5847545800ns, client: sessions2, node: n4, set: sessions15, size: 400, ttl: 950ms}
  - {at: 5850206100ns, client: a1, node: n1, getex: "ws:15", ttl: 1400ms}
  - {at: 5882327171ns, client: a4, node: n4, getex: "ws:5", ttl: 1400ms}
  - {at: 5888993496ns, client: sessions1, node: n2, expire: sessions11, ttl: 950ms}
  - {at: 5892365584ns, client: bulk1, node: n3, get: bulk1}
  - {at: 5918080958ns, client: bulk2, node: n5, set: bulk5}
  - {at: 6023607005ns, client: large3, node: n2, get: large0}
  - {at: 6037088315ns, client: large2, node: n3, get: large7}
  - {at: 6057828028ns, client: large1, node: n2, set: large7, size: 400}
  - {at: 6120335683ns, client: side1, node: n4, remove: side1}
  - {at: 6122120553ns, client: side2, node: n4, set: side3, size: 200}
  - {at: 6217811397ns, client: sessions3, node: n2, set: sessions11, size: 400, ttl: 950ms}
  - {at: 6240081470ns, client: sessions2, node: n3, expire: sessions14, ttl: 950ms}
  - {at: 6285951035ns, client: a1, node: n1, pttl: "ws:9"}
  - {at: 6293074183ns, client: sessions1, node: n4, set: sessions2, size: 400, ttl: 950ms}
  - {at: 6321769075ns, client: b1, node: n5, getex: "ws:42"}
  - {at: 6344754899ns, client: large3, node: n5, set: large5}
  - {at: 6358313741ns, client: large2, node: n4, set: large26, size: 400}
  - {at: 6366885436ns, client: large1, node: n3, set: large29, size: 400}
  - {at: 6372019403ns, client: b4, node: n3, expire: "ws:14", ttl: 1800ms}
  - {at: 6406317324ns, client: b3, node: n2, pttl: "ws:0"}
  - {at: 6432366222ns, client: b2, node: n1, getex: "ws:9", ttl: 1800ms}
  - {at: 6573074625ns, client: a4, node: n4, getex: "ws:5", ttl: 1400ms}
  - {at: 6597194555ns, client: sessions3, node: n3, expire: sessions4, ttl: 950ms}
  - {at: 6652754899ns, client: large3, node: n4, set: large25, size: 400}
  - {at: 6712662336ns, client: b1, node: n5, set: "ws:29"}
  - {at: 6735502416ns, client: a2, node: n2, getex: "ws:0", ttl: 1400ms}
  - {at: 6739020780ns, client: a3, node: n3, persist: "ws:13"}
  - {at: 6759704718ns, client: large2, node: n4, set: large14, size: 400}
  - {at: 6763572290ns, client: sessions1, node: n3, expire: sessions8, ttl: 950ms}
  - {at: 6765822157ns, client: large1, node: n3, set: large20, size: 400}
  - {at: 6768538487ns, client: b1, node: n5, persist: "ws:3"}
  - {at: 6974765663ns, client: large3, node: n2, get: large19}
  - {at: 6999093991ns, client: side2, node: n1, get: side1}
  - {at: 7010712598ns, client: side1, node: n1, set: side4, size: 200}
  - {at: 7026366181ns, client: b1, node: n5, get: "ws:0"}
  - {at: 7081312179ns, client: large2, node: n3, set: large18, size: 400}
  - {at: 7088560312ns, client: large1, node: n5, set: large28}
  - {at: 7381080958ns, client: bulk2, node: n2, set: bulk4, size: 24576}
  - {at: 7394526625ns, client: bulk1, node: n3, set: bulk1, size: 24576}
  - {at: 7396560312ns, client: large1, node: n3, remove: large7}
  - {at: 7404328463ns, client: large2, node: n1, set: large3, size: 400}
  - {at: 7436432050ns, client: b4, node: n3, expire: "ws:17", ttl: 1800ms}
  - {at: 7483253128ns, client: b3, node: n2, persist: "ws:0"}
  - {at: 7618086470ns, client: sessions2, node: n5, expire: sessions2}
  - {at: 7719246770ns, client: large1, node: n2, set: large5, size: 400}
  - {at: 7786498268ns, client: a4, node: n4, expire: "ws:27", ttl: 1400ms}
  - {at: 7837881813ns, client: b1, node: n5, getex: "ws:2"}
  - {at: 7975199555ns, client: sessions3, node: n2, set: sessions18, size: 400, ttl: 950ms}
  - {at: 7996086470ns, client: sessions2, node: n3, set: sessions16, size: 400, ttl: 950ms}
  - {at: 8010624477ns, client: a2, node: n2, expire: "ws:13", ttl: 1400ms}
  - {at: 8029174499ns, client: large1, node: n5, set: large11}
  - {at: 8141577290ns, client: sessions1, node: n3, expire: sessions12, ttl: 950ms}
  - {at: 8185103470ns, client: a2, node: n2, getex: "ws:2", ttl: 1400ms}
  - {at: 8185989259ns, client: b1, node: n5, pttl: "ws:2"}
  - {at: 8285952035ns, client: a1, node: n1, expire: "ws:48"}
  - {at: 8298953035ns, client: a1, node: n1, expire: "ws:5"}
  - {at: 8311954035ns, client: a1, node: n1, pttl: "ws:11"}
  - {at: 11861814143ns, client: a3, node: n3, persist: "ws:17"}
  - {at: 11868835258ns, client: large2, node: n2, set: large24, size: 400}
  - {at: 11870240020ns, client: b4, node: n3, set: "ws:28", size: 200, ttl: 1800ms}
  - {at: 11879858437ns, client: sessions3, node: n5, remove: sessions14}
  - {at: 11913786966ns, client: sessions2, node: n2, expire: sessions5, ttl: 950ms}
  - {at: 11917561680ns, client: a1, node: n1, set: "ws:0"}
  - {at: 11920758657ns, client: a2, node: n2, set: "ws:0", size: 200, ttl: 1400ms}
  - {at: 11933530512ns, client: a4, node: n4, pttl: "ws:5"}
  - {at: 11958033637ns, client: b3, node: n2, get: "ws:12"}
  - {at: 11978449671ns, client: b2, node: n1, expire: "ws:3"}
  - {at: 12046209498ns, client: sessions1, node: n5, set: sessions4}
  - {at: 12080451346ns, client: b3, node: n2, set: "ws:0", size: 200, ttl: 1800ms}
  - {at: 12090652329ns, client: b2, node: n1, expire: "ws:4"}
  - {at: 12096505us, client: large1, node: n3, get: large20}
  - {at: 12124921279ns, client: b1, node: n5, get: "ws:48"}
  - {at: 12177100015ns, client: large2, node: n1, remove: large13}
  - {at: 12240214483ns, client: a3, node: n3, get: "ws:2"}
  - {at: 12257858437ns, client: sessions3, node: n3, expire: sessions3, ttl: 950ms}
  - {at: 12291791966ns, client: sessions2, node: n2, expire: sessions10, ttl: 950ms}
  - {at: 12384932434ns, client: b3, node: n2, getex: "ws:13", ttl: 1800ms}
  - {at: 12397895420ns, client: a3, node: n3, get: "ws:24"}
  - {at: 12404510us, client: large1, node: n1, get: large27}
  - {at: 12424209498ns, client: sessions1, node: n1, set: sessions19, size: 200}
  - {at: 12467136482ns, client: side2, node: n4, set: side8, size: 200}
  - {at: 12474964804ns, client: a1, node: n1, set: "ws:4"}
  - {at: 12485100015ns, client: large2, node: n2, set: large20, size: 400}
  - {at: 12522759334ns, client: b2, node: n1, get: "ws:3"}
  - {at: 12648873437ns, client: sessions3, node: n2, set: sessions4, size: 400, ttl: 950ms}
  - {at: 12651510us, client: side1, node: n3, get: side8}
  - {at: 12669796966ns, client: sessions2, node: n4, set: sessions19, size: 400, ttl: 950ms}
  - {at: 12693071390ns, client: b1, node: n5, expire: "ws:12"}
  - {at: 12794717779ns, client: large2, node: n5, set: large11}
  - {at: 12832222315ns, client: b2, node: n1, set: "ws:10"}
  - {at: 12858788458ns, client: a4, node: n4, expire: "ws:8", ttl: 1400ms}
  - {at: 12925528042ns, client: b4, node: n3, expire: "ws:0", ttl: 1800ms}
  - {at: 12928016587ns, client: a2, node: n2, set: "ws:15", size: 200, ttl: 1400ms}
  - {at: 12942117868ns, client: large3, node: n1, get: large27}
  - {at: 13017028293ns, client: b4, node: n3, get: "ws:0"}
  - {at: 13028752358ns, client: sessions3, node: n1, set: sessions12, size: 200}
  - {at: 13061240956ns, client: sessions2, node: n2, set: sessions6, size: 400, ttl: 950ms}
  - {at: 13102717779ns, client: large2, node: n5, get: large8}
  - {at: 13201843773ns, client: a3, node: n3, set: "ws:13", size: 200, ttl: 1400ms}
  - {at: 13273610151ns, client: bulk1, node: n5, set: bulk1}
  - {at: 13294973393ns, client: b3, node: n2, expire: "ws:0", ttl: 1800ms}
  - {at: 13342092982ns, client: b2, node: n1, set: "ws:17"}
  - {at: 13344886715ns, client: side2, node: n4, set: side9, size: 200}
  - {at: 13410717779ns, client: large2, node: n3, set: large28, size: 400}
  - {at: 13440140596ns, client: sessions2, node: n3, set: sessions17, size: 400, ttl: 950ms}
  - {at: 13466556348ns, client: a3, node: n3, expire: "ws:12", ttl: 1400ms}
  - {at: 13489703378ns, client: b1, node: n5, getex: "ws:14"}
  - {at: 13514515us, client: side1, node: n3, get: side7}
  - {at: 13521467945ns, client: a4, node: n4, expire: "ws:35", ttl: 1400ms}
  - {at: 13594105226ns, client: b1, node: n5, pttl: "ws:0"}
  - {at: 13719980850ns, client: a2, node: n2, expire: "ws:5", ttl: 1400ms}
  - {at: 13727419259ns, client: b4, node: n3, pttl: "ws:33"}
  - {at: 13733686031ns, client: large2, node: n5, get: large14}
  - {at: 13832007495ns, client: sessions2, node: n5, remove: sessions6}
  - {at: 13961501255ns, client: b1, node: n5, pttl: "ws:8"}
  - {at: 13986149700ns, client: b4, node: n3, expire: "ws:1", ttl: 1800ms}
  - {at: 14041686031ns, client: large2, node: n5, set: large20}
  - {at: 14126066233ns, client: a1, node: n1, set: "ws:2"}
  - {at: 14141788955ns, client: b2, node: n1, getex: "ws:3"}
  - {at: 14210007495ns, client: sessions2, node: n5, set: sessions16}
  - {at: 14282341180ns, client: b2, node: n1, get: "ws:50"}
  - {at: 14286611318ns, client: side2, node: n5, set: side9}
  - {at: 14307119693ns, client: b3, node: n2, set: "ws:14", size: 200, ttl: 1800ms}
  - {at: 14316720341ns, client: b2, node: n1, set: "ws:12"}
  - {at: 14318841218ns, client: a2, node: n2, get: "ws:36"}
  - {at: 14349686031ns, client: large2, node: n4, get: large15}
  - {at: 14359192634ns, client: b4, node: n3, persist: "ws:0"}
  - {at: 14377520us, client: side1, node: n3, set: side9, size: 200}
  - {at: 14404511us, client: large1, node: n4, get: large7}
  - {at: 14417517us, client: large1, node: n2, get: large10}
  - {at: 14424210498ns, client: sessions1, node: n3, set: sessions16, size: 400, ttl: 950ms}
  - {at: 14430523us, client: large1, node: n5, set: large0}
  - {at: 14443524us, client: large1, node: n5, set: large7}
  - {at: 14451532695ns, client: sessions1, node: n1, set: sessions12}
  - {at: 14456525us, client: large1, node: n3, get: large0}
  - {at: 14464533695ns, client: sessions1, node: n2, expire: sessions18, ttl: 950ms}
  - {at: 14469531us, client: large1, node: n3, get: large11}
  - {at: 14477539695ns, client: sessions1, node: n3, expire: sessions12, ttl: 950ms}
  - {at: 14503555695ns, client: sessions1, node: n2, set: sessions15, size: 400, ttl: 950ms}
  - {at: 14543361733ns, client: a3, node: n3, set: "ws:1", size: 200, ttl: 1400ms}
  - {at: 14560530us, client: large1, node: n4, get: large6}
  - {at: 14588007495ns, client: sessions2, node: n1, set: sessions14, size: 200}
  - {at: 14633098948ns, client: a2, node: n2, getex: "ws:0", ttl: 1400ms}
  - {at: 14657691031ns, client: large2, node: n2, get: large19}
  - {at: 14721219722ns, client: sessions1, node: n2, set: sessions16, size: 400, ttl: 950ms}
  - {at: 14736610151ns, client: bulk1, node: n4, set: bulk2, size: 24576}
  - {at: 14753443563ns, client: a3, node: n3, persist: "ws:5"}
  - {at: 14801377592ns, client: b4, node: n3, getex: "ws:48", ttl: 1800ms}
  - {at: 14868535us, client: large1, node: n5, set: large2}
  - {at: 14907637097ns, client: b1, node: n5, set: "ws:29"}
  - {at: 14942118868ns, client: large3, node: n4, set: large23, size: 400}
  - {at: 14965696031ns, client: large2, node: n5, set: large26}
  - {at: 14969806537ns, client: large3, node: n5, get: large8}
  - {at: 14982807537ns, client: large3, node: n2, get: large6}
  - {at: 14990931281ns, client: b2, node: n1, set: "ws:26"}
  - {at: 14995813537ns, client: large3, node: n3, set: large23, size: 400}
  - {at: 15023583800ns, client: large3, node: n1, get: large29}
  - {at: 15028753358ns, client: sessions3, node: n5, set: sessions2}
  - {at: 15036584800ns, client: large3, node: n4, set: large28, size: 400}
  - {at: 15041754358ns, client: sessions3, node: n3, set: sessions17, size: 400, ttl: 950ms}
  - {at: 15047672235ns, client: a1, node: n1, expire: "ws:0"}
  - {at: 15068705014ns, client: sessions3, node: n5, set: sessions7}
  - {at: 15081706014ns, client: sessions3, node: n5, expire: sessions14}
  - {at: 15094707014ns, client: sessions3, node: n5, set: sessions11}
  - {at: 15101430296ns, client: sessions1, node: n5, set: sessions10}
  - {at: 15149611318ns, client: side2, node: n2, set: side0, size: 200}
  - {at: 15176535us, client: large1, node: n1, remove: large20}
  - {at: 15196356441ns, client: b3, node: n2, set: "ws:35", size: 200, ttl: 1800ms}
  - {at: 15254090373ns, client: side1, node: n2, set: side10, size: 200}
  - {at: 15273696031ns, client: large2, node: n2, set: large13, size: 400}
  - {at: 15299511891ns, client: large3, node: n3, set: large11, size: 400}
  - {at: 15311466686ns, client: sessions3, node: n4, set: sessions13, size: 400, ttl: 950ms}
  - {at: 15381528020ns, client: b1, node: n5, getex: "ws:1"}
  - {at: 15390879803ns, client: a2, node: n2, getex: "ws:35", ttl: 1400ms}
  - {at: 15395658007ns, client: a3, node: n3, set: "ws:0", size: 200, ttl: 1400ms}
  - {at: 15399582036ns, client: a4, node: n4, set: "ws:1", size: 200, ttl: 1400ms}
  - {at: 15439801111ns, client: a2, node: n2, get: "ws:14"}
  - {at: 15462203311ns, client: b4, node: n3, expire: "ws:2", ttl: 1800ms}
  - {at: 15479430296ns, client: sessions1, node: n2, remove: sessions3}
  - {at: 15484535us, client: large1, node: n4, set: large10, size: 400}
  - {at: 15582140625ns, client: large2, node: n3, remove: large14}
  - {at: 15596153144ns, client: b1, node: n5, get: "ws:4"}
  - {at: 15621214529ns, client: large3, node: n5, set: large25}
  - {at: 15703788505ns, client: sessions3, node: n3, set: sessions7, size: 400, ttl: 950ms}
  - {at: 15735240828ns, client: b3, node: n2, get: "ws:27"}
  - {at: 15765293986ns, client: b1, node: n5, expire: "ws:5"}
  - {at: 15807386842ns, client: large1, node: n5, set: large11}
  - {at: 15859154861ns, client: sessions1, node: n3, expire: sessions13, ttl: 950ms}
  - {at: 15862372377ns, client: b2, node: n1, expire: "ws:1"}
  - {at: 15904752256ns, client: large2, node: n4, set: large10, size: 400}
  - {at: 15924840447ns, client: a2, node: n2, pttl: "ws:0"}
  - {at: 15929214529ns, client: large3, node: n1, get: large22}
  - {at: 15956012449ns, client: a3, node: n3, expire: "ws:13", ttl: 1400ms}
  - {at: 16014061546ns, client: side2, node: n1, set: side11}
  - {at: 16095343379ns, client: sessions3, node: n2, set: sessions15, size: 400, ttl: 950ms}
  - {at: 16101670571ns, client: a1, node: n1, expire: "ws:0"}
  - {at: 16115386842ns, client: large1, node: n4, set: large2, size: 400}
  - {at: 16118265560ns, client: side1, node: n3, set: side7, size: 200}
  - {at: 16215961110ns, client: b3, node: n2, set: "ws:25", size: 200, ttl: 1800ms}
  - {at: 16218753828ns, client: a4, node: n4, get: "ws:20"}
  - {at: 16226041561ns, client: large2, node: n2, get: large27}
  - {at: 16226492185ns, client: bulk1, node: n5, set: bulk4}
  - {at: 16237214529ns, client: large3, node: n5, set: large26}
  - {at: 16243729860ns, client: b4, node: n3, expire: "ws:1", ttl: 1800ms}
  - {at: 16246239104ns, client: b1, node: n5, set: "ws:1"}
  - {at: 16250169861ns, client: sessions1, node: n1, set: sessions5}
  - {at: 16438574174ns, client: large1, node: n4, set: large26, size: 400}
  - {at: 16465187614ns, client: b2, node: n1, expire: "ws:28"}
  - {at: 16474092218ns, client: sessions3, node: n2, set: sessions5, size: 400, ttl: 950ms}
  - {at: 16533341848ns, client: a2, node: n2, set: "ws:10", size: 200, ttl: 1400ms}
  - {at: 16534046561ns, client: large2, node: n3, set: large27, size: 400}
  - {at: 16545214529ns, client: large3, node: n1, remove: large15}
  - {at: 16579734567ns, client: b4, node: n3, set: "ws:0", size: 200, ttl: 1800ms}
  - {at: 16588008495ns, client: sessions2, node: n4, set: sessions9, size: 400, ttl: 950ms}
  - {at: 16616016910ns, client: sessions2, node: n1, set: sessions15}
  - {at: 16629017910ns, client: sessions2, node: n3, set: sessions11, size: 400, ttl: 950ms}
  - {at: 16656427973ns, client: sessions2, node: n4, set: sessions7, size: 400, ttl: 950ms}
  - {at: 16656571300ns, client: b2, node: n1, getex: "ws:1"}
  - {at: 16670392252ns, client: b3, node: n2, expire: "ws:2", ttl: 1800ms}
  - {at: 16678706865ns, client: a3, node: n3, getex: "ws:0", ttl: 1400ms}
  - {at: 16683238222ns, client: sessions2, node: n5, expire: sessions0}
  - {at: 16715891640ns, client: bulk2, node: n2, get: bulk0}
  - {at: 16755731735ns, client: a2, node: n2, expire: "ws:27", ttl: 1400ms}
  - {at: 16760773317ns, client: large1, node: n2, set: large22, size: 400}
  - {at: 16853214529ns, client: large3, node: n1, set: large28}
  - {at: 16853422051ns, client: sessions3, node: n3, set: sessions9, size: 400, ttl: 950ms}
  - {at: 16857092266ns, client: large2, node: n2, set: large15, size: 400}
  - {at: 16877061546ns, client: side2, node: n5, get: side9}
  - {at: 16897674988ns, client: sessions2, node: n2, expire: sessions8, ttl: 950ms}
  - {at: 16935011848ns, client: a4, node: n4, get: "ws:2"}
  - {at: 16956855116ns, client: a1, node: n1, expire: "ws:5"}
  - {at: 16987299295ns, client: b1, node: n5, persist: "ws:31"}
  - {at: 16996357983ns, client: side1, node: n4, get: side11}
  - {at: 17019184861ns, client: sessions1, node: n2, remove: sessions4}
  - {at: 17047547582ns, client: a3, node: n3, get: "ws:49"}
  - {at: 17050264668ns, client: b3, node: n2, get: "ws:2"}
  - {at: 17069338440ns, client: large1, node: n1, get: large3}
  - {at: 17098565129ns, client: a3, node: n3, pttl: "ws:49"}
  - {at: 17139157857ns, client: b3, node: n2, persist: "ws:4"}
  - {at: 17161214529ns, client: large3, node: n2, set: large4, size: 400}
  - {at: 17166832215ns, client: large2, node: n5, remove: large15}
  - {at: 17218500950ns, client: b2, node: n1, expire: "ws:2"}
  - {at: 17246103040ns, client: sessions3, node: n3, set: sessions5, size: 400, ttl: 950ms}
  - {at: 17275679988ns, client: sessions2, node: n5, expire: sessions8}
  - {at: 17377338440ns, client: large1, node: n5, set: large5}
  - {at: 17398322141ns, client: sessions1, node: n4, remove: sessions0}
  - {at: 17415342331ns, client: a2, node: n2, set: "ws:10", size: 200, ttl: 1400ms}
  - {at: 17470406290ns, client: large3, node: n5, set: large27}
  - {at: 17474832215ns, client: large2, node: n5, set: large7}
  - {at: 17534816687ns, client: b4, node: n3, expire: "ws:6", ttl: 1800ms}
  - {at: 17576024034ns, client: b1, node: n5, set: "ws:3"}
  - {at: 17582347064ns, client: a1, node: n1, expire: "ws:43"}
  - {at: 17639297605ns, client: sessions3, node: n5, set: sessions12}
  - {at: 17644953819ns, client: b1, node: n5, get: "ws:16"}
  - {at: 17653679988ns, client: sessions2, node: n1, set: sessions8}
  - {at: 17685338440ns, client: large1, node: n1, set: large11}
  - {at: 17689492185ns, client: bulk1, node: n2, set: bulk3, size: 24576}
  - {at: 17740061546ns, client: side2, node: n1, get: side2}
  - {at: 17763878039ns, client: a2, node: n2, get: "ws:27"}
  - {at: 17778406290ns, client: large3, node: n3, set: large11, size: 400}
  - {at: 17782832215ns, client: large2, node: n1, get: large1}
  - {at: 17790993328ns, client: sessions1, node: n2, set: sessions8, size: 400, ttl: 950ms}
  - {at: 17837923775ns, client: b3, node: n2, pttl: "ws:2"}
  - {at: 17859362983ns, client: side1, node: n5, set: side12}
  - {at: 17969070648ns, client: sessions1, node: n2, set: sessions4, size: 400, ttl: 950ms}
  - {at: 18008155987ns, client: side2, node: n2, set: side8, size: 200}
  - {at: 18015880633ns, client: large1, node: n5, remove: large3}
  - {at: 18020921537ns, client: b4, node: n3, set: "ws:1", size: 200, ttl: 1800ms}
  - {at: 18036343950ns, client: a3, node: n3, set: "ws:0", size: 200, ttl: 1400ms}
  - {at: 18125827us, client: large2, node: n2, get: large17}
  - {at: 18127457424ns, client: side1, node: n5, set: side13}
  - {at: 18148483567ns, client: large3, node: n1, set: large26}
  - {at: 18190624434ns, client: b3, node: n2, set: "ws:3", size: 200, ttl: 1800ms}
  - {at: 18192850939ns, client: sessions3, node: n1, set: sessions10}
  - {at: 18205789429ns, client: sessions2, node: n1, set: sessions2}
  - {at: 18210439479ns, client: b1, node: n5, expire: "ws:21"}
  - {at: 18272094186ns, client: a4, node: n4, getex: "ws:30", ttl: 1400ms}
  - {at: 18291442397ns, client: b2, node: n1, expire: "ws:0"}
  - {at: 18323880633ns, client: large1, node: n3, get: large27}
  - {at: 18349069643ns, client: sessions1, node: n4, set: sessions19, size: 400, ttl: 950ms}
  - {at: 18395042815ns, client: a2, node: n2, persist: "ws:29"}
  - {at: 18433832us, client: large2, node: n4, set: large21, size: 400}
  - {at: 18456483567ns, client: large3, node: n2, set: large29, size: 400}
  - {at: 18480070347ns, client: a1, node: n1, getex: "ws:21"}
  - {at: 18480647796ns, client: a4, node: n4, expire: "ws:5", ttl: 1400ms}
  - {at: 18559656968ns, client: bulk1, node: n5, get: bulk3}
  - {at: 18570850939ns, client: sessions3, node: n3, remove: sessions18}
  - {at: 18583789429ns, client: sessions2, node: n1, remove: sessions2}
  - {at: 18624886680ns, client: a2, node: n2, persist: "ws:1"}
  - {at: 18626181352ns, client: b1, node: n5, expire: "ws:0"}
  - {at: 18631885633ns, client: large1, node: n3, set: large13, size: 400}
  - {at: 18678716444ns, client: a1, node: n1, persist: "ws:12"}
  - {at: 18740625629ns, client: sessions1, node: n4, set: sessions2, size: 400, ttl: 950ms}
  - {at: 18746316369ns, client: b4, node: n3, expire: "ws:1", ttl: 1800ms}
  - {at: 18755532046ns, client: large2, node: n1, set: large8}
  - {at: 18766007314ns, client: large3, node: n1, get: large12}
  - {at: 18837565081ns, client: a2, node: n2, pttl: "ws:4"}
  - {at: 18872402994ns, client: side2, node: n1, set: side14}
  - {at: 18898379431ns, client: b3, node: n2, expire: "ws:1", ttl: 1800ms}
  - {at: 18954943491ns, client: large1, node: n3, set: large23, size: 400}
  - {at: 18961789429ns, client: sessions2, node: n5, set: sessions11}
  - {at: 18964203927ns, client: sessions3, node: n1, set: sessions11}
  - {at: 18990457424ns, client: side1, node: n2, remove: side13}
  - {at: 18991612983ns, client: a4, node: n4, expire: "ws:1", ttl: 1400ms}
  - {at: 19009153166ns, client: b3, node: n2, set: "ws:14", size: 200, ttl: 1800ms}
  - {at: 19061807645ns, client: bulk2, node: n3, get: bulk3}
  - {at: 19266280881ns, client: b2, node: n1, expire: "ws:27", ttl: 1800ms}
  - {at: 19277804705ns, client: large1, node: n1, set: large20, size: 400}
  - {at: 19339789429ns, client: sessions2, node: n3, set: sessions2, size: 400, ttl: 950ms}
  - {at: 19342203927ns, client: sessions3, node: n2, remove: sessions3}
  - {at: 19371537046ns, client: large2, node: n1, get: large3}
  - {at: 19382007314ns, client: large3, node: n1, get: large5}
  - {at: 19415603320ns, client: b1, node: n5, expire: "ws:12"}
  - {at: 19503500612ns, client: a4, node: n4, persist: "ws:6"}
  - {at: 19566016369ns, client: sessions1, node: n1, expire: sessions0, ttl: 950ms}
  - {at: 19601074262ns, client: large1, node: n4, get: large23}
  - {at: 19673656059ns, client: b4, node: n3, expire: "ws:9", ttl: 1800ms}
  - {at: 19677235352ns, client: b3, node: n2, expire: "ws:6", ttl: 1800ms}
  - {at: 19700217308ns, client: a4, node: n4, get: "ws:0"}
  - {at: 19705721607ns, client: large2, node: n4, get: large21}
  - {at: 19712221607ns, client: large3, node: n1, get: large9}
  - {at: 19721427063ns, client: sessions3, node: n1, set: sessions8, size: 400, ttl: 950ms}
  - {at: 19732012926ns, client: sessions2, node: n3, expire: sessions1, ttl: 950ms}
  - {at: 19735402994ns, client: side2, node: n3, set: side15, size: 200}
  - {at: 19750908389ns, client: a3, node: n3, expire: "ws:0", ttl: 1400ms}
  - {at: 19781659640ns, client: b3, node: n2, getex: "ws:5", ttl: 1800ms}
  - {at: 19854205523ns, client: side1, node: n4, get: side2}
  - {at: 19892182512ns, client: b3, node: n2, get: "ws:3"}
  - {at: 19922404090ns, client: large1, node: n5, get: large1}
  - {at: 19958341990ns, client: sessions1, node: n4, remove: sessions7}
  - {at: 19962678882ns, client: a1, node: n1, set: "ws:0", size: 200, ttl: 1400ms}
  - {at: 20022656968ns, client: bulk1, node: n1, get: bulk5}
  - {at: 20027071491ns, client: large2, node: n2, get: large7}
  - {at: 20033456571ns, client: large3, node: n3, set: large0, size: 400}
  - {at: 20039567431ns, client: b4, node: n3, getex: "ws:6", ttl: 1800ms}
  - {at: 20113659379ns, client: sessions3, node: n4, set: sessions10, size: 400, ttl: 950ms}
  - {at: 20136037926ns, client: sessions2, node: n5, set: sessions19}
  - {at: 20155198846ns, client: a2, node: n2, expire: "ws:34", ttl: 1400ms}
  - {at: 20230404090ns, client: large1, node: n5, set: large1}
  - {at: 20248642299ns, client: b2, node: n1, expire: "ws:26", ttl: 1800ms}
  - {at: 20253027268ns, client: a3, node: n3, set: "ws:0", size: 200, ttl: 1400ms}
  - {at: 20321193571ns, client: b1, node: n5, expire: "ws:13"}
  - {at: 20323741692ns, client: a2, node: n2, get: "ws:0"}
  - {at: 20348148485ns, client: large2, node: n5, get: large4}
  - {at: 20350000862ns, client: sessions1, node: n4, expire: sessions8, ttl: 950ms}
  - {at: 20368364098ns, client: large3, node: n4, set: large0, size: 400}
  - {at: 20447936556ns, client: a3, node: n3, expire: "ws:5", ttl: 1400ms}
  - {at: 20505819911ns, client: sessions3, node: n5, set: sessions16}
  - {at: 20514037926ns, client: sessions2, node: n1, expire: sessions7, ttl: 950ms}
  - {at: 20524812645ns, client: bulk2, node: n2, get: bulk2}
  - {at: 20538404090ns, client: large1, node: n2, set: large29, size: 400}
  - {at: 20553896350ns, client: b3, node: n2, set: "ws:21", size: 200, ttl: 1800ms}
  - {at: 20597952418ns, client: a1, node: n1, get: "ws:27"}
  - {at: 20600244803ns, client: a3, node: n3, set: "ws:9"}
  - {at: 20624850636ns, client: side2, node: n3, set: side16}
  - {at: 20636434359ns, client: a3, node: n3, persist: "ws:0"}
  - {at: 20656148485ns, client: large2, node: n5, set: large15}
  - {at: 20690109770ns, client: large3, node: n2, set: large5, size: 400}
  - {at: 20690318761ns, client: a4, node: n4, get: "ws:9"}
  - {at: 20730327415ns, client: side1, node: n1, set: side17, size: 200}
  - {at: 20755890982ns, client: sessions1, node: n3, expire: sessions17}
  - {at: 20847201605ns, client: large1, node: n3, get: large14}
  - {at: 20883819911ns, client: sessions3, node: n2, set: sessions10, size: 400, ttl: 950ms}
  - {at: 20919167833ns, client: sessions2, node: n2, set: sessions1, size: 400, ttl: 950ms}
  - {at: 20936775522ns, client: b4, node: n3, get: "ws:12"}
  - {at: 20948326677ns, client: b1, node: n5, expire: "ws:6"}
  - {at: 20964148485ns, client: large2, node: n3, set: large5}
  - {at: 21000113648ns, client: large3, node: n3, get: large15}
  - {at: 21000786827ns, client: a1, node: n1, get: "ws:2"}
  - {at: 21001954787ns, client: a4, node: n4, expire: "ws:0", ttl: 1400ms}
  - {at: 21070448647ns, client: b2, node: n1, expire: "ws:58", ttl: 1800ms}
  - {at: 21076226180ns, client: b1, node: n5, getex: "ws:19"}
  - {at: 21133890982ns, client: sessions1, node: n2, set: sessions12, size: 400, ttl: 950ms}
  - {at: 21155201605ns, client: large1, node: n5, remove: large10}
  - {at: 21234679170ns, client: a2, node: n2, expire: "ws:45", ttl: 1400ms}
  - {at: 21263760955ns, client: sessions3, node: n1, remove: sessions7}
  - {at: 21272148485ns, client: large2, node: n5, set: large24}
  - {at: 21299062375ns, client: sessions2, node: n4, set: sessions8, size: 400, ttl: 950ms}
  - {at: 21308113648ns, client: large3, node: n1, set: large25, size: 400}
  - {at: 21332462977ns, client: b3, node: n2, expire: "ws:2", ttl: 1800ms}
  - {at: 21336133678ns, client: a4, node: n4, get: "ws:5"}
  - {at: 21375894585ns, client: large2, node: n4, set: large13, size: 400}
  - {at: 21403864945ns, client: side1, node: n5, set: side19}
  - {at: 21414243915ns, client: large3, node: n4, get: large3}
  - {at: 21414975264ns, client: b2, node: n1, expire: "ws:0", ttl: 1800ms}
  - {at: 21438810314ns, client: sessions3, node: n2, set: sessions3, size: 400, ttl: 950ms}
  - {at: 21450808390ns, client: b1, node: n5, set: "ws:4"}
  - {at: 21486917605ns, client: sessions2, node: n1, expire: sessions17, ttl: 950ms}
  - {at: 21566947705ns, client: large1, node: n2, set: large22, size: 400}
  - {at: 21587227056ns, client: a4, node: n4, getex: "ws:7", ttl: 1400ms}
  - {at: 21663023413ns, client: b2, node: n1, expire: "ws:0", ttl: 1800ms}
  - {at: 21686463648ns, client: sessions1, node: n5, expire: sessions18}
  - {at: 21698395961ns, client: large2, node: n2, set: large7, size: 400}
  - {at: 21717903614ns, client: a3, node: n3, expire: "ws:2"}
  - {at: 21733975916ns, client: b3, node: n2, getex: "ws:36", ttl: 1800ms}
  - {at: 21735333412ns, client: large3, node: n2, get: large11}
  - {at: 21796966119ns, client: bulk2, node: n1, set: bulk0, size: 24576}
  - {at: 21806922281ns, client: a1, node: n1, expire: "ws:0", ttl: 1400ms}
  - {at: 21817574214ns, client: sessions3, node: n3, set: sessions7}
  - {at: 21829496408ns, client: a3, node: n3, expire: "ws:36"}
  - {at: 21875892202ns, client: large1, node: n2, get: large21}
  - {at: 21879753208ns, client: sessions2, node: n5, expire: sessions14}
  - {at: 21953731638ns, client: a2, node: n2, get: "ws:15"}
  - {at: 21985792173ns, client: a4, node: n4, set: "ws:2", size: 200, ttl: 1400ms}
  - {at: 21990915779ns, client: b2, node: n1, expire: "ws:36", ttl: 1800ms}
  - {at: 22007028341ns, client: large2, node: n3, set: large15}
  - {at: 22056348412ns, client: large3, node: n1, set: large15, size: 400}
  - {at: 22064463648ns, client: sessions1, node: n4, remove: sessions12}
  - {at: 22086448601ns, client: b1, node: n5, set: "ws:1"}
  - {at: 22160820534ns, client: side2, node: n1, set: side20, size: 200}
  - {at: 22195574214ns, client: sessions3, node: n3, set: sessions12}
  - {at: 22197247769ns, client: large1, node: n1, set: large1, size: 400}
  - {at: 22219534561ns, client: b4, node: n3, set: "ws:12"}
  - {at: 22230825463ns, client: a2, node: n2, expire: "ws:57", ttl: 1400ms}
  - {at: 22257753208ns, client: sessions2, node: n3, expire: sessions10}
  - {at: 22266864945ns, client: side1, node: n4, set: side21, size: 200}
  - {at: 22315028341ns, client: large2, node: n3, set: large13}
  - {at: 22365304795ns, client: large3, node: n1, set: large18, size: 400}
  - {at: 23867984953ns, client: sessions2, node: n5, set: sessions13}
  - {at: 23884303529ns, client: large2, node: n4, remove: large14}
  - {at: 23894331537ns, client: b2, node: n1, set: "ws:7", size: 200, ttl: 1800ms}
  - {at: 23908169587ns, client: large3, node: n3, remove: large3}
  - {at: 23918213903ns, client: side2, node: n4, set: side21, size: 200}
  - {at: 23935270930ns, client: a2, node: n2, pttl: "ws:48"}
  - {at: 23972075580ns, client: b1, node: n5, getex: "ws:3"}
  - {at: 23986890537ns, client: sessions1, node: n2, expire: sessions5, ttl: 950ms}
  - {at: 24008920429ns, client: side1, node: n5, set: side23}
  - {at: 24087350694ns, client: sessions3, node: n1, set: sessions16, size: 400, ttl: 950ms}
  - {at: 24089470401ns, client: large1, node: n5, set: large3}
  - {at: 24205817091ns, client: b4, node: n3, getex: "ws:4"}
  - {at: 24207022758ns, client: large2, node: n3, set: large3}
  - {at: 24216169587ns, client: large3, node: n4, get: large12}
  - {at: 27577672898ns, client: b1, node: n5, pttl: "ws:2"}
  - {at: 27656132068ns, client: a3, node: n3, getex: "ws:6"}
  - {at: 27670221941ns, client: sessions3, node: n3, expire: sessions0}
  - {at: 27702416818ns, client: bulk2, node: n2, set: bulk3, size: 24576}
  - {at: 27837355541ns, client: large3, node: n5, set: large0, size: 400}
  - {at: 27844187024ns, client: large2, node: n3, set: large24}
  - {at: 27856246727ns, client: a2, node: n2, getex: "ws:0", ttl: 1400ms}
  - {at: 27856330727ns, client: sessions1, node: n4, expire: sessions13, ttl: 950ms}
  - {at: 27883876719ns, client: large1, node: n3, set: large11}
  - {at: 27907385541ns, client: sessions2, node: n4, expire: sessions6, ttl: 950ms}
  - {at: 27908732119ns, client: sessions1, node: n4, set: sessions15, size: 400, ttl: 950ms}
  - {at: 27947583104ns, client: a1, node: n1, expire: "ws:55", ttl: 1400ms}
  - {at: 28048221941ns, client: sessions3, node: n5, set: sessions19, size: 400, ttl: 950ms}
  - {at: 28148620024ns, client: b4, node: n3, set: "ws:25"}
  - {at: 28152187024ns, client: large2, node: n2, get: large11}
  - {at: 28172907922ns, client: large3, node: n4, set: large19, size: 400}
  - {at: 28191876719ns, client: large1, node: n1, set: large12, size: 400}
  - {at: 28259675888ns, client: b1, node: n5, set: "ws:1", size: 200, ttl: 1800ms}
  - {at: 28293951550ns, client: sessions1, node: n2, set: sessions0, size: 400, ttl: 950ms}
  - {at: 28325791447ns, client: sessions2, node: n5, set: sessions7, size: 400, ttl: 950ms}
  - {at: 28380480020ns, client: side1, node: n5, get: side22}
  - {at: 28392400541ns, client: side2, node: n2, set: side23, size: 200}
  - {at: 28436187922ns, client: a4, node: n4, pttl: "ws:3"}
  - {at: 28441172991ns, client: sessions3, node: n4, expire: sessions3, ttl: 950ms}
  - {at: 28451400709ns, client: b2, node: n1, getex: "ws:0", ttl: 1800ms}
  - {at: 28473365542ns, client: large2, node: n4, set: large4, size: 400}
  - {at: 28485888027ns, client: a3, node: n3, persist: "ws:25"}
  - {at: 28494869562ns, client: large3, node: n1, get: large15}
  - {at: 28500833491ns, client: large1, node: n5, set: large24, size: 400}
  - {at: 28590000719ns, client: b3, node: n2, set: "ws:4", size: 200, ttl: 1800ms}
  - {at: 28620264405ns, client: a1, node: n1, persist: "ws:1"}
  - {at: 28674020500ns, client: sessions1, node: n5, set: sessions12, size: 400, ttl: 950ms}
  - {at: 28700989239ns, client: a2, node: n2, set: "ws:42", size: 200, ttl: 1400ms}
  - {at: 28730863226ns, client: sessions2, node: n2, set: sessions12, size: 400, ttl: 950ms}
  - {at: 28822238160ns, client: large1, node: n4, set: large29, size: 400}
  - {at: 28836034906ns, client: b1, node: n5, getex: "ws:28", ttl: 1800ms}
  - {at: 28956001208ns, client: bulk1, node: n3, get: bulk2}
  - {at: 29032154526ns, client: a2, node: n2, set: "ws:40", size: 200, ttl: 1400ms}
  - {at: 29066969778ns, client: sessions1, node: n1, remove: sessions7}
  - {at: 29109299343ns, client: sessions2, node: n1, set: sessions2, size: 400, ttl: 950ms}
  - {at: 30111781267ns, client: large3, node: n3, set: large27}
  - {at: 30119974246ns, client: side1, node: n3, remove: side22}
  - {at: 30139026086ns, client: b2, node: n1, get: "ws:10"}
  - {at: 30143243160ns, client: large1, node: n2, set: large2, size: 400}
  - {at: 30175610898ns, client: b3, node: n2, expire: "ws:13", ttl: 1800ms}
  - {at: 30202636317ns, client: sessions1, node: n3, set: sessions12}
  - {at: 30240375835ns, client: a4, node: n4, set: "ws:0", size: 200, ttl: 1400ms}
  - {at: 30299878945ns, client: b1, node: n5, expire: "ws:4", ttl: 1800ms}
  - {at: 30419001208ns, client: bulk1, node: n2, set: bulk4, size: 24576}
  - {at: 30419781267ns, client: large3, node: n4, remove: large15}
  - {at: 30451727841ns, client: large1, node: n2, remove: large29}
  - {at: 30580636317ns, client: sessions1, node: n3, set: sessions11}
  - {at: 30761920351ns, client: large1, node: n4, get: large22}
  - {at: 30832183991ns, client: sessions3, node: n2, set: sessions1, size: 400, ttl: 950ms}
  - {at: 30847080613ns, client: sessions3, node: n2, expire: sessions5, ttl: 950ms}
  - {at: 30866642346ns, client: sessions2, node: n5, expire: sessions11, ttl: 950ms}
  - {at: 30958636317ns, client: sessions1, node: n3, remove: sessions12}
  - {at: 30961483036ns, client: b4, node: n3, get: "ws:4"}
  - {at: 30982974246ns, client: side1, node: n1, get: side1}
  - {at: 31058807989ns, client: a3, node: n3, getex: "ws:2"}
  - {at: 31089375542ns, client: large2, node: n5, set: large2, size: 400}
faults:
  - {at: 3990ms, kind: join, nodes: n5}
  - {at: 4805ms, kind: leave, nodes: n3}
  - {at: 5s, kind: clock_step, nodes: marked, by: -3000ms, when: {mark: expiry_cutoff_passed}}
  - {at: 5500ms, kind: crash, nodes: n5, for: 18700840541ns}
  - {at: 6225ms, kind: crash, nodes: n1, for: 12905094441ns, how: power}
  - {at: 7710ms, kind: pause, nodes: n4, for: 105ms}
  - at: 8515ms
    kind: crash
    nodes: marked
    for: 235ms
    how: power
    when: {mark: hint_stored, delay: 250ms}
  - {at: 8665ms, kind: partition, for: 80ms, groups: [n4, n2]}
  - {at: 9085ms, kind: partition, for: 87500001ns, groups: ["n1 n3", n2], one_way: true}
  - {at: 9260000002ns, kind: partition, for: 87500001ns, groups: ["n1 n3", n2], one_way: true}
  - {at: 9435000004ns, kind: partition, for: 59999996ns, groups: ["n1 n3", n2], one_way: true}
  - {at: 9710ms, kind: link, from: n4, to: n2, for: 110ms, link: {flip: 1/4}}
  - {at: 10775ms, kind: partition, for: 110ms, groups: [n3, "n1 n2 n4 n5"], one_way: true}
  - {at: 11380ms, kind: bit_rot, nodes: n3, files: table, bits: 20}
  - {at: 11600ms, kind: pause, nodes: "n3 n4", for: 195ms}
  - {at: 12270ms, kind: join, nodes: n5}
  - {at: 12475ms, kind: bad_sector, nodes: n3}
  - {at: 12890ms, kind: cut, from: marked, to: "n1 n2 n3 n4 n5", when: {mark: read_repairs_first}}
  - {at: 13135ms, kind: partition, for: 110ms, groups: [n1, "n2 n3 n4 n5"]}
  - {at: 13195ms, kind: partition, for: 220000001ns, groups: [n4, n2]}
  - {at: 13535ms, kind: pause, nodes: n4, for: 800ms}
  - {at: 13635000002ns, kind: partition, for: 220000001ns, groups: [n4, n2]}
  - {at: 13760ms, kind: partition, for: 400ms, groups: [n2, n4], one_way: true}
  - at: 14160ms
    kind: crash
    nodes: marked
    for: 215ms
    how: power
    when: {mark: hint_stored, delay: 250ms}
  - {at: 14465ms, kind: partition, for: 110000001ns, groups: [n4, n1]}
  - {at: 14685000002ns, kind: partition, for: 110000001ns, groups: [n4, n1]}
  - at: 14880ms
    kind: crash
    nodes: marked
    for: 290ms
    how: power
    when: {mark: hint_stored, delay: 250ms}
  - {at: 14905000004ns, kind: partition, for: 110000001ns, groups: [n4, n1]}
  - at: 15056100us
    kind: pause
    nodes: "n1 n2 n3 n4 n5"
    for: 110ms
    when: {mark: write_meets_newer}
  - {at: 15060ms, kind: disk, nodes: n3, for: 220ms, disk: {capacity: 4KiB}}
  - {at: 15125000006ns, kind: partition, for: 110000001ns, groups: [n4, n1]}
  - {at: 22490840541ns, kind: partition, for: 65000001ns, groups: [n2, n1]}
  - {at: 22620840543ns, kind: partition, for: 65000001ns, groups: [n2, n1]}
  - {at: 22715840541ns, kind: pause, nodes: n3, for: 750ms}
  - {at: 22750840545ns, kind: partition, for: 65000001ns, groups: [n2, n1]}
  - {at: 22880840547ns, kind: partition, for: 65000001ns, groups: [n2, n1]}
  - {at: 23010840549ns, kind: partition, for: 65000001ns, groups: [n2, n1]}
  - {at: 23085840541ns, kind: pause, nodes: n4, for: 215ms}
  - {at: 23140840551ns, kind: partition, for: 65000001ns, groups: [n2, n1]}
  - {at: 23270840553ns, kind: partition, for: 65000001ns, groups: [n2, n1]}
  - {at: 23400840555ns, kind: partition, for: 65000001ns, groups: [n2, n1]}
  - at: 23630840541ns
    kind: pause
    nodes: "n1 n2 n3 n4 n5"
    for: 140ms
    when: {mark: write_meets_newer}
  - {at: 23920840541ns, kind: pause, nodes: "n1 n2 n3 n4 n5", for: 500ms}
  - {at: 23950840541ns, kind: stop, nodes: marked, for: 80ms, when: {mark: read_hedged}}
  - at: 23960840541ns
    kind: crash
    nodes: n3
    for: 650ms
    how: power
    when: {mark: values_relocated}
  - {at: 24065840541ns, kind: pause, nodes: "n3 n4", for: 465ms}
  - {at: 24075840541ns, kind: partition, for: 160ms, groups: [n1, "n2 n3 n4 n5"]}
  - {at: 24105840541ns, kind: partition, for: 75ms, groups: [n2, "n1 n4"], one_way: true}
  - {at: 24170840541ns, kind: link, from: n3, to: "n1 n2 n3 n4 n5", for: 235ms, link: {flip: 1/4}}
  - {at: 24170840541ns, kind: disk, nodes: n3, for: 435ms, disk: {bit_rot: 1/8}}
  - {at: 24645840541ns, kind: partition, for: 120ms, groups: [n4, n2]}
  - {at: 24700840541ns, kind: link, from: n3, to: n2, for: 1150ms, one_way: true, link: {flip: 1/4}}
  - {at: 25145840541ns, kind: stop, nodes: marked, for: 95ms, when: {mark: write_forwarded}}
  - {at: 25785840541ns, kind: partition, for: 700ms, groups: [n1, "n2 n3 n4 n5"]}
  - {at: 26835840541ns, kind: pause, nodes: n1, for: 700ms}
  - {at: 28155840541ns, kind: pause, nodes: n3, for: 700ms}
  - {at: 28355840541ns, kind: partition, for: 340ms, groups: [n2, n1]}
  - at: 28365840541ns
    kind: link
    from: "n1 n2 n3 n4 n5"
    to: "n1 n2 n3 n4 n5"
    for: 850ms
    link: {loss: 1/16}
  - at: 29180840541ns
    kind: link
    from: "n1 n2 n3 n4 n5"
    to: "n1 n2 n3 n4 n5"
    for: 290ms
    one_way: true
    link: {loss: 1/16}
  - {at: 30325840541ns, kind: partition, for: 1350ms, groups: ["n1 n2 n4 n5", n3]}
  - {at: 31200840541ns, kind: audit}
expect: {activity: off, marks: [write_turned_away, map_skipped, update_replanned]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
