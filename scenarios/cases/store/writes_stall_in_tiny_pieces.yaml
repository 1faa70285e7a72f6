# With compaction in tiny pieces, each job merges a block or two. If it takes the time of a full
# slice all the same, a burst of writes waits for longer than the request timeout.
# proof: engine/store/work/compaction_merge.c
# - /* Small pieces need small slices: a simulated thread takes the time for all that it may do. */
# - if (slice / 2 > store->work->sweep.piece_bytes) slice = 2 * store->work->sweep.piece_bytes;
name: writes_stall_in_tiny_pieces
seed_offset: 92209
duration: 8200ms
converge_within: 474s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  keyspaces:
    - name: second
      prefix: "hg:1"
      n: 3
      r: 3
      w: 1
      dw: 0
      pr: 0
      pw: 1
      sloppy: false
      strict: false
  partitions: 1
  vnodes: 4
  placement: ring
  request_timeout: 200ms
  gossip_interval: 75ms
  suspect_after: 170ms
  dead_after: 430ms
  hedge_after: 35ms
  handoff_interval: 650ms
  anti_entropy_interval: 4900ms
  read_repair: false
  restart_after_halt: 230ms
  store:
    sync: never
    sync_interval: 110ms
    log_segment: 16KiB
    memtable: 2KiB
    table: 512
    block: 128
    cache: 1KiB
  node_settings:
    - {nodes: n3, clock: {offset: 2s}}
  limits: {pipeline: 1024}
  reconnect_after: 39ms
  fixed_limits: {compaction_piece: 1KiB, manifest: 1KiB}
  auto_commit_after: 120ms
  founders: 3
network: {connection_timeout: 390ms, link: {latency: {low: 4400us}}}
disk: {unsynced: drawn}
clients:
  - {name: a, count: 3, timeout: 46ms, key_prefix: "hg:", keys: 200, context: fresh}
  - {name: b, count: 3, timeout: 3700ms, key_prefix: "hg:", keys: 200, context: fresh}
  - {name: side, count: 2, key_prefix: side, keys: 100}
  - {name: busy, count: 3, key_prefix: busy, keys: 150}
  - {name: loader, count: 10, key_prefix: loader, keys: 200}
operations:
  - {at: 1ms, client: loader1, node: n1, set: loader0, size: 400}
  - {at: 1ms, client: loader2, node: n4, set: loader0}
  - {at: 1ms, client: loader3, node: n1, set: loader1, size: 400}
  - {at: 1ms, client: loader4, node: n3, set: loader1, size: 400}
  - {at: 1ms, client: loader5, node: n3, set: loader2, size: 400}
  - {at: 1ms, client: loader6, node: n1, set: loader3, size: 400}
  - {at: 1ms, client: loader7, node: n4, set: loader1}
  - {at: 1ms, client: loader8, node: n4, set: loader4}
  - {at: 1ms, client: loader9, node: n1, set: loader5, size: 400}
  - {at: 1ms, client: loader10, node: n3, set: loader3, size: 400}
  - {at: 10800us, client: loader2, node: n2, set: loader189, size: 400}
  - {at: 10800us, client: loader7, node: n4, set: loader5}
  - {at: 10800us, client: loader8, node: n2, set: loader6, size: 400}
  - {at: 20600us, client: loader7, node: n1, set: loader4, size: 400}
  - {at: 35652316ns, client: a3, node: n3, put: "hg:0"}
  - {at: 35976126ns, client: loader2, node: n3, set: loader7, size: 400}
  - {at: 35976126ns, client: loader8, node: n1, set: loader8, size: 400}
  - {at: 36051041ns, client: loader1, node: n2, set: loader9, size: 400}
  - {at: 36051041ns, client: loader3, node: n4, set: loader10}
  - {at: 36051041ns, client: loader6, node: n1, set: loader11, size: 400}
  - {at: 36051041ns, client: loader9, node: n1, set: loader12, size: 400}
  - {at: 36080372ns, client: loader4, node: n1, set: loader13, size: 400}
  - {at: 36080372ns, client: loader5, node: n2, set: loader8, size: 400}
  - {at: 36080372ns, client: loader10, node: n2, set: loader14, size: 400}
  - {at: 37ms, client: busy1, node: n3, set: busy79, size: 120}
  - {at: 37ms, client: busy2, node: n1, set: busy65, size: 120}
  - {at: 37ms, client: busy3, node: n3, remove: busy133}
  - {at: 39257185ns, client: loader7, node: n3, set: loader15, size: 400}
  - {at: 45851041ns, client: loader3, node: n3, set: loader16, size: 400}
  - {at: 45896481ns, client: loader6, node: n2, set: loader17, size: 400}
  - {at: 45929104ns, client: loader9, node: n1, set: loader17, size: 400}
  - {at: 54059110ns, client: a2, node: n2, merge: "hg:1"}
  - {at: 54615329ns, client: loader2, node: n4, set: loader2}
  - {at: 54681275ns, client: loader8, node: n1, set: loader18, size: 400}
  - {at: 54715976ns, client: loader5, node: n3, set: loader18, size: 400}
  - {at: 54760664ns, client: loader10, node: n2, set: loader19, size: 400}
  - {at: 54794809ns, client: loader1, node: n3, set: loader20, size: 400}
  - {at: 54951911ns, client: loader4, node: n1, set: loader20, size: 400}
  - {at: 55779912ns, client: loader9, node: n1, set: loader21, size: 400}
  - {at: 58031840ns, client: loader7, node: n4, set: loader22}
  - {at: 64415329ns, client: loader2, node: n1, set: loader23, size: 400}
  - {at: 64495437ns, client: loader3, node: n3, set: loader24, size: 400}
  - {at: 64542474ns, client: loader6, node: n3, set: loader25, size: 400}
  - {at: 64559253ns, client: loader5, node: n2, set: loader26, size: 400}
  - {at: 64583983ns, client: loader10, node: n1, set: loader27, size: 400}
  - {at: 64602094ns, client: loader8, node: n1, set: loader28, size: 400}
  - {at: 64788887ns, client: loader4, node: n2, set: loader23, size: 400}
  - {at: 65760002ns, client: loader9, node: n3, set: loader29, size: 400}
  - {at: 67831840ns, client: loader7, node: n1, set: loader30, size: 400}
  - {at: 74041554ns, client: loader1, node: n2, set: loader31, size: 400}
  - {at: 74499357ns, client: loader3, node: n3, set: loader32, size: 400}
  - {at: 75642453ns, client: loader5, node: n1, set: loader33, size: 400}
  - {at: 76ms, client: side1, node: n1, remove: side0}
  - {at: 76ms, client: side2, node: n4, set: side0}
  - {at: 81600157ns, client: loader8, node: n2, set: loader34, size: 400}
  - {at: 81600157ns, client: loader7, node: n1, set: loader35, size: 400}
  - {at: 83309343ns, client: loader6, node: n3, set: loader36, size: 400}
  - {at: 83658771ns, client: loader4, node: n3, set: loader37, size: 400}
  - {at: 83867520ns, client: loader1, node: n2, set: loader38, size: 400}
  - {at: 83911525ns, client: b3, node: n2, merge: "hg:0"}
  - {at: 84394140ns, client: loader9, node: n2, set: loader39, size: 400}
  - {at: 84658407ns, client: loader3, node: n1, set: loader40, size: 400}
  - {at: 86437818ns, client: loader2, node: n3, set: loader41, size: 400}
  - {at: 88855946ns, client: loader10, node: n3, set: loader42, size: 400}
  - {at: 91620179ns, client: busy1, node: n1, set: busy140, size: 120}
  - {at: 91621220ns, client: busy2, node: n4, set: busy124}
  - {at: 91636726ns, client: busy3, node: n1, get: busy108}
  - {at: 93241536ns, client: loader6, node: n2, set: loader43, size: 400}
  - {at: 93901436ns, client: a1, node: n1, put: "hg:2", size: 100}
  - {at: 94256496ns, client: loader4, node: n2, set: loader44, size: 400}
  - {at: 95477372ns, client: loader7, node: n4, set: loader19}
  - {at: 95477372ns, client: loader5, node: n2, set: loader43, size: 400}
  - {at: 96270475ns, client: loader2, node: n1, set: loader45, size: 400}
  - {at: 99819638ns, client: loader10, node: n4, set: loader46}
  - {at: 102319993ns, client: loader3, node: n2, set: loader47, size: 400}
  - {at: 105277372ns, client: loader7, node: n3, set: loader48, size: 400}
  - {at: 106220280ns, client: loader1, node: n2, set: loader49, size: 400}
  - {at: 108743767ns, client: a3, node: n3, put: "hg:3", size: 100}
  - {at: 109619638ns, client: loader10, node: n4, set: loader50}
  - {at: 111623590ns, client: loader9, node: n2, set: loader51, size: 400}
  - {at: 111662703ns, client: loader2, node: n4, set: loader52}
  - {at: 115196378ns, client: loader7, node: n4, set: loader50}
  - {at: 116587206ns, client: b3, node: n2, read: "hg:0"}
  - {at: 118156730ns, client: loader6, node: n4, set: loader53}
  - {at: 118156730ns, client: loader4, node: n1, set: loader54, size: 400}
  - {at: 118156730ns, client: loader8, node: n2, set: loader24, size: 400}
  - {at: 119419638ns, client: loader10, node: n4, set: loader55}
  - {at: 119450325ns, client: b2, node: n1, merge: "hg:1"}
  - {at: 121462703ns, client: loader2, node: n1, set: loader56, size: 400}
  - {at: 124428148ns, client: loader5, node: n4, set: loader53}
  - {at: 124996378ns, client: loader7, node: n4, set: loader57}
  - {at: 127956730ns, client: loader6, node: n2, set: loader58, size: 400}
  - {at: 128124880ns, client: loader4, node: n4, set: loader58}
  - {at: 129219638ns, client: loader10, node: n3, set: loader59, size: 400}
  - {at: 131088032ns, client: loader1, node: n3, set: loader60, size: 400}
  - {at: 131088032ns, client: loader3, node: n1, set: loader61, size: 400}
  - {at: 131428782ns, client: loader2, node: n4, set: loader62}
  - {at: 134228148ns, client: loader5, node: n2, set: loader63, size: 400}
  - {at: 134796378ns, client: loader7, node: n2, set: loader64, size: 400}
  - {at: 135994597ns, client: a2, node: n2, put: "hg:4", size: 100}
  - {at: 137421220ns, client: busy2, node: n1, get: busy121}
  - {at: 137811691ns, client: loader9, node: n3, set: loader65, size: 400}
  - {at: 137924880ns, client: loader4, node: n4, set: loader66}
  - {at: 139072806ns, client: loader10, node: n2, set: loader67, size: 400}
  - {at: 139965492ns, client: loader6, node: n1, set: loader68, size: 400}
  - {at: 140918993ns, client: loader3, node: n3, set: loader69, size: 400}
  - {at: 141228782ns, client: loader2, node: n3, set: loader70, size: 400}
  - {at: 142082061ns, client: b1, node: n4, merge: "hg:0"}
  - {at: 142519861ns, client: loader1, node: n4, set: loader71}
  - {at: 143411273ns, client: a3, node: n3, put: "hg:5", size: 100}
  - {at: 146138791ns, client: b3, node: n2, read: "hg:0"}
  - {at: 147662703ns, client: busy1, node: n1, remove: busy34}
  - {at: 147724880ns, client: loader4, node: n4, set: loader72}
  - {at: 147751891ns, client: loader9, node: n4, set: loader73}
  - {at: 149807657ns, client: loader6, node: n4, set: loader17}
  - {at: 150595538ns, client: loader8, node: n4, set: loader74}
  - {at: 150886118ns, client: loader3, node: n4, set: loader75}
  - {at: 152319861ns, client: loader1, node: n3, set: loader76, size: 400}
  - {at: 155051726ns, client: busy3, node: n3, remove: busy127}
  - {at: 155322226ns, client: loader2, node: n1, set: loader77, size: 400}
  - {at: 157524880ns, client: loader4, node: n4, set: loader78}
  - {at: 157551891ns, client: loader9, node: n1, set: loader79, size: 400}
  - {at: 159607657ns, client: loader6, node: n1, set: loader73, size: 400}
  - {at: 159768426ns, client: loader10, node: n4, set: loader80}
  - {at: 160395538ns, client: loader8, node: n1, set: loader56, size: 400}
  - {at: 160686118ns, client: loader3, node: n2, set: loader81, size: 400}
  - {at: 160800us, client: side2, node: n1, remove: side0}
  - {at: 162209928ns, client: loader1, node: n3, set: loader31, size: 400}
  - {at: 165168799ns, client: loader2, node: n4, set: loader82}
  - {at: 165530937ns, client: loader5, node: n2, set: loader83, size: 400}
  - {at: 167324880ns, client: loader4, node: n1, set: loader84, size: 400}
  - {at: 167406670ns, client: loader9, node: n4, set: loader85}
  - {at: 169436976ns, client: loader6, node: n3, set: loader86, size: 400}
  - {at: 169483364ns, client: b2, node: n1, read: "hg:0"}
  - {at: 169568426ns, client: loader10, node: n4, set: loader87}
  - {at: 170354569ns, client: loader8, node: n2, set: loader88, size: 400}
  - {at: 172295359ns, client: loader1, node: n3, set: loader89, size: 400}
  - {at: 174968799ns, client: loader2, node: n1, set: loader90, size: 400}
  - {at: 175220630ns, client: loader7, node: n4, set: loader91}
  - {at: 175220630ns, client: loader3, node: n1, set: loader68, size: 400}
  - {at: 177145690ns, client: loader4, node: n2, set: loader17, size: 400}
  - {at: 177206670ns, client: loader9, node: n4, set: loader92}
  - {at: 177319993ns, client: side1, node: n2, set: side0, size: 100}
  - {at: 179368426ns, client: loader10, node: n2, set: loader93, size: 400}
  - {at: 181452897ns, client: loader5, node: n4, set: loader94}
  - {at: 184820289ns, client: loader2, node: n1, set: loader95, size: 400}
  - {at: 185020630ns, client: loader7, node: n3, set: loader91, size: 400}
  - {at: 185255897ns, client: loader3, node: n3, set: loader96, size: 400}
  - {at: 186600812ns, client: a2, node: n2, merge: "hg:0"}
  - {at: 186932531ns, client: loader8, node: n3, set: loader97, size: 400}
  - {at: 187006670ns, client: loader9, node: n3, set: loader98, size: 400}
  - {at: 187414591ns, client: loader6, node: n2, set: loader68, size: 400}
  - {at: 191252897ns, client: loader5, node: n2, set: loader99, size: 400}
  - {at: 192040860ns, client: busy2, node: n1, set: busy55, size: 120}
  - {at: 193453553ns, client: b2, node: n1, merge: "hg:2"}
  - {at: 193514985ns, client: busy1, node: n1, get: busy81}
  - {at: 194641451ns, client: loader2, node: n2, set: loader100, size: 400}
  - {at: 196428986ns, client: loader1, node: n2, set: loader83, size: 400}
  - {at: 197523918ns, client: loader10, node: n1, set: loader72, size: 400}
  - {at: 200540880ns, client: b3, node: n2, put: "hg:3", size: 100}
  - {at: 200874860ns, client: busy3, node: n4, set: busy15}
  - {at: 202287032ns, client: loader6, node: n1, set: loader101, size: 400}
  - {at: 202814838ns, client: loader3, node: n3, set: loader101, size: 400}
  - {at: 205022405ns, client: loader5, node: n3, set: loader102, size: 400}
  - {at: 205053567ns, client: loader7, node: n4, set: loader103}
  - {at: 205053567ns, client: loader9, node: n2, set: loader95, size: 400}
  - {at: 205639111ns, client: a2, node: n2, put: "hg:6", size: 100}
  - {at: 209527501ns, client: a3, node: n3, put: "hg:7", size: 100}
  - {at: 210767404ns, client: loader10, node: n1, set: loader96, size: 400}
  - {at: 211090867ns, client: loader8, node: n3, set: loader104, size: 400}
  - {at: 211256214ns, client: loader2, node: n1, set: loader105, size: 400}
  - {at: 214853567ns, client: loader7, node: n2, set: loader106, size: 400}
  - {at: 215426382ns, client: loader9, node: n1, set: loader107, size: 400}
  - {at: 218281078ns, client: loader3, node: n1, set: loader108, size: 400}
  - {at: 218281078ns, client: loader5, node: n2, set: loader109, size: 400}
  - {at: 219658390ns, client: a1, node: n1, read: "hg:4"}
  - {at: 221898108ns, client: loader10, node: n3, set: loader109, size: 400}
  - {at: 222268920ns, client: loader1, node: n1, set: loader110, size: 400}
  - {at: 222303989ns, client: loader4, node: n4, set: loader111}
  - {at: 223159528ns, client: loader2, node: n3, set: loader112, size: 400}
  - {at: 223159528ns, client: loader6, node: n1, set: loader113, size: 400}
  - {at: 223882722ns, client: loader8, node: n1, set: loader114, size: 400}
  - {at: 232103989ns, client: loader4, node: n2, set: loader50, size: 400}
  - {at: 233771221ns, client: loader5, node: n3, set: loader115, size: 400}
  - {at: 234218786ns, client: loader10, node: n2, set: loader116, size: 400}
  - {at: 234218786ns, client: loader2, node: n4, set: loader117}
  - {at: 237861495ns, client: busy2, node: n1, remove: busy102}
  - {at: 239784026ns, client: loader7, node: n2, set: loader88, size: 400}
  - {at: 243949738ns, client: loader5, node: n4, set: loader118}
  - {at: 244018786ns, client: loader2, node: n3, set: loader118, size: 400}
  - {at: 246220035ns, client: loader3, node: n1, set: loader119, size: 400}
  - {at: 246674860ns, client: busy3, node: n4, set: busy23}
  - {at: 248134003ns, client: busy1, node: n4, set: busy45}
  - {at: 248246692ns, client: loader10, node: n2, set: loader91, size: 400}
  - {at: 248362030ns, client: loader4, node: n3, set: loader120, size: 400}
  - {at: 252284365ns, client: loader9, node: n3, set: loader121, size: 400}
  - {at: 253749738ns, client: loader5, node: n3, set: loader122, size: 400}
  - {at: 253986293ns, client: loader2, node: n3, set: loader123, size: 400}
  - {at: 254761315ns, client: side2, node: n2, set: side1, size: 100}
  - {at: 255271815ns, client: loader1, node: n2, set: loader105, size: 400}
  - {at: 255271815ns, client: loader6, node: n2, set: loader124, size: 400}
  - {at: 255271815ns, client: loader8, node: n1, set: loader125, size: 400}
  - {at: 258212511ns, client: loader4, node: n4, set: loader126}
  - {at: 262524688ns, client: loader9, node: n2, set: loader127, size: 400}
  - {at: 267075620ns, client: loader2, node: n3, set: loader128, size: 400}
  - {at: 267281754ns, client: loader5, node: n4, set: loader129}
  - {at: 267741655ns, client: loader10, node: n2, set: loader130, size: 400}
  - {at: 268012511ns, client: loader4, node: n3, set: loader131, size: 400}
  - {at: 273866159ns, client: loader7, node: n2, set: loader132, size: 400}
  - {at: 273945694ns, client: loader6, node: n1, set: loader133, size: 400}
  - {at: 276640337ns, client: loader9, node: n2, set: loader134, size: 400}
  - {at: 277081754ns, client: loader5, node: n2, set: loader135, size: 400}
  - {at: 277287032ns, client: side1, node: n2, set: side0, size: 100}
  - {at: 277365639ns, client: loader2, node: n2, set: loader136, size: 400}
  - {at: 277846397ns, client: loader4, node: n4, set: loader137}
  - {at: 281697550ns, client: loader3, node: n4, set: loader138}
  - {at: 282164147ns, client: b1, node: n3, put: "hg:4", size: 100}
  - {at: 285240306ns, client: loader8, node: n2, set: loader64, size: 400}
  - {at: 287646397ns, client: loader4, node: n2, set: loader116, size: 400}
  - {at: 290461570ns, client: loader1, node: n2, set: loader139, size: 400}
  - {at: 290461570ns, client: loader7, node: n2, set: loader93, size: 400}
  - {at: 290461570ns, client: loader9, node: n2, set: loader140, size: 400}
  - {at: 291497550ns, client: loader3, node: n4, set: loader28}
  - {at: 292474860ns, client: busy3, node: n1, set: busy73, size: 120}
  - {at: 293934003ns, client: busy1, node: n3, get: busy128}
  - {at: 297590047ns, client: loader5, node: n1, set: loader141, size: 400}
  - {at: 297590047ns, client: loader10, node: n4, set: loader142}
  - {at: 299835239ns, client: loader6, node: n4, set: loader143}
  - {at: 301297550ns, client: loader3, node: n1, set: loader47, size: 400}
  - {at: 304566415ns, client: b3, node: n2, read: "hg:3"}
  - {at: 305061592ns, client: loader2, node: n3, set: loader144, size: 400}
  - {at: 306019402ns, client: a2, node: n2, put: "hg:8", size: 100}
  - {at: 307390047ns, client: loader10, node: n4, set: loader145}
  - {at: 309635239ns, client: loader6, node: n3, set: loader146, size: 400}
  - {at: 315352761ns, client: a3, node: n3, merge: "hg:9"}
  - {at: 317190047ns, client: loader10, node: n3, set: loader147, size: 400}
  - {at: 321802909ns, client: loader5, node: n3, set: loader148, size: 400}
  - {at: 321916475ns, client: loader3, node: n4, set: loader149}
  - {at: 323066555ns, client: loader1, node: n2, set: loader149, size: 400}
  - {at: 325273971ns, client: busy2, node: n1, set: busy72, size: 120}
  - {at: 325779756ns, client: b2, node: n1, put: "hg:5", size: 100}
  - {at: 327042585ns, client: loader10, node: n4, set: loader106}
  - {at: 331716475ns, client: loader3, node: n4, set: loader150}
  - {at: 333996274ns, client: loader6, node: n4, set: loader105}
  - {at: 336842585ns, client: loader10, node: n1, set: loader151, size: 400}
  - {at: 339790461ns, client: loader9, node: n3, set: loader146, size: 400}
  - {at: 341516475ns, client: loader3, node: n3, set: loader152, size: 400}
  - {at: 342156480ns, client: loader2, node: n1, set: loader153, size: 400}
  - {at: 342156480ns, client: loader5, node: n1, set: loader154, size: 400}
  - {at: 343421470ns, client: a1, node: n1, put: "hg:10", size: 100}
  - {at: 343796274ns, client: loader6, node: n1, set: loader152, size: 400}
  - {at: 346693740ns, client: loader10, node: n4, set: loader155}
  - {at: 347069136ns, client: loader4, node: n3, set: loader147, size: 400}
  - {at: 348678561ns, client: busy1, node: n3, set: busy66, size: 120}
  - {at: 350461018ns, client: loader7, node: n4, set: loader156}
  - {at: 350461018ns, client: loader1, node: n2, set: loader157, size: 400}
  - {at: 350566284ns, client: loader9, node: n4, set: loader158}
  - {at: 351344867ns, client: loader3, node: n3, set: loader159, size: 400}
  - {at: 352001641ns, client: loader5, node: n2, set: loader160, size: 400}
  - {at: 352175496ns, client: loader2, node: n2, set: loader161, size: 400}
  - {at: 354602074ns, client: loader6, node: n1, set: loader162, size: 400}
  - {at: 356493740ns, client: loader10, node: n4, set: loader163}
  - {at: 357802909ns, client: busy3, node: n4, get: busy40}
  - {at: 358117627ns, client: side2, node: n4, set: side1}
  - {at: 360261018ns, client: loader7, node: n3, set: loader112, size: 400}
  - {at: 360366284ns, client: loader9, node: n3, set: loader158, size: 400}
  - {at: 361524973ns, client: loader8, node: n4, set: loader164}
  - {at: 366240778ns, client: loader6, node: n1, set: loader165, size: 400}
  - {at: 366293740ns, client: loader10, node: n2, set: loader166, size: 400}
  - {at: 367197344ns, client: loader1, node: n1, set: loader167, size: 400}
  - {at: 371128871ns, client: busy2, node: n1, set: busy10, size: 120}
  - {at: 371324973ns, client: loader8, node: n4, set: loader168}
  - {at: 373122466ns, client: loader5, node: n3, set: loader169, size: 400}
  - {at: 373312672ns, client: loader2, node: n4, set: loader150}
  - {at: 376202468ns, client: loader10, node: n2, set: loader170, size: 400}
  - {at: 376410913ns, client: loader9, node: n1, set: loader171, size: 400}
  - {at: 381124973ns, client: loader8, node: n1, set: loader172, size: 400}
  - {at: 381428413ns, client: loader3, node: n2, set: loader173, size: 400}
  - {at: 383112672ns, client: loader2, node: n3, set: loader174, size: 400}
  - {at: 386241808ns, client: loader10, node: n3, set: loader160, size: 400}
  - {at: 390257196ns, client: loader5, node: n3, set: loader175, size: 400}
  - {at: 390305349ns, client: loader7, node: n2, set: loader176, size: 400}
  - {at: 390346717ns, client: loader4, node: n3, set: loader177, size: 400}
  - {at: 391265971ns, client: loader3, node: n4, set: loader178}
  - {at: 396797472ns, client: loader9, node: n1, set: loader179, size: 400}
  - {at: 400345069ns, client: loader7, node: n4, set: loader161}
  - {at: 401065971ns, client: loader3, node: n2, set: loader180, size: 400}
  - {at: 401738743ns, client: loader2, node: n3, set: loader181, size: 400}
  - {at: 403602909ns, client: busy3, node: n1, set: busy31, size: 120}
  - {at: 406739993ns, client: loader4, node: n4, set: loader177}
  - {at: 406988080ns, client: loader5, node: n1, set: loader182, size: 400}
  - {at: 410145069ns, client: loader7, node: n1, set: loader142, size: 400}
  - {at: 411042418ns, client: loader3, node: n3, set: loader183, size: 400}
  - {at: 411866164ns, client: loader2, node: n1, set: loader184, size: 400}
  - {at: 412410913ns, client: busy1, node: n1, set: busy88, size: 120}
  - {at: 416087047ns, client: side1, node: n4, set: side2}
  - {at: 416539993ns, client: loader4, node: n4, set: loader184}
  - {at: 423274926ns, client: loader6, node: n1, set: loader185, size: 400}
  - {at: 426339993ns, client: loader4, node: n1, set: loader186, size: 400}
  - {at: 437315660ns, client: a3, node: n3, put: "hg:6", size: 100}
  - {at: 442917627ns, client: side2, node: n2, set: side3, size: 100}
  - {at: 445596015ns, client: loader1, node: n2, set: loader187, size: 400}
  - {at: 447876583ns, client: b3, node: n2, read: "hg:5"}
  - {at: 455801061ns, client: loader1, node: n4, set: loader167}
  - {at: 461575638ns, client: b1, node: n3, delete: "hg:1"}
  - {at: 465601061ns, client: loader1, node: n3, set: loader188, size: 400}
  - {at: 483057323ns, client: b2, node: n1, put: "hg:6", size: 100}
  - {at: 485177634ns, client: loader3, node: n3, set: loader142, size: 400}
  - {at: 487362330ns, client: a2, node: n2, delete: "hg:8"}
  - {at: 500887047ns, client: side1, node: n3, set: side1, size: 100}
  - {at: 517126889ns, client: b3, node: n2, put: "hg:7", size: 100}
  - {at: 527882307ns, client: side2, node: n1, get: side1}
  - {at: 531528381ns, client: a1, node: n1, delete: "hg:9"}
  - {at: 539205065ns, client: a2, node: n2, read: "hg:6"}
  - {at: 546156204ns, client: a3, node: n3, put: "hg:11"}
  - {at: 569567156ns, client: loader9, node: n1, set: loader175, size: 400}
  - {at: 600549617ns, client: loader8, node: n3, set: loader188, size: 400}
  - {at: 602930179ns, client: loader1, node: n3, set: loader189, size: 400}
  - {at: 604699671ns, client: loader10, node: n4, set: loader190}
  - {at: 608358122ns, client: loader6, node: n3, set: loader191, size: 400}
  - {at: 608358122ns, client: loader5, node: n4, set: loader192}
  - {at: 612616383ns, client: loader9, node: n3, set: loader193, size: 400}
  - {at: 614499671ns, client: loader10, node: n2, set: loader194, size: 400}
  - {at: 616933871ns, client: busy2, node: n1, set: busy99, size: 120}
  - {at: 618158122ns, client: loader5, node: n3, set: loader189, size: 400}
  - {at: 621721838ns, client: side2, node: n3, remove: side1}
  - {at: 629097024ns, client: loader4, node: n1, set: loader195, size: 400}
  - {at: 629809567ns, client: loader7, node: n3, set: loader163, size: 400}
  - {at: 629809567ns, client: loader2, node: n3, set: loader196, size: 400}
  - {at: 644358122ns, client: busy1, node: n4, set: busy20}
  - {at: 644358122ns, client: busy3, node: n4, set: busy143}
  - {at: 652270373ns, client: b3, node: n2, put: "hg:8", size: 100}
  - {at: 652512161ns, client: a1, node: n1, put: "hg:12", size: 100}
  - {at: 660446604ns, client: loader4, node: n1, set: loader197, size: 400}
  - {at: 668195355ns, client: a2, node: n2, merge: "hg:10"}
  - {at: 669826212ns, client: busy2, node: n1, set: busy57, size: 120}
  - {at: 670303311ns, client: loader4, node: n3, set: loader101, size: 400}
  - {at: 672691570ns, client: b1, node: n3, put: "hg:4", size: 100}
  - {at: 679810442ns, client: a3, node: n3, read: "hg:10"}
  - {at: 681496011ns, client: b2, node: n1, put: "hg:9", size: 100}
  - {at: 690158122ns, client: busy1, node: n1, set: busy87, size: 120}
  - {at: 690158122ns, client: busy3, node: n3, remove: busy84}
  - {at: 694982634ns, client: loader3, node: n4, set: loader77}
  - {at: 711362458ns, client: b2, node: n1, put: "hg:8", size: 100}
  - {at: 715958849ns, client: busy2, node: n1, set: busy75, size: 120}
  - {at: 736154615ns, client: busy1, node: n3, set: busy98, size: 120}
  - {at: 736733118ns, client: a2, node: n2, read: "hg:7"}
expect: {activity: off}
