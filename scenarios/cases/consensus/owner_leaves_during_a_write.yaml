# A write of a leaving owner must not be overtaken as the joint phase begins.
# proof: engine/node/replica/voting.c
# - note_moving_turn(node, key, &read->bid);
# +
# proof: engine/node/coordinator/proposal_batch.c
# - && !is_restated(state, loaded->object)
# +
name: owner_leaves_during_a_write
seed_offset: 960113
duration: 5s
cluster:
  nodes: 5
  founders: 3
  keyspace: {n: 5, linearizable: true}
  partitions: 8
  request_timeout: 180ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 162300us
  reconnect_after: 98000us
  anti_entropy_interval: 2s
  read_repair: false
  limits: {}
  clock: {offset: -60ms}
  node_settings:
    - {nodes: random, clock: {offset: 2s}}
  store: {log_segment: 256KiB}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
network: {connection_timeout: 500ms, link: {latency: {low: 140us, high: 1ms}}}
disk: {sync_latency: {low: 500us, high: 17ms}, unsynced: lost}
clients:
  - {name: client, count: 6, keys: 6}
operations:
  - {at: 1482791534ns, client: client3, node: n3, get: k2}
  - {at: 1877894952ns, client: client6, node: n1, get: k1}
  - {at: 1889265253ns, client: client6, node: n1, setnx: k3, size: 16}
  - {at: 1897087873ns, client: client2, node: n2, cas: k5}
  - {at: 1911606258ns, client: client3, node: n3, cas: k2}
  - {at: 2403579216ns, client: client6, node: n1, get: k3}
  - {at: 2541371us, client: client2, node: n2, get: k5}
  - {at: 2559470983ns, client: client3, node: n3, get: k5}
  - {at: 2587571817ns, client: client2, node: n2, get: k2}
  - {at: 2617010485ns, client: client2, node: n2, setnx: k3, size: 16}
  - {at: 2619483357ns, client: client3, node: n3, get: k5}
  - {at: 2639339017ns, client: client1, node: n1, get: k2}
  - {at: 3560449159ns, client: client6, node: n1, setnx: k3, size: 16}
  - {at: 3568196180ns, client: client2, node: n2, cas: k2}
  - {at: 3670641849ns, client: client1, node: n1, cas: k2}
  - {at: 3685ms, client: client2, node: n2, get: k1}
  - {at: 3701710157ns, client: client2, node: n2, cas: k5}
  - {at: 3728ms, client: client1, node: n1, get: k3}
  - {at: 4155353780ns, client: client1, node: n1, get: k5}
  - {at: 4178732265ns, client: client3, node: n3, get: k2}
  - {at: 4186549369ns, client: client6, node: n1, get: k3}
  - {at: 4194164725ns, client: client2, node: n2, get: k3}
  - {at: 4200393538ns, client: client3, node: n3, get: k2}
  - {at: 4212940849ns, client: client6, node: n1, get: k1}
  - {at: 4219685523ns, client: client2, node: n2, setnx: k5, size: 16}
  - {at: 4235745930ns, client: client6, node: n1, cas: k3, size: 16}
  - {at: 4247524719ns, client: client3, node: n3, get: k5}
  - {at: 4245ms, client: client2, node: n2, get: k3}
  - {at: 4289481us, client: client2, node: n2, cas: k5, size: 16}
  - {at: 4279737004ns, client: client6, node: n1, get: k2}
  - {at: 4282781964ns, client: client3, node: n3, cas: k3, size: 16}
  - {at: 4287957391ns, client: client1, node: n1, get: k1}
  - {at: 4271381us, client: client6, node: n1, cas: k2, size: 16}
  - {at: 4289ms, client: client2, node: n2, get: k5}
  - {at: 4322805011ns, client: client1, node: n1, cas: k3, size: 16}
  - {at: 4339141882ns, client: client2, node: n2, get: k5}
  - {at: 4323ms, client: client6, node: n1, get: k3}
  - {at: 4344841811ns, client: client3, node: n3, cas: k1, size: 16}
  - {at: 4354069490ns, client: client2, node: n2, cas: k1, size: 16}
  - {at: 4367183093ns, client: client1, node: n1, cas: k5, size: 16}
faults:
  - {at: 1353ms, kind: reweigh, nodes: n1}
  - {at: 1448000004ns, kind: partition, for: 304500us, groups: [n2, n3]}
  - {at: 1651000006ns, kind: partition, for: 71ms, groups: [n2, n3]}
  - at: 1707ms
    kind: partition
    for: 46ms
    groups: [marked, "n1 n2 n3 n4 n5"]
    when: {mark: proposal_stored}
  - {at: 1732ms, kind: partition, for: 2s, groups: [n3, n2]}
  - {at: 1750ms, kind: partition, for: 101500001ns, groups: [n5, n4]}
  - {at: 2911000010ns, kind: partition, for: 50750us, groups: [n3, n1]}
  - {at: 2947ms, kind: leave, nodes: n3}
  - {at: 3098ms, kind: partition, for: 101500001ns, groups: [n3, n1]}
  - {at: 3135000008ns, kind: partition, for: 203ms, groups: [n1, n3]}
  - {at: 3653000011ns, kind: partition, for: 101500001ns, groups: [n1, n2]}
  - {at: 3732ms, kind: partition, for: 203ms, groups: [n1, n3]}
  - {at: 3765000010ns, kind: partition, for: 142100us, groups: [n1, n5]}
expect: {activity: off, marks: [proposal_replanned]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
