# A move gives a linearizable key another owner, which must let the former one finish.
# proof: engine/node/replica/voting.c
# - note_moving_turn(node, key, &read->bid);
# +
# proof: engine/node/coordinator/proposal_batch.c
# - && !is_restated(proposal->proposal, &object)
# +
# proof: engine/node/coordinator/proposal.c
# - yielded + prng_between
# + prng_between
name: owner_changes_in_a_move
duration: 38s
converge_within: 387s
seed_offset: 538981
cluster:
  nodes: 3
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 1
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 200ms
  suspect_after: 750ms
  dead_after: 1500ms
  reconnect_after: 55ms
  hedge_after: 220ms
  handoff_interval: 700ms
  anti_entropy_interval: 3450ms
  read_repair: false
  scan: cluster
  dbsize: cluster
  restart_after_halt: 1850ms
  store: {sync: always, sync_interval: 275ms, log_segment: 16KiB, memtable: 2KiB}
  node_settings:
    - {nodes: n2, clock: {offset: -100ms}}
network: {connection_timeout: 2400ms, link: {segment: 256, latency: {low: 6625us}}}
disk: {sync_latency: {low: 5ms, high: 140ms}, unsynced: drawn}
clients:
  - {name: a, count: 3, key_prefix: "gb:", keys: 4, context: last}
  - {name: b, count: 3, timeout: 9s, key_prefix: "gb:", keys: 4, context: last, request: {dw: 1}}
  - {name: steady, count: 3, key_prefix: steady, keys: 1}
operations:
  - {at: 28323253648ns, client: steady2, node: n1, put: steady0, size: 100}
  - {at: 28341320462ns, client: a2, node: n2, cas: "gb:2", size: 100}
  - {at: 28372164282ns, client: b1, node: n1, get: "gb:0"}
  - {at: 28542953215ns, client: steady2, node: n2, put: steady0, size: 100}
  - {at: 28724184900ns, client: b1, node: n1, get: "gb:0"}
  - {at: 28802855392ns, client: steady2, node: n3, put: steady0, size: 100}
  - {at: 28947966265ns, client: b1, node: n1, delifeq: "gb:2"}
  - {at: 29067633406ns, client: steady2, node: n2, put: steady0, size: 100}
  - {at: 29318705797ns, client: steady2, node: n2, put: steady0, size: 100}
  - {at: 29395147087ns, client: a2, node: n2, get: "gb:0"}
  - {at: 29403044916ns, client: a1, node: n1, get: "gb:2"}
  - {at: 29591430301ns, client: steady2, node: n1, put: steady0, size: 100}
  - {at: 29890463840ns, client: steady2, node: n1, put: steady0, size: 100}
  - {at: 29967001783ns, client: a2, node: n2, cas: "gb:2", size: 100}
  - {at: 30067655576ns, client: b1, node: n1, watch: "gb:2", size: 100}
  - {at: 30168371912ns, client: steady2, node: n2, put: steady0, size: 100}
  - {at: 30434329428ns, client: steady2, node: n3, put: steady0, size: 100}
  - {at: 30662194730ns, client: b2, node: n2, cas: "gb:2", size: 100}
  - {at: 30677722855ns, client: steady2, node: n2, put: steady0, size: 100}
  - {at: 30748059950ns, client: a1, node: n1, cas: "gb:3", size: 100}
  - {at: 30952408151ns, client: steady2, node: n1, put: steady0, size: 100}
  - {at: 31009081929ns, client: b1, node: n1, cas: "gb:0", size: 100}
  - {at: 31032280895ns, client: a2, node: n2, delifeq: "gb:0"}
  - {at: 31217428297ns, client: steady2, node: n1, put: steady0, size: 100}
  - {at: 31318578104ns, client: b2, node: n2, get: "gb:2"}
  - {at: 31391970421ns, client: b1, node: n1, get: "gb:3"}
  - {at: 31450634104ns, client: steady2, node: n1, put: steady0}
faults:
  - {at: 13625ms, kind: partition, for: 1250ms, groups: [n1, "n2 n3"], one_way: true}
  - at: 13720ms
    kind: link
    from: "n1 n2 n3"
    to: "n1 n2 n3"
    for: 1400ms
    one_way: true
    link: {loss: 1/16}
  - {at: 13820ms, kind: crash, nodes: n3, for: 50ms, how: kill}
  - {at: 13830ms, kind: leave, nodes: n1}
  - at: 13835ms
    kind: link
    from: "n1 n2 n3"
    to: n3
    for: 180ms
    one_way: true
    link: {flip: 1/4}
  - {at: 13980ms, kind: partition, for: 500ms, groups: [n3, "n1 n2"]}
  - {at: 14125ms, kind: crash, nodes: n3, for: 50ms, how: power}
  - at: 14165ms
    kind: crash
    nodes: marked
    for: 70ms
    how: power
    when: {mark: hint_stored, delay: 250ms}
  - {at: 18885ms, kind: crash, nodes: n1, for: 50ms, how: power}
  - {at: 19585ms, kind: crash, nodes: n2, for: 50ms, how: power}
  - {at: 20285ms, kind: crash, nodes: n3, for: 50ms, how: power}
  - {at: 22225ms, kind: audit}
  - {at: 22235ms, kind: partition, for: 125ms, groups: ["n2 n3", n1], one_way: true}
  - at: 22770ms
    kind: link
    from: n1
    to: "n1 n2 n3"
    for: 1550ms
    one_way: true
    link: {flip: 1/4}
  - {at: 23190ms, kind: stop, nodes: marked, for: 220ms, when: {mark: read_hedged}}
  - {at: 23270ms, kind: stop, nodes: marked, for: 550ms, when: {mark: read_hedged}}
  - {at: 24190ms, kind: partition, for: 700ms, groups: [n1, "n2 n3"]}
  - {at: 24650ms, kind: pause, nodes: "n1 n2 n3", for: 650ms, when: {mark: write_meets_newer}}
  - {at: 24910ms, kind: backup, nodes: n2}
  - {at: 25060ms, kind: pause, nodes: "n1 n2 n3", for: 500ms}
  - {at: 25560ms, kind: backup, nodes: n3}
  - {at: 26015ms, kind: disk, nodes: n1, for: 270ms, disk: {sync_latency: {low: 3800ms}}}
expect: {activity: off}
