# Answered writes that are ended early, because there are too many, leave no hints.
#
# Made by dunlin-sim shrink from scenarios/hints_of_a_crowd.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: n2 and n3 have
# different trees over partition 26; their owners differ on k145
name: hint_none_for_surplus
duration: 810107725ns
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
  suspect_after: 2s
  dead_after: 3s
  request_timeout: 2s
  handoff_interval: 500ms
  anti_entropy_interval: 0
  read_repair: false
  store: {sync: always}
  limits: {requests: 16}
clients:
  - {name: client, count: 4, keys: 2000, context: none}
operations:
  - {at: 245781986ns, client: client3, node: n1, put: k145, size: 6400}
  - {at: 252021522ns, client: client1, node: n1, put: k150, size: 6400}
  - {at: 261811012ns, client: client1, node: n1, put: k151, size: 6400}
  - {at: 279903955ns, client: client3, node: n1, put: k146, size: 6400}
  - {at: 283838025ns, client: client1, node: n1, set: k152, size: 6400}
  - {at: 289073789ns, client: client3, node: n1, put: k147, size: 6400}
  - {at: 296849277ns, client: client1, node: n1, set: k153, size: 6400}
  - {at: 297678985ns, client: client3, node: n1, set: k148, size: 6400}
  - {at: 306089929ns, client: client3, node: n1, put: k149, size: 6400}
  - {at: 307478515ns, client: client3, node: n1, set: k150, size: 6400}
  - {at: 331590311ns, client: client1, node: n1, put: k154, size: 6400}
  - {at: 394620439ns, client: client3, node: n1, set: k155, size: 6400}
  - {at: 401080904ns, client: client1, node: n1, set: k158, size: 6400}
  - {at: 402569407ns, client: client3, node: n1, set: k156, size: 6400}
  - {at: 421465518ns, client: client3, node: n1, put: k157, size: 6400}
  - {at: 436648703ns, client: client1, node: n1, set: k159, size: 6400}
  - {at: 438700599ns, client: client1, node: n1, put: k160, size: 6400}
faults:
  - {at: 200ms, kind: crash, nodes: n3, for: 580107725ns, how: power}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
