# Made by dunlin-sim shrink from scenarios/quorums/lone_writer.yaml, seed 1. It failed by figures:
# writes_refused of the run is 1, and at most 0 is expected
# proof: engine/node/replica/replica_mint.c
# - if (!is_own && !is_deletion)
# + if (!is_own || is_deletion)
name: context_forgets_deletes
duration: 777817264ns
cluster: {nodes: 3, keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}}
clients:
  - {name: a, count: 1, key_prefix: "a:", context: last}
operations:
  - {at: 117021674ns, client: a1, delete: "a:0"}
  - {at: 126540081ns, client: a1, delete: "a:0"}
  - {at: 128343574ns, client: a1, delete: "a:0"}
  - {at: 132082118ns, client: a1, delete: "a:0"}
  - {at: 139195571ns, client: a1, delete: "a:0"}
  - {at: 146155821ns, client: a1, delete: "a:0"}
  - {at: 150604271ns, client: a1, delete: "a:0"}
  - {at: 161171213ns, client: a1, delete: "a:0"}
  - {at: 172212773ns, client: a1, delete: "a:0"}
  - {at: 175439550ns, client: a1, delete: "a:0"}
  - {at: 180697927ns, client: a1, delete: "a:0"}
  - {at: 186218623ns, client: a1, delete: "a:0"}
  - {at: 197810768ns, client: a1, delete: "a:0"}
  - {at: 203422878ns, client: a1, delete: "a:0"}
  - {at: 207291837ns, client: a1, delete: "a:0"}
  - {at: 211785640ns, client: a1, delete: "a:0"}
  - {at: 215147846ns, client: a1, delete: "a:0"}
  - {at: 218555341ns, client: a1, delete: "a:0"}
  - {at: 220314069ns, client: a1, delete: "a:0"}
  - {at: 222144496ns, client: a1, delete: "a:0"}
  - {at: 225026815ns, client: a1, delete: "a:0"}
  - {at: 229372727ns, client: a1, delete: "a:0"}
  - {at: 231783417ns, client: a1, delete: "a:0"}
  - {at: 270611533ns, client: a1, delete: "a:0"}
  - {at: 277847197ns, client: a1, delete: "a:0"}
  - {at: 285239492ns, client: a1, delete: "a:0"}
  - {at: 293369541ns, client: a1, delete: "a:0"}
  - {at: 296619073ns, client: a1, delete: "a:0"}
  - {at: 298451355ns, client: a1, delete: "a:0"}
  - {at: 301454462ns, client: a1, delete: "a:0"}
  - {at: 309381553ns, client: a1, delete: "a:0"}
  - {at: 313209637ns, client: a1, delete: "a:0"}
  - {at: 317595756ns, client: a1, delete: "a:0"}
  - {at: 328985056ns, client: a1, delete: "a:0"}
  - {at: 333492206ns, client: a1, delete: "a:0"}
  - {at: 342150475ns, client: a1, delete: "a:0"}
  - {at: 348560502ns, client: a1, delete: "a:0"}
  - {at: 390948055ns, client: a1, delete: "a:0"}
  - {at: 394005135ns, client: a1, delete: "a:0"}
  - {at: 397997986ns, client: a1, delete: "a:0"}
  - {at: 406898948ns, client: a1, delete: "a:0"}
  - {at: 411303906ns, client: a1, delete: "a:0"}
  - {at: 418045819ns, client: a1, delete: "a:0"}
  - {at: 421409956ns, client: a1, delete: "a:0"}
  - {at: 430709253ns, client: a1, delete: "a:0"}
  - {at: 434035950ns, client: a1, delete: "a:0"}
  - {at: 437472768ns, client: a1, delete: "a:0"}
  - {at: 440260179ns, client: a1, delete: "a:0"}
  - {at: 444821037ns, client: a1, delete: "a:0"}
  - {at: 453276285ns, client: a1, delete: "a:0"}
  - {at: 455701990ns, client: a1, delete: "a:0"}
  - {at: 458330783ns, client: a1, delete: "a:0"}
  - {at: 465331801ns, client: a1, delete: "a:0"}
  - {at: 467717316ns, client: a1, delete: "a:0"}
  - {at: 474283537ns, client: a1, delete: "a:0"}
  - {at: 479312948ns, client: a1, delete: "a:0"}
  - {at: 484975779ns, client: a1, delete: "a:0"}
  - {at: 498912987ns, client: a1, delete: "a:0"}
  - {at: 502252119ns, client: a1, delete: "a:0"}
  - {at: 514762931ns, client: a1, delete: "a:0"}
  - {at: 523286440ns, client: a1, delete: "a:0"}
  - {at: 531292129ns, client: a1, delete: "a:0"}
  - {at: 533619657ns, client: a1, delete: "a:0"}
  - {at: 537440497ns, client: a1, delete: "a:0"}
  - {at: 541125879ns, client: a1, delete: "a:0"}
expect: {figures: [{figure: writes_refused, at_most: 0}]}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
