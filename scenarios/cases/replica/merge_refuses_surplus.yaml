# Made by dunlin-sim shrink from scenarios/quorums/crowded_key.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: n3 and n5 have
# different trees over partition 33; their owners differ on k0
# proof: engine/node/replica/merge_objects.c
# - object_merge(received, local,
# + received->sibling_count + local->sibling_count > 128 || object_merge(received, local,
name: merge_refuses_surplus
duration: 5051643783ns
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 5, w: 1, sloppy: false, dw: 0}
  gossip_interval: 200ms
  anti_entropy_interval: 1s
clients:
  - {name: left, count: 1, context: none}
  - {name: middle, count: 1, context: none}
  - {name: right, count: 1, context: none}
operations:
  - {at: 4168356217ns, client: middle1, put: k0}
  - {at: 4174528487ns, client: left1, put: k0}
  - {at: 4188828409ns, client: middle1, put: k0}
  - {at: 4198851807ns, client: right1, node: n4, put: k0}
  - {at: 4199441233ns, client: middle1, put: k0}
  - {at: 4201274099ns, client: right1, node: n5, put: k0}
  - {at: 4219048297ns, client: left1, put: k0}
  - {at: 4230254362ns, client: left1, put: k0}
  - {at: 4232065472ns, client: middle1, put: k0}
  - {at: 4233452585ns, client: middle1, put: k0}
  - {at: 4234419188ns, client: right1, put: k0}
  - {at: 4239913583ns, client: middle1, put: k0}
  - {at: 4241873944ns, client: right1, node: n5, put: k0}
  - {at: 4244117649ns, client: left1, put: k0}
  - {at: 4247656665ns, client: left1, put: k0}
  - {at: 4251626245ns, client: right1, node: n5, put: k0}
  - {at: 4251827874ns, client: middle1, put: k0}
  - {at: 4254277456ns, client: middle1, put: k0}
  - {at: 4256366138ns, client: right1, node: n4, put: k0}
  - {at: 4270248294ns, client: right1, node: n4, put: k0}
  - {at: 4281979725ns, client: middle1, put: k0}
  - {at: 4288894678ns, client: left1, put: k0}
  - {at: 4308075605ns, client: left1, put: k0}
  - {at: 4312487917ns, client: left1, put: k0}
  - {at: 4313060603ns, client: middle1, put: k0}
  - {at: 4321216603ns, client: right1, node: n5, put: k0}
  - {at: 4331349751ns, client: middle1, put: k0}
  - {at: 4335304507ns, client: right1, node: n5, put: k0}
  - {at: 4339831508ns, client: right1, node: n4, put: k0}
  - {at: 4341838176ns, client: left1, put: k0}
  - {at: 4348835368ns, client: left1, put: k0}
  - {at: 4349656294ns, client: right1, node: n4, put: k0}
  - {at: 4352226423ns, client: middle1, put: k0}
  - {at: 4357524020ns, client: middle1, put: k0}
  - {at: 4374396767ns, client: left1, put: k0}
  - {at: 4376456918ns, client: right1, node: n5, put: k0}
  - {at: 4382902425ns, client: left1, put: k0}
  - {at: 4389454828ns, client: middle1, put: k0}
  - {at: 4389548584ns, client: right1, node: n5, put: k0}
  - {at: 4390199939ns, client: left1, put: k0}
  - {at: 4412092032ns, client: middle1, put: k0}
  - {at: 4419227844ns, client: left1, put: k0}
  - {at: 4432292023ns, client: right1, node: n4, put: k0}
  - {at: 4448794053ns, client: right1, node: n4, put: k0}
  - {at: 4455949324ns, client: middle1, put: k0}
  - {at: 4456149278ns, client: left1, put: k0}
  - {at: 4456967356ns, client: left1, put: k0}
  - {at: 4462549280ns, client: right1, node: n5, put: k0}
  - {at: 4469196372ns, client: middle1, put: k0}
  - {at: 4471462895ns, client: left1, put: k0}
  - {at: 4474687019ns, client: right1, node: n5, put: k0}
  - {at: 4480319476ns, client: left1, put: k0}
  - {at: 4487209004ns, client: right1, node: n4, put: k0}
  - {at: 4488924395ns, client: right1, node: n4, put: k0}
  - {at: 4489525925ns, client: right1, node: n5, put: k0}
  - {at: 4491459466ns, client: middle1, put: k0}
  - {at: 4498459814ns, client: left1, put: k0}
  - {at: 4504552536ns, client: left1, put: k0}
  - {at: 4506184793ns, client: middle1, put: k0}
  - {at: 4511319903ns, client: middle1, put: k0}
  - {at: 4512857094ns, client: right1, node: n4, put: k0}
  - {at: 4513763294ns, client: right1, node: n5, put: k0}
  - {at: 4515122699ns, client: left1, put: k0}
  - {at: 4521107905ns, client: right1, node: n4, put: k0}
  - {at: 4550621234ns, client: middle1, put: k0}
faults:
  - {at: 100ms, kind: partition, for: 4931643783ns, groups: ["n2 n3 middle1", "n4 n5 right1"]}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
