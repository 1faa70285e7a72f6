# An update across two regions takes nearly all of request_timeout, and impatient clients send many.
# Admission takes the long way for a queue, and refuses an update that a quorum could have served.
# fails by: availability
name: slow_updates_pass_for_a_queue
duration: 23s
converge_within: 2550s
seed_offset: 126057
cluster:
  forms_first: false
  nodes: 6
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n1, rack: r1}
    - {nodes: all, old_program: true}
  keyspace:
    n: {east: 1, west: 1}
    r: all
    w: each
    dw: 1
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    siblings: winner
  partitions: 1
  vnodes: 1
  request_timeout: 1s
  gossip_interval: 330ms
  suspect_after: 800ms
  dead_after: 2350ms
  reconnect_after: 145ms
  hedge_after: 195ms
  handoff_interval: 39500ms
  anti_entropy_interval: 1s
  read_repair: false
  restart_after_halt: 950ms
  store: {sync: never, sync_interval: 6s, log_segment: 16KiB}
  log_level: info
  founders: 4
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 10ms, high: 165ms}}}
  connection_timeout: 2200ms
  link: {latency: {low: 5375us}}
disk:
  sync_latency: {low: 5ms, high: 145ms}
  write_latency: {low: 500us, high: 60ms}
  unsynced: drawn
clients:
  - {name: a, count: 4, in_flight: 1024, key_prefix: "xh:", keys: 4, context: last}
  - {name: b, count: 4, in_flight: 1024, timeout: 43ms, key_prefix: "xh:", keys: 4, context: fresh}
operations:
  - {at: 1416172196ns, client: a3, node: n3, batch: "xh:2", by: 2}
  - {at: 1483794609ns, client: b3, node: n3, incr: "xh:0", by: 4}
  - {at: 1491681971ns, client: a3, node: n3, incr: "xh:3", by: 3}
  - {at: 1522569417ns, client: b3, node: n3, decr: "xh:0", by: 5}
  - {at: 1526794609ns, client: b3, node: n3, incr: "xh:0", by: 6}
  - {at: 1533763406ns, client: a3, node: n3, get: "xh:1"}
  - {at: 1565569417ns, client: b3, node: n3, decr: "xh:0", by: 8}
  - {at: 1569794609ns, client: b3, node: n3, incr: "xh:0", by: 7}
  - {at: 1586048123ns, client: a3, node: n3, decr: "xh:2", by: 9}
  - {at: 1608569417ns, client: b3, node: n3, decr: "xh:0", by: 10}
  - {at: 2001983721ns, client: b1, node: n1, decr: "xh:0"}
  - {at: 2097094137ns, client: a4, node: n4, batch: "xh:1"}
  - {at: 2277456599ns, client: b2, node: n2, decr: "xh:2"}
  - {at: 2956320363ns, client: b1, node: n1, incr: "xh:2", by: 11}
  - {at: 2999320363ns, client: b1, node: n1, incr: "xh:2", by: 12}
  - {at: 3042320363ns, client: b1, node: n1, incr: "xh:2", by: 13}
  - {at: 3058332521ns, client: a1, node: n1, batch: "xh:3", by: 15}
  - {at: 3414761859ns, client: b4, node: n4, get: "xh:0"}
  - {at: 3442900497ns, client: b3, node: n3, decr: "xh:1", by: 16}
  - {at: 3457761859ns, client: b4, node: n4, get: "xh:0"}
  - {at: 3485900497ns, client: b3, node: n3, decr: "xh:1", by: 17}
  - {at: 3500761859ns, client: b4, node: n4, get: "xh:0"}
  - {at: 3528900497ns, client: b3, node: n3, decr: "xh:1", by: 18}
  - {at: 3686823128ns, client: a2, node: n2, decr: "xh:3", by: 19}
  - {at: 3790157554ns, client: a2, node: n2, decr: "xh:1", by: 20}
  - {at: 4139556483ns, client: a3, node: n3, incr: "xh:3", by: 21}
  - {at: 4186105328ns, client: b3, node: n3, incr: "xh:2", by: 22}
  - {at: 4229105328ns, client: b3, node: n3, incr: "xh:2", by: 23}
  - {at: 4272105328ns, client: b3, node: n3, incr: "xh:2", by: 24}
  - {at: 4506363069ns, client: a3, node: n3, decr: "xh:1", by: 25}
  - {at: 4855009789ns, client: a3, node: n3, batch: "xh:0", by: 27}
  - {at: 4950130459ns, client: b1, node: n1, get: "xh:1"}
  - {at: 4993130459ns, client: b1, node: n1, get: "xh:1"}
  - {at: 6621265248ns, client: b2, node: n2, get: "xh:0"}
  - {at: 6664265248ns, client: b2, node: n2, get: "xh:0"}
  - {at: 6707265248ns, client: b2, node: n2, get: "xh:0"}
  - {at: 6740232860ns, client: b4, node: n4, batch: "xh:1", by: 51}
  - {at: 6783232860ns, client: b4, node: n4, batch: "xh:1", by: 53}
  - {at: 6826232860ns, client: b4, node: n4, batch: "xh:1", by: 55}
  - {at: 6907074369ns, client: a4, node: n4, decr: "xh:1", by: 56}
  - {at: 7065190312ns, client: a4, node: n4, incr: "xh:2", by: 57}
  - {at: 10963459043ns, client: b2, node: n2, decr: "xh:1", by: 97}
  - {at: 10973790593ns, client: b3, node: n3, get: "xh:0"}
  - {at: 10987204403ns, client: b2, node: n2, incr: "xh:0", by: 98}
  - {at: 11030204403ns, client: b2, node: n2, incr: "xh:0", by: 100}
  - {at: 11044492954ns, client: a2, node: n2, incr: "xh:0", by: 99}
  - {at: 11055226317ns, client: b1, node: n1, incr: "xh:0", by: 101}
  - {at: 11098226317ns, client: b1, node: n1, incr: "xh:0", by: 102}
  - {at: 11141226317ns, client: b1, node: n1, incr: "xh:0", by: 103}
  - {at: 11193403394ns, client: b4, node: n4, incr: "xh:2", by: 104}
  - {at: 11236403394ns, client: b4, node: n4, incr: "xh:2", by: 105}
  - {at: 11271680107ns, client: b1, node: n1, incr: "xh:3", by: 107}
  - {at: 11279403394ns, client: b4, node: n4, incr: "xh:2", by: 106}
  - {at: 11296219657ns, client: b4, node: n4, decr: "xh:1", by: 108}
  - {at: 11314680107ns, client: b1, node: n1, incr: "xh:3", by: 109}
  - {at: 11339219657ns, client: b4, node: n4, decr: "xh:1", by: 110}
  - {at: 11357680107ns, client: b1, node: n1, incr: "xh:3", by: 111}
  - {at: 11382219657ns, client: b4, node: n4, decr: "xh:1", by: 112}
  - {at: 11392930021ns, client: b1, node: n1, incr: "xh:3", by: 113}
  - {at: 11435930021ns, client: b1, node: n1, incr: "xh:3", by: 114}
  - {at: 11478157353ns, client: b3, node: n3, incr: "xh:1", by: 116}
  - {at: 11897100758ns, client: b3, node: n3, batch: "xh:3", by: 120}
  - {at: 11940100758ns, client: b3, node: n3, batch: "xh:3", by: 122}
  - {at: 11974576069ns, client: a1, node: n1, decr: "xh:1", by: 123}
  - {at: 11983100758ns, client: b3, node: n3, batch: "xh:3", by: 125}
  - {at: 12377361843ns, client: b4, node: n4, get: "xh:0"}
  - {at: 12382525357ns, client: b2, node: n2, decr: "xh:2", by: 126}
  - {at: 12415248464ns, client: b3, node: n3, decr: "xh:3", by: 127}
  - {at: 12420361843ns, client: b4, node: n4, get: "xh:0"}
  - {at: 12425525357ns, client: b2, node: n2, decr: "xh:2", by: 128}
  - {at: 15051011187ns, client: b1, node: n1, decr: "xh:0"}
  - {at: 15070591437ns, client: b1, node: n1, decr: "xh:3"}
  - {at: 15113591437ns, client: b1, node: n1, decr: "xh:3"}
  - {at: 15156591437ns, client: b1, node: n1, decr: "xh:3"}
  - {at: 15220896231ns, client: b1, node: n1, decr: "xh:1"}
  - {at: 15263896231ns, client: b1, node: n1, decr: "xh:1"}
  - {at: 15306896231ns, client: b1, node: n1, decr: "xh:1"}
  - {at: 15390642316ns, client: a2, node: n2, get: "xh:0"}
  - {at: 15434485188ns, client: a4, node: n4, decr: "xh:1", by: 162}
  - {at: 15621931702ns, client: a3, node: n3, decr: "xh:3", by: 163}
  - {at: 15643516928ns, client: a4, node: n4, decr: "xh:3", by: 164}
  - {at: 15677427599ns, client: b3, node: n3, incr: "xh:3", by: 165}
  - {at: 15709715834ns, client: a1, node: n1, get: "xh:2"}
  - {at: 15720427599ns, client: b3, node: n3, incr: "xh:3", by: 169}
  - {at: 15725306739ns, client: a3, node: n3, batch: "xh:0", by: 167}
  - {at: 15728863865ns, client: a1, node: n1, decr: "xh:3"}
  - {at: 15763427599ns, client: b3, node: n3, incr: "xh:3", by: 170}
  - {at: 15810992707ns, client: a1, node: n1, batch: "xh:0"}
  - {at: 16311183362ns, client: b3, node: n3, batch: "xh:3", by: 174}
  - {at: 16354183362ns, client: b3, node: n3, batch: "xh:3", by: 176}
  - {at: 16397183362ns, client: b3, node: n3, batch: "xh:3", by: 178}
  - {at: 16547338951ns, client: b3, node: n3, incr: "xh:0", by: 179}
  - {at: 16568710313ns, client: b1, node: n1, batch: "xh:3"}
  - {at: 16590338951ns, client: b3, node: n3, incr: "xh:0", by: 184}
  - {at: 16611710313ns, client: b1, node: n1, batch: "xh:3"}
  - {at: 16633338951ns, client: b3, node: n3, incr: "xh:0", by: 185}
  - {at: 16654710313ns, client: b1, node: n1, batch: "xh:3"}
  - {at: 16661113804ns, client: b1, node: n1, decr: "xh:2"}
  - {at: 16681782156ns, client: a4, node: n4, incr: "xh:1", by: 186}
  - {at: 16704113804ns, client: b1, node: n1, decr: "xh:2"}
  - {at: 16747113804ns, client: b1, node: n1, decr: "xh:2"}
  - {at: 17045973047ns, client: b1, node: n1, incr: "xh:0"}
  - {at: 17077260304ns, client: b1, node: n1, incr: "xh:0"}
  - {at: 17097311653ns, client: b1, node: n1, incr: "xh:0"}
  - {at: 17344930637ns, client: a1, node: n1, decr: "xh:0"}
  - {at: 17426864692ns, client: a3, node: n3, get: "xh:3"}
  - {at: 17584113746ns, client: b2, node: n2, decr: "xh:2", by: 196}
  - {at: 17611437308ns, client: b4, node: n4, decr: "xh:0"}
  - {at: 17625676010ns, client: b4, node: n4, decr: "xh:0"}
  - {at: 17627113746ns, client: b2, node: n2, decr: "xh:2", by: 198}
  - {at: 17656232014ns, client: b4, node: n4, decr: "xh:0"}
  - {at: 17670113746ns, client: b2, node: n2, decr: "xh:2", by: 201}
  - {at: 17713190941ns, client: b3, node: n3, incr: "xh:2", by: 202}
  - {at: 17753040619ns, client: a1, node: n1, decr: "xh:1"}
  - {at: 17756190941ns, client: b3, node: n3, incr: "xh:2", by: 203}
  - {at: 17789114385ns, client: a4, node: n4, decr: "xh:2"}
  - {at: 17799190941ns, client: b3, node: n3, incr: "xh:2", by: 205}
  - {at: 17958734025ns, client: a2, node: n2, decr: "xh:3", by: 206}
  - {at: 18070562429ns, client: b4, node: n4, incr: "xh:3"}
  - {at: 18071551709ns, client: b2, node: n2, decr: "xh:1", by: 207}
  - {at: 18114551709ns, client: b2, node: n2, decr: "xh:1", by: 208}
  - {at: 18157551709ns, client: b2, node: n2, decr: "xh:1", by: 209}
  - {at: 18337786821ns, client: b3, node: n3, batch: "xh:0", by: 211}
  - {at: 18380786821ns, client: b3, node: n3, batch: "xh:0", by: 213}
  - {at: 18423786821ns, client: b3, node: n3, batch: "xh:0", by: 215}
  - {at: 18533360946ns, client: a3, node: n3, decr: "xh:1", by: 216}
  - {at: 18590791531ns, client: b2, node: n2, decr: "xh:0", by: 217}
  - {at: 18633791531ns, client: b2, node: n2, decr: "xh:0", by: 218}
  - {at: 18676791531ns, client: b2, node: n2, decr: "xh:0", by: 219}
  - {at: 18752812851ns, client: a4, node: n4, decr: "xh:1"}
  - {at: 18834499186ns, client: b4, node: n4, get: "xh:1"}
  - {at: 18841792650ns, client: b2, node: n2, get: "xh:3"}
  - {at: 18884792650ns, client: b2, node: n2, get: "xh:3"}
  - {at: 18902728070ns, client: a2, node: n2, decr: "xh:0", by: 220}
  - {at: 18927792650ns, client: b2, node: n2, get: "xh:3"}
  - {at: 19219709940ns, client: a3, node: n3, decr: "xh:1", by: 221}
  - {at: 19223372367ns, client: b3, node: n3, incr: "xh:2", by: 224}
  - {at: 19238024462ns, client: a2, node: n2, batch: "xh:3", by: 223}
  - {at: 19266372367ns, client: b3, node: n3, incr: "xh:2", by: 225}
  - {at: 19309372367ns, client: b3, node: n3, incr: "xh:2", by: 226}
  - {at: 19402075754ns, client: a3, node: n3, batch: "xh:1", by: 228}
  - {at: 19411293336ns, client: a4, node: n4, get: "xh:2"}
  - {at: 19417258567ns, client: a1, node: n1, get: "xh:2"}
  - {at: 19541666019ns, client: a4, node: n4, batch: "xh:2"}
  - {at: 19682274408ns, client: b3, node: n3, batch: "xh:0", by: 230}
  - {at: 19703889516ns, client: a4, node: n4, incr: "xh:2"}
  - {at: 19725274408ns, client: b3, node: n3, batch: "xh:0", by: 232}
  - {at: 19768274408ns, client: b3, node: n3, batch: "xh:0", by: 235}
  - {at: 19788657810ns, client: a3, node: n3, incr: "xh:3", by: 233}
  - {at: 19926597342ns, client: b4, node: n4, incr: "xh:1"}
  - {at: 19969268069ns, client: a1, node: n1, get: "xh:1"}
  - {at: 20151084250ns, client: b3, node: n3, get: "xh:0"}
  - {at: 20194084250ns, client: b3, node: n3, get: "xh:0"}
  - {at: 20237084250ns, client: b3, node: n3, get: "xh:0"}
  - {at: 20278907049ns, client: a2, node: n2, incr: "xh:2", by: 236}
  - {at: 20385962233ns, client: b3, node: n3, decr: "xh:1", by: 237}
  - {at: 20424185261ns, client: a3, node: n3, get: "xh:2"}
  - {at: 20428962233ns, client: b3, node: n3, decr: "xh:1", by: 238}
  - {at: 20471962233ns, client: b3, node: n3, decr: "xh:1", by: 239}
  - {at: 20507753675ns, client: b4, node: n4, get: "xh:2"}
  - {at: 20846967364ns, client: b3, node: n3, get: "xh:3"}
  - {at: 20861531004ns, client: b4, node: n4, incr: "xh:1"}
  - {at: 20889967364ns, client: b3, node: n3, get: "xh:3"}
  - {at: 20932967364ns, client: b3, node: n3, get: "xh:3"}
faults:
  - {at: 1750ms, kind: upgrade, nodes: "n1 n2 n3 n4 n5 n6", for: 500ms}
  - {at: 2170ms, kind: replace, from: n1, to: n5}
  - {at: 3245ms, kind: replace, from: n1, to: n6}
  - {at: 6500ms, kind: raise_version}
  - {at: 9535ms, kind: plan_leave, nodes: n4, for: 1550ms}
  - {at: 21s, kind: audit}
expect: {activity: off}
