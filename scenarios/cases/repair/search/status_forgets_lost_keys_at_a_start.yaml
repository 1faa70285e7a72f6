# n3 restarts with the only copy of some keys in quarantine. Reads of those keys are refused, and
# `status` must say so while n3 still rebuilds its trees.
# proof: engine/node/repair/healing.c
# - count += !healing_can_heal(node, &damage);
# + count += !healing_can_heal(node, &damage) && damage.id <= node->repair->healing.beyond_last;
# proof: harness/judge/oracles/reachable_quorum.c
# - uptime->fault_at != 0 &&
# + false &&
name: status_forgets_lost_keys_at_a_start
seed_offset: 276612
duration: 44865585877ns
converge_within: 291s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, dw: 2, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 4
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 220ms
  suspect_after: 800ms
  dead_after: 1450ms
  hedge_after: 0
  handoff_interval: 1100ms
  anti_entropy_interval: 1850ms
  read_repair: false
  restart_after_halt: 1s
  store:
    sync: always
    sync_interval: 405ms
    log_segment: 64KiB
    table: 1KiB
    block: 512
    memtable: 2KiB
    cache: 16KiB
  reconnect_after: 55ms
  limits: {inline_value: 64, repair_rate: 64MiB}
  founders: 3
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
network: {connection_timeout: 2950ms, link: {latency: {low: 10500us}}, host_bandwidth: 0}
disk: {sync_latency: {low: 7500us}, read_latency: {low: 6500us}, unsynced: lost}
clients:
  - {name: a, count: 3, timeout: 70ms, key_prefix: "wk:", keys: 80, context: last}
  - {name: b, count: 3, timeout: 850ms, key_prefix: "wk:", keys: 80, context: last}
  - {name: large, count: 3, key_prefix: large, keys: 30}
operations:
  - {at: 5021788669ns, client: a1, node: n1, set: "wk:9", size: 100}
  - {at: 5091789669ns, client: a1, node: n1, set: "wk:9", size: 100}
  - {at: 5136642718ns, client: b2, node: n1, remove: "wk:75"}
  - {at: 5226817384ns, client: large1, node: n1, set: large1, size: 200}
  - {at: 5289523634ns, client: a2, node: n2, set: "wk:42", size: 100}
  - {at: 5359524634ns, client: a2, node: n2, set: "wk:42", size: 100}
  - {at: 5429525634ns, client: a2, node: n2, set: "wk:42", size: 100}
  - {at: 5486186593ns, client: large2, node: n3, get: large12}
  - {at: 5536413421ns, client: large1, node: n2, set: large19, size: 200}
  - {at: 5582385442ns, client: a3, node: n3, set: "wk:7", size: 100}
  - {at: 5680485672ns, client: a1, node: n1, set: "wk:52", size: 100}
  - {at: 5750486672ns, client: a1, node: n1, set: "wk:52", size: 100}
  - {at: 5817056086ns, client: large3, node: n4, remove: large17}
  - {at: 5867559694ns, client: large1, node: n1, set: large25, size: 200}
  - {at: 6069201593ns, client: large2, node: n4, set: large26}
  - {at: 6184664151ns, client: b3, node: n2, remove: "wk:29"}
  - {at: 6288127182ns, client: b1, node: n4, set: "wk:21"}
  - {at: 6350201593ns, client: large2, node: n3, remove: large23}
  - {at: 6400071086ns, client: large3, node: n2, remove: large23}
  - {at: 6492201850ns, client: large1, node: n2, set: large24, size: 200}
  - {at: 6575111173ns, client: a3, node: n3, get: "wk:11"}
  - {at: 6656174897ns, client: b2, node: n1, get: "wk:16"}
  - {at: 6709662033ns, client: large3, node: n4, set: large9, size: 200}
  - {at: 6827820328ns, client: large1, node: n3, set: large12, size: 200}
  - {at: 6961728490ns, client: a2, node: n2, set: "wk:27", size: 100}
  - {at: 7007006781ns, client: b1, node: n4, set: "wk:16", size: 100}
  - {at: 7061243040ns, client: large3, node: n2, set: large22, size: 200}
  - {at: 7133242465ns, client: b3, node: n2, set: "wk:16", size: 100}
  - {at: 7383845885ns, client: large3, node: n3, get: large18}
  - {at: 7465425750ns, client: large1, node: n1, remove: large17}
  - {at: 7553762992ns, client: a1, node: n1, get: "wk:59"}
  - {at: 7623763992ns, client: a1, node: n1, get: "wk:59"}
  - {at: 7686779992ns, client: a1, node: n1, get: "wk:59"}
  - {at: 7746430750ns, client: large1, node: n4, set: large9, size: 200}
  - {at: 7987228731ns, client: large2, node: n2, set: large7, size: 200}
  - {at: 8111038875ns, client: large1, node: n1, get: large5}
  - {at: 8175318328ns, client: a3, node: n3, set: "wk:68", size: 100}
  - {at: 8278639752ns, client: large1, node: n4, set: large2, size: 200}
  - {at: 8456423328ns, client: large2, node: n3, get: large16}
  - {at: 8543231367ns, client: large3, node: n4, set: large11, size: 200}
  - {at: 8609228476ns, client: large1, node: n3, set: large27, size: 200}
  - {at: 8663688931ns, client: a3, node: n3, remove: "wk:44"}
  - {at: 8767625112ns, client: large2, node: n1, set: large20, size: 200}
  - {at: 8877460179ns, client: b1, node: n4, set: "wk:38", size: 100}
  - {at: 9048167805ns, client: b2, node: n1, set: "wk:5", size: 100}
  - {at: 9106152184ns, client: b3, node: n2, set: "wk:45", size: 100}
  - {at: 9189421869ns, client: large3, node: n4, set: large8}
  - {at: 9233839845ns, client: large1, node: n3, set: large23, size: 200}
  - {at: 9283970197ns, client: a1, node: n1, set: "wk:60", size: 100}
  - {at: 9353062275ns, client: a1, node: n1, set: "wk:60", size: 100}
  - {at: 9419350742ns, client: large2, node: n2, set: large9, size: 200}
  - {at: 9470421869ns, client: large3, node: n3, get: large23}
  - {at: 9562913604ns, client: large1, node: n3, set: large11, size: 200}
  - {at: 9655496042ns, client: a2, node: n2, set: "wk:62", size: 100}
  - {at: 9700355742ns, client: large2, node: n2, set: large4, size: 200}
  - {at: 9746796051ns, client: b2, node: n1, set: "wk:14", size: 100}
  - {at: 9892028822ns, client: large1, node: n4, get: large22}
  - {at: 9937008545ns, client: a3, node: n3, set: "wk:43", size: 100}
  - {at: 10009937675ns, client: large2, node: n2, get: large23}
  - {at: 10102825208ns, client: a3, node: n3, set: "wk:48", size: 100}
  - {at: 10215048822ns, client: large1, node: n4, set: large1, size: 200}
  - {at: 10331467675ns, client: large2, node: n3, remove: large7}
  - {at: 10481693680ns, client: large3, node: n2, set: large19, size: 200}
  - {at: 10552150920ns, client: large1, node: n3, set: large20, size: 200}
  - {at: 10641048280ns, client: large2, node: n3, set: large16, size: 200}
  - {at: 10754527987ns, client: b1, node: n4, set: "wk:13", size: 100}
  - {at: 10810795661ns, client: large3, node: n1, get: large18}
  - {at: 10881291608ns, client: large1, node: n3, set: large16, size: 200}
  - {at: 10950626319ns, client: large2, node: n3, get: large13}
  - {at: 11074270925ns, client: a2, node: n2, set: "wk:60", size: 100}
  - {at: 11144271925ns, client: a2, node: n2, set: "wk:60", size: 100}
  - {at: 11328201867ns, client: b2, node: n1, set: "wk:58", size: 100}
  - {at: 11550620221ns, client: a1, node: n1, get: "wk:73"}
  - {at: 11643722191ns, client: a2, node: n2, remove: "wk:46"}
  - {at: 11713723191ns, client: a2, node: n2, remove: "wk:46"}
  - {at: 11726611877ns, client: large2, node: n4, get: large27}
  - {at: 11726611877ns, client: large1, node: n1, get: large12}
  - {at: 11831801661ns, client: large3, node: n4, get: large26}
  - {at: 11961058192ns, client: a3, node: n3, set: "wk:14", size: 100}
  - {at: 12178202867ns, client: b2, node: n1, get: "wk:67"}
  - {at: 12580666319ns, client: large2, node: n2, set: large18, size: 200}
  - {at: 12667714926ns, client: large3, node: n3, set: large11, size: 200}
  - {at: 12732030377ns, client: large1, node: n2, set: large21, size: 200}
  - {at: 12743471540ns, client: a3, node: n3, remove: "wk:19"}
  - {at: 12802624751ns, client: large1, node: n4, set: large15, size: 200}
  - {at: 12930793583ns, client: large2, node: n4, set: large21, size: 200}
  - {at: 13030842919ns, client: large3, node: n4, get: large15}
  - {at: 13280926471ns, client: large2, node: n4, set: large1, size: 200}
  - {at: 13389533101ns, client: large1, node: n1, get: large11}
  - {at: 13439535344ns, client: a2, node: n2, set: "wk:29", size: 100}
  - {at: 13511858739ns, client: b3, node: n2, set: "wk:62"}
  - {at: 13595486138ns, client: large2, node: n4, get: large18}
  - {at: 13670533101ns, client: large1, node: n3, get: large3}
  - {at: 13904006138ns, client: large2, node: n1, get: large0}
  - {at: 13951538101ns, client: large1, node: n4, set: large23, size: 200}
  - {at: 14185006138ns, client: large2, node: n2, set: large14, size: 200}
  - {at: 14232543101ns, client: large1, node: n4, set: large11, size: 200}
  - {at: 14361120984ns, client: large3, node: n2, set: large11, size: 200}
  - {at: 14470171494ns, client: a1, node: n1, set: "wk:4", size: 100}
  - {at: 14515552164ns, client: large2, node: n1, set: large21, size: 100}
  - {at: 14594252869ns, client: b3, node: n2, get: "wk:0"}
  - {at: 14670671639ns, client: large3, node: n1, set: large13}
  - {at: 14729787346ns, client: a3, node: n3, set: "wk:18", size: 100}
  - {at: 14796552164ns, client: large2, node: n2, set: large25, size: 200}
  - {at: 14843639550ns, client: large1, node: n3, set: large7, size: 200}
  - {at: 14942010185ns, client: a2, node: n2, set: "wk:59", size: 100}
  - {at: 15119112410ns, client: large2, node: n4, set: large14, size: 200}
  - {at: 15239181639ns, client: large3, node: n4, set: large20, size: 200}
  - {at: 15389493428ns, client: b1, node: n4, set: "wk:42", size: 100}
  - {at: 15448185537ns, client: large2, node: n3, set: large17, size: 200}
  - {at: 15534221873ns, client: large3, node: n1, set: large7}
  - {at: 15632276346ns, client: b3, node: n2, set: "wk:22", size: 100}
  - {at: 15764228769ns, client: large2, node: n3, set: large24, size: 200}
  - {at: 15815221873ns, client: large3, node: n4, get: large2}
  - {at: 16036255895ns, client: a3, node: n3, set: "wk:79", size: 100}
  - {at: 16080297862ns, client: large2, node: n1, get: large15}
  - {at: 16340243565ns, client: a1, node: n1, set: "wk:5"}
  - {at: 16416804646ns, client: large1, node: n2, set: large23, size: 200}
  - {at: 16526721531ns, client: a1, node: n1, set: "wk:39"}
  - {at: 16613831268ns, client: b3, node: n2, set: "wk:55", size: 100}
  - {at: 16677341086ns, client: large2, node: n1, get: large26}
  - {at: 16726371349ns, client: large1, node: n3, set: large5, size: 200}
  - {at: 16780456976ns, client: a2, node: n2, set: "wk:15", size: 100}
  - {at: 16834861989ns, client: b1, node: n4, set: "wk:1", size: 100}
  - {at: 16958341086ns, client: large2, node: n2, remove: large7}
  - {at: 17022823758ns, client: large3, node: n4, get: large13}
  - {at: 17175001232ns, client: b1, node: n4, get: "wk:2"}
  - {at: 17221913064ns, client: b3, node: n2, set: "wk:73", size: 100}
  - {at: 17295380316ns, client: b2, node: n1, get: "wk:21"}
  - {at: 17424751248ns, client: a3, node: n3, set: "wk:56", size: 100}
  - {at: 17484874155ns, client: a1, node: n1, set: "wk:71"}
  - {at: 17534400630ns, client: large2, node: n3, set: large20, size: 200}
  - {at: 17597411111ns, client: b1, node: n4, get: "wk:30"}
  - {at: 17647400556ns, client: large3, node: n1, set: large7}
  - {at: 17850449719ns, client: large2, node: n1, set: large0}
  - {at: 17913542984ns, client: large1, node: n2, set: large24, size: 200}
  - {at: 18131449719ns, client: large2, node: n1, set: large16}
  - {at: 18209400556ns, client: large3, node: n4, get: large6}
  - {at: 18412449719ns, client: large2, node: n1, get: large4}
  - {at: 18511415556ns, client: large3, node: n2, set: large23, size: 200}
  - {at: 18558708653ns, client: large1, node: n3, set: large10, size: 200}
  - {at: 18693449719ns, client: large2, node: n1, set: large6}
  - {at: 18833970760ns, client: large3, node: n4, set: large24, size: 200}
  - {at: 18940668078ns, client: b3, node: n2, set: "wk:21", size: 100}
  - {at: 19122530436ns, client: large3, node: n2, remove: large9}
  - {at: 20531334919ns, client: b3, node: n2, set: "wk:76", size: 100}
  - {at: 20583176925ns, client: large3, node: n2, remove: large19}
  - {at: 20658981105ns, client: large1, node: n2, set: large4, size: 200}
  - {at: 20724070109ns, client: large2, node: n1, get: large22}
  - {at: 20852605267ns, client: a3, node: n3, set: "wk:37", size: 100}
  - {at: 20933772005ns, client: b1, node: n4, set: "wk:52", size: 100}
  - {at: 21005070109ns, client: large2, node: n2, remove: large22}
  - {at: 21173742483ns, client: large3, node: n2, set: large11, size: 200}
  - {at: 21277070530ns, client: large1, node: n1, set: large27}
  - {at: 21369322589ns, client: a1, node: n1, set: "wk:44"}
  - {at: 21483306113ns, client: large3, node: n1, set: large25}
  - {at: 21558070530ns, client: large1, node: n2, remove: large10}
  - {at: 21687151282ns, client: a2, node: n2, set: "wk:20", size: 100}
  - {at: 21764306113ns, client: large3, node: n2, set: large8, size: 200}
  - {at: 21832334111ns, client: b1, node: n4, get: "wk:4"}
  - {at: 21887137099ns, client: large1, node: n4, set: large10, size: 200}
  - {at: 21993551502ns, client: b3, node: n2, get: "wk:79"}
  - {at: 22099898468ns, client: large3, node: n4, set: large8, size: 200}
  - {at: 22156525683ns, client: a3, node: n3, set: "wk:34", size: 100}
  - {at: 22203885366ns, client: large1, node: n2, set: large26, size: 200}
  - {at: 22330672010ns, client: a2, node: n2, get: "wk:44"}
  - {at: 22403475420ns, client: a3, node: n3, set: "wk:18", size: 100}
  - {at: 22492424745ns, client: large1, node: n4, set: large19, size: 200}
  - {at: 22682096777ns, client: a3, node: n3, remove: "wk:74"}
  - {at: 22761197192ns, client: large2, node: n1, set: large24}
  - {at: 22871543798ns, client: b2, node: n1, set: "wk:52"}
  - {at: 22993103966ns, client: b1, node: n4, set: "wk:29", size: 100}
  - {at: 23040080570ns, client: large3, node: n4, set: large26, size: 200}
  - {at: 23287478187ns, client: b3, node: n2, set: "wk:75", size: 100}
  - {at: 23330727233ns, client: large2, node: n2, set: large9, size: 200}
  - {at: 23453123391ns, client: b3, node: n2, set: "wk:49", size: 100}
  - {at: 23555134834ns, client: a3, node: n3, set: "wk:56", size: 100}
  - {at: 23630641701ns, client: large3, node: n1, get: large11}
  - {at: 23911641701ns, client: large3, node: n2, get: large1}
  - {at: 23974087797ns, client: large1, node: n1, set: large20}
  - {at: 24125104119ns, client: b1, node: n4, set: "wk:50", size: 100}
  - {at: 24203343425ns, client: a1, node: n1, set: "wk:27"}
  - {at: 24255087797ns, client: large1, node: n4, set: large1, size: 200}
  - {at: 24435118686ns, client: a1, node: n1, set: "wk:21"}
  - {at: 24501161701ns, client: large3, node: n2, set: large13, size: 200}
  - {at: 24796228102ns, client: large3, node: n2, set: large18, size: 200}
  - {at: 25020789447ns, client: a2, node: n2, remove: "wk:75"}
  - {at: 25105779270ns, client: large3, node: n1, set: large19}
  - {at: 25170005589ns, client: a2, node: n2, get: "wk:48"}
  - {at: 25284753656ns, client: a1, node: n1, set: "wk:41"}
  - {at: 25386779270ns, client: large3, node: n2, set: large8, size: 200}
  - {at: 25450267182ns, client: large1, node: n2, set: large4, size: 200}
  - {at: 25494562236ns, client: b3, node: n2, set: "wk:11", size: 100}
  - {at: 25667784270ns, client: large3, node: n3, set: large29, size: 200}
  - {at: 25731272182ns, client: large1, node: n3, get: large22}
  - {at: 25956345008ns, client: large3, node: n3, get: large22}
  - {at: 26028554180ns, client: large2, node: n1, get: large1}
  - {at: 26113090819ns, client: a2, node: n2, remove: "wk:41"}
  - {at: 26258360008ns, client: large3, node: n3, get: large6}
  - {at: 26309554180ns, client: large2, node: n2, set: large1, size: 200}
  - {at: 26355854776ns, client: large1, node: n4, set: large22, size: 200}
  - {at: 26496687346ns, client: b1, node: n4, set: "wk:67", size: 100}
  - {at: 26625634132ns, client: large2, node: n2, get: large11}
  - {at: 26713567330ns, client: a1, node: n1, set: "wk:42"}
  - {at: 26760491182ns, client: a3, node: n3, set: "wk:30", size: 100}
  - {at: 26827900006ns, client: large3, node: n4, remove: large7}
  - {at: 26978069915ns, client: b3, node: n2, set: "wk:75", size: 100}
  - {at: 27063744263ns, client: a3, node: n3, set: "wk:5", size: 100}
  - {at: 27303980929ns, client: b2, node: n1, get: "wk:38"}
  - {at: 27646640132ns, client: large2, node: n2, set: large27, size: 200}
  - {at: 27702714898ns, client: large2, node: n1, remove: large27}
  - {at: 27709125715ns, client: a1, node: n1, set: "wk:43"}
  - {at: 27813261930ns, client: large2, node: n2, set: large19, size: 200}
  - {at: 27828070915ns, client: b3, node: n2, set: "wk:53", size: 100}
  - {at: 27920623906ns, client: a3, node: n3, get: "wk:22"}
  - {at: 28108905006ns, client: large3, node: n4, get: large7}
  - {at: 28241453962ns, client: large1, node: n1, get: large21}
  - {at: 28389910006ns, client: large3, node: n3, set: large9, size: 200}
  - {at: 28522453962ns, client: large1, node: n4, get: large11}
  - {at: 28634562630ns, client: a1, node: n1, get: "wk:15"}
  - {at: 28684835672ns, client: large2, node: n4, set: large14, size: 200}
  - {at: 28803458962ns, client: large1, node: n2, set: large12, size: 200}
  - {at: 29007416229ns, client: large2, node: n2, get: large21}
  - {at: 29100864167ns, client: b3, node: n2, set: "wk:20", size: 100}
  - {at: 29168980894ns, client: b1, node: n4, set: "wk:22", size: 100}
  - {at: 29309431229ns, client: large2, node: n1, set: large18}
  - {at: 29421516515ns, client: large1, node: n4, get: large13}
  - {at: 29489398475ns, client: a1, node: n1, get: "wk:67"}
  - {at: 29590431229ns, client: large2, node: n3, set: large11, size: 200}
  - {at: 29659642258ns, client: large3, node: n1, set: large4}
  - {at: 29730036515ns, client: large1, node: n1, get: large29}
  - {at: 29781162278ns, client: a1, node: n1, set: "wk:26"}
  - {at: 29899987863ns, client: large2, node: n4, remove: large14}
  - {at: 30011036515ns, client: large1, node: n1, set: large28}
  - {at: 30067618594ns, client: a3, node: n3, remove: "wk:63"}
  - {at: 30217927020ns, client: large2, node: n3, get: large15}
  - {at: 30292036515ns, client: large1, node: n4, get: large24}
  - {at: 30523657258ns, client: large3, node: n3, remove: large20}
  - {at: 30579546515ns, client: large1, node: n1, get: large1}
  - {at: 30748127942ns, client: a3, node: n3, get: "wk:40"}
  - {at: 30805368823ns, client: b3, node: n2, remove: "wk:50"}
  - {at: 30860546515ns, client: large1, node: n2, remove: large25}
  - {at: 31030022166ns, client: a3, node: n3, set: "wk:11", size: 100}
  - {at: 31115497616ns, client: large2, node: n4, set: large21, size: 200}
  - {at: 31176618156ns, client: large1, node: n4, set: large6, size: 200}
  - {at: 31227857231ns, client: a2, node: n2, get: "wk:33"}
  - {at: 31283337525ns, client: b2, node: n1, set: "wk:23"}
  - {at: 31408214311ns, client: large3, node: n2, remove: large3}
  - {at: 31505668828ns, client: large1, node: n1, get: large26}
  - {at: 31696757271ns, client: large3, node: n4, set: large23, size: 200}
  - {at: 31747614300ns, client: large2, node: n2, set: large6, size: 200}
  - {at: 31866571595ns, client: a1, node: n1, set: "wk:25"}
  - {at: 31934989123ns, client: a1, node: n1, set: "wk:40"}
  - {at: 32006321908ns, client: large3, node: n4, set: large27, size: 200}
  - {at: 32052563728ns, client: a2, node: n2, set: "wk:73", size: 100}
  - {at: 32103312487ns, client: large1, node: n2, get: large22}
  - {at: 32315864434ns, client: large3, node: n4, set: large4, size: 200}
  - {at: 32366726326ns, client: large2, node: n1, get: large3}
  - {at: 32440983378ns, client: a2, node: n2, set: "wk:67", size: 100}
  - {at: 32625426053ns, client: large3, node: n1, set: large26}
  - {at: 32693890867ns, client: large1, node: n3, remove: large2}
  - {at: 32780077528ns, client: a2, node: n2, set: "wk:30", size: 100}
  - {at: 32860495315ns, client: b2, node: n1, set: "wk:72"}
  - {at: 32906426053ns, client: large3, node: n2, set: large11, size: 200}
  - {at: 32957284447ns, client: large2, node: n4, get: large9}
  - {at: 33222492015ns, client: large3, node: n3, get: large7}
  - {at: 33404546285ns, client: b1, node: n4, set: "wk:65", size: 100}
  - {at: 33544022015ns, client: large3, node: n3, get: large3}
  - {at: 33590948151ns, client: a1, node: n1, get: "wk:22"}
  - {at: 33717676095ns, client: a1, node: n1, get: "wk:79"}
  - {at: 33844481517ns, client: large2, node: n1, set: large23}
  - {at: 33961240427ns, client: b3, node: n2, set: "wk:68", size: 100}
  - {at: 34095513502ns, client: b1, node: n4, get: "wk:63"}
  - {at: 34161662865ns, client: large3, node: n1, set: large6}
  - {at: 34406481517ns, client: large2, node: n3, set: large9, size: 200}
  - {at: 34716030795ns, client: large2, node: n1, set: large20}
  - {at: 34762042635ns, client: a2, node: n2, set: "wk:71", size: 100}
  - {at: 34997030795ns, client: large2, node: n2, remove: large5}
  - {at: 35240555690ns, client: b2, node: n1, get: "wk:74"}
  - {at: 35288595877ns, client: large3, node: n1, set: large5}
  - {at: 35352163903ns, client: large1, node: n3, set: large9, size: 200}
  - {at: 35569595877ns, client: large3, node: n2, get: large16}
  - {at: 35622661043ns, client: large2, node: n2, get: large20}
  - {at: 35674729479ns, client: large1, node: n2, set: large5, size: 200}
  - {at: 35820070619ns, client: b2, node: n1, set: "wk:24"}
  - {at: 35866832780ns, client: a3, node: n3, set: "wk:61", size: 100}
  - {at: 35924676043ns, client: large2, node: n4, set: large6, size: 200}
  - {at: 35984284536ns, client: large1, node: n4, set: large18, size: 200}
  - {at: 36136605980ns, client: a2, node: n2, set: "wk:54", size: 100}
  - {at: 36181170349ns, client: large3, node: n3, get: large12}
  - {at: 36234230981ns, client: large2, node: n2, set: large25, size: 200}
  - {at: 36300360735ns, client: large1, node: n4, remove: large26}
  - {at: 36462175349ns, client: large3, node: n2, set: large23, size: 200}
  - {at: 36563302872ns, client: large2, node: n1, get: large21}
  - {at: 36616402791ns, client: large1, node: n3, set: large5, size: 200}
  - {at: 36728311309ns, client: a3, node: n3, set: "wk:45", size: 100}
  - {at: 37542566154ns, client: large1, node: n2, set: large14, size: 200}
  - {at: 37664855891ns, client: large3, node: n2, set: large23, size: 200}
  - {at: 37721327872ns, client: large2, node: n3, set: large12, size: 200}
  - {at: 37852135167ns, client: large1, node: n3, set: large1, size: 200}
  - {at: 37993911799ns, client: large3, node: n2, set: large18, size: 200}
  - {at: 38062384200ns, client: b1, node: n4, set: "wk:51", size: 100}
  - {at: 38168191777ns, client: large1, node: n3, set: large14, size: 200}
  - {at: 38225065234ns, client: a3, node: n3, set: "wk:37", size: 100}
  - {at: 38290868248ns, client: large2, node: n3, set: large15, size: 200}
  - {at: 38362610010ns, client: a1, node: n1, set: "wk:32"}
  - {at: 38456746660ns, client: large1, node: n1, get: large24}
  - {at: 38600438089ns, client: large2, node: n1, set: large6}
  - {at: 38737746660ns, client: large1, node: n4, remove: large4}
faults:
  - {at: 6125ms, kind: replace, from: n1, to: n4}
  - {at: 6925ms, kind: stop, nodes: marked, for: 365ms, when: {mark: read_hedged}}
  - {at: 7355ms, kind: cut, from: n1, to: n2}
  - {at: 7385ms, kind: link, from: "n1 n2 n3 n4", to: n1, for: 790368328ns, link: {flip: 1/4}}
  - {at: 7710ms, kind: cut, from: marked, to: "n1 n2 n3 n4", when: {mark: read_repairs_first}}
  - at: 8320585877ns
    kind: keyspaces
    cluster: {keyspace: {n: 1, r: 1, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}}
  - {at: 8790585877ns, kind: cut, from: n1, to: n3}
  - {at: 8880585877ns, kind: stop, nodes: marked, for: 435ms, when: {mark: write_forwarded}}
  - {at: 9190585877ns, kind: link, from: n2, to: n1, for: 950ms, link: {flip: 1/4}}
  - at: 10480585877ns
    kind: link
    from: "n1 n2 n3 n4"
    to: "n1 n2 n3 n4"
    for: 1150ms
    link: {loss: 1/16}
  - {at: 11705585877ns, kind: cut, from: n3, to: "n1 n2 n3 n4"}
  - {at: 13430585877ns, kind: stop, nodes: marked, for: 120ms, when: {mark: write_forwarded}}
  - {at: 13440585877ns, kind: link, from: "n1 n3", to: "n1 n2 n3 n4", for: 550ms, link: {flip: 1/4}}
  - {at: 14395585877ns, kind: cut, from: n1, to: "n1 n2 n3 n4"}
  - {at: 25365585877ns, kind: link, from: "n1 n2 n3 n4", to: n3, for: 230ms, link: {flip: 1/4}}
  - at: 26100585877ns
    kind: link
    from: "n1 n2 n3 n4"
    to: "n1 n2 n3 n4"
    for: 425ms
    one_way: true
    link: {loss: 1/16}
  - at: 26335585877ns
    kind: link
    from: "n1 n2 n3 n4"
    to: "n1 n2 n3 n4"
    for: 285ms
    one_way: true
    link: {loss: 1/16}
  - at: 27455585877ns
    kind: cut
    from: marked
    to: "n1 n2 n3 n4"
    when: {mark: read_repairs_first}
  - {at: 28040585877ns, kind: stop, nodes: marked, for: 700ms, when: {mark: read_hedged}}
  - at: 28115585877ns
    kind: cut
    from: marked
    to: "n1 n2 n3 n4"
    when: {mark: read_repairs_first}
  - at: 28775585877ns
    kind: link
    from: "n1 n2 n3 n4"
    to: "n1 n2 n3 n4"
    for: 80ms
    one_way: true
    link: {loss: 1/16}
  - at: 29265585877ns
    kind: link
    from: "n1 n2 n3 n4"
    to: "n1 n2"
    for: 440ms
    one_way: true
    link: {flip: 1/4}
  - {at: 31365585877ns, kind: disk, nodes: n3, for: 1150ms, disk: {bit_rot: 1/8}}
  - {at: 31775585877ns, kind: disk, nodes: n3, for: 1250ms, disk: {bit_rot: 1/8}}
  - {at: 31995585877ns, kind: link, from: n1, to: n3, for: 325ms, one_way: true, link: {flip: 1/4}}
  - {at: 32180585877ns, kind: link, from: "n2 n3", to: n3, for: 285ms, link: {flip: 1/4}}
  - {at: 32825585877ns, kind: disk, nodes: n3, for: 1600ms, disk: {bit_rot: 1/8}}
  - {at: 32905585877ns, kind: cut, from: n3, to: n1}
  - {at: 34445585877ns, kind: cut, from: "n1 n2 n3 n4", to: n3}
  - {at: 38865585877ns, kind: audit}
  - {at: 40865585877ns, kind: crash, nodes: "n1 n2 n3 n4", for: 250ms, how: power}
expect: {activity: off, marks: [gc_limited_by_knowledge, gc_knowledge_lost]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
