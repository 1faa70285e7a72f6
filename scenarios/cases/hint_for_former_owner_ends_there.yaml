# Made by dunlin-sim shrink from scenarios/topology/moves_and_crashes.yaml, seed 172. It failed by
# write_order: #1 is there under k42, although write #2 came after it: begun at 2.400000 s, when
# #1 had ended, and acknowledged at 2.401274 s
name: hint_for_former_owner_ends_there
duration: 3837770426ns
converge_within: 120s
cluster: {nodes: 5, founders: 4, partitions: 16, keyspace: {n: 1}}
disk:
  read_latency: {parts: [{weight: 9, low: 1ms, high: 20ms}, {low: 100ms, high: 700ms}]}
  unsynced: lost
clients:
  - {name: client, count: 12}
operations:
  - {at: 1600ms, client: client1, put: k42}
  - {at: 2400ms, client: client1, set: k42}
faults:
  - {at: 1600ms, kind: join, nodes: n5}
  - {at: 2500ms, kind: leave, nodes: n1}
  - {at: 2s, kind: reweigh, nodes: n1}
  - {at: 2500ms, kind: crash, nodes: n1}
  - {at: 1800ms, kind: crash, nodes: n4, for: 450ms}
  - {at: 2267900us, kind: crash, nodes: n3, for: 225ms}
  - {at: 2500ms, kind: crash, nodes: n5}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 3}
  - {figure: restarts, at_least: 4}
seed_offset: 171
