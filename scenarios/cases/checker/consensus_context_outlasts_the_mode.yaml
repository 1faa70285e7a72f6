# A context from the time when a key was linearizable need not cover its value.
# proof: harness/judge/truth/causality.c
# - !may_miss &&
name: consensus_context_outlasts_the_mode
duration: 7145257537ns
converge_within: 8m
seed_offset: 821050
cluster:
  nodes: 4
  partitions: 8
  request_timeout: 62500us
  gossip_interval: 100ms
  suspect_after: 400ms
  dead_after: 500ms
  anti_entropy_interval: 500ms
  store: {log_segment: 64KiB, compression: none, memtable: 2048, cache: 2048, block: 2048}
  keyspace: {dw: 0}
clients:
  - {name: flow, count: 2, key_prefix: kf, keys: 60, context: last}
operations:
  - {at: 1763992485ns, client: flow2, node: n2, put: kf14, size: 4096}
  - {at: 1775343864ns, client: flow1, node: n1, put: kf14, size: 4096}
  - {at: 1912778504ns, client: flow1, node: n4, merge: kf14}
  - {at: 3818029378ns, client: flow2, node: n1, put: kf14, size: 4096}
  - {at: 3830589378ns, client: flow1, node: n2, merge: kf14}
  - {at: 4630589378ns, client: flow2, node: n1, merge: kf14}
  - {at: 4658176152ns, client: flow1, node: n4, delete: kf14}
  - {at: 4664337027ns, client: flow1, node: n2, delete: kf14}
  - {at: 5180288082ns, client: flow2, node: n4, put: kf14, size: 4096}
  - {at: 5693227063ns, client: flow2, node: n2, merge: kf14}
  - {at: 6270016465ns, client: flow1, node: n4, put: kf14, size: 4096}
  - {at: 6345257537ns, client: flow1, node: n4, merge: kf14, size: 16}
faults:
  - {at: 800ms, kind: keyspaces, cluster: {keyspace: {linearizable: true}}}
  - {at: 1007300us, kind: pause, nodes: n2, for: 400ms}
  - {at: 1700000001ns, kind: cut, from: n1, to: n3}
  - {at: 2170000002ns, kind: pause, nodes: n4, for: 400ms}
  - {at: 3100000003ns, kind: pause, nodes: n3, for: 400ms}
  - at: 4632089378ns
    kind: keyspaces
    cluster: {keyspace: {linearizable: false, atomicity: best_effort}}
  - {at: 4664487027ns, kind: disk_wipe, nodes: n1, for: 50us}
  - {at: 4664487027ns, kind: crash, nodes: "n2 n3 n4", for: 50us}
  - {at: 4787977915ns, kind: audit}
  - {at: 5124977915ns, kind: audit}
expect: {activity: off, marks: [paxos_promise_carries_vote, tree_fetched_whole, map_skipped]}
network: {link: {latency: {low: 880us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
