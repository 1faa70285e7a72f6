# fails by: availability
# As owner_changes_in_a_move, with another error: the write is overtaken as the joint phase begins.
name: owner_leaves_during_a_write
duration: 5s
seed_offset: 822366
cluster:
  nodes: 5
  founders: 3
  keyspace: {n: 5, linearizable: true}
  partitions: 8
  request_timeout: 180ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 541ms
  reconnect_after: 49ms
  anti_entropy_interval: 2s
  read_repair: false
  limits: {}
  clock: {offset: -60ms}
  node_settings:
    - {nodes: random, clock: {offset: 2s}}
  store: {log_segment: 256KiB}
network: {connection_timeout: 500ms, link: {latency: {low: 200us, high: 1ms}}}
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
  - {at: 2551000208ns, client: client2, node: n2, get: k5}
  - {at: 2559470983ns, client: client3, node: n3, get: k5}
  - {at: 2587571817ns, client: client2, node: n2, get: k2}
  - {at: 2617010485ns, client: client2, node: n2, setnx: k3, size: 16}
  - {at: 2619483357ns, client: client3, node: n3, get: k5}
  - {at: 2639339017ns, client: client1, node: n1, get: k2}
  - {at: 3560449159ns, client: client6, node: n1, setnx: k3, size: 16}
  - {at: 3568196180ns, client: client2, node: n2, cas: k2}
  - {at: 3670641849ns, client: client1, node: n1, cas: k2}
  - {at: 3673343592ns, client: client2, node: n2, get: k1}
  - {at: 3701710157ns, client: client2, node: n2, cas: k5}
  - {at: 3705292690ns, client: client1, node: n1, get: k3}
  - {at: 4223994256ns, client: client1, node: n1, get: k5}
  - {at: 4247875401ns, client: client3, node: n3, get: k2}
  - {at: 4256130144ns, client: client6, node: n1, get: k3}
  - {at: 4264121861ns, client: client2, node: n2, get: k3}
  - {at: 4269547133ns, client: client3, node: n3, get: k2}
  - {at: 4282366062ns, client: client6, node: n1, get: k1}
  - {at: 4289541219ns, client: client2, node: n2, setnx: k5, size: 16}
  - {at: 4304752557ns, client: client6, node: n1, cas: k3, size: 16}
  - {at: 4317320552ns, client: client3, node: n3, get: k5}
  - {at: 4339704325ns, client: client2, node: n2, get: k3}
  - {at: 4343996767ns, client: client2, node: n2, cas: k5, size: 16}
  - {at: 4348451371ns, client: client6, node: n1, get: k2}
  - {at: 4351743666ns, client: client3, node: n3, cas: k3, size: 16}
  - {at: 4357870729ns, client: client1, node: n1, get: k1}
  - {at: 4357895951ns, client: client6, node: n1, cas: k2, size: 16}
  - {at: 4386955413ns, client: client2, node: n2, get: k5}
  - {at: 4391947778ns, client: client1, node: n1, cas: k3, size: 16}
  - {at: 4408118483ns, client: client2, node: n2, get: k5}
  - {at: 4410308878ns, client: client6, node: n1, get: k3}
  - {at: 4414136581ns, client: client3, node: n3, cas: k1, size: 16}
  - {at: 4423541843ns, client: client2, node: n2, cas: k1, size: 16}
  - {at: 4436296419ns, client: client1, node: n1, cas: k5, size: 16}
faults:
  - {at: 1353ms, kind: reweigh, nodes: n1}
  - {at: 1448000004ns, kind: partition, for: 101500001ns, groups: [n2, n3]}
  - {at: 1651000006ns, kind: partition, for: 101500001ns, groups: [n2, n3]}
  - at: 1707ms
    kind: partition
    for: 67ms
    groups: [marked, "n1 n2 n3 n4 n5"]
    when: {mark: proposal_stored}
  - {at: 1732ms, kind: partition, for: 2s, groups: [n3, n2]}
  - {at: 1763000005ns, kind: partition, for: 101500001ns, groups: [n5, n4]}
  - {at: 2911000010ns, kind: partition, for: 101500001ns, groups: [n3, n1]}
  - {at: 2947ms, kind: leave, nodes: n3}
  - {at: 3114000012ns, kind: partition, for: 101500001ns, groups: [n3, n1]}
  - {at: 3135000008ns, kind: partition, for: 101500001ns, groups: [n1, n3]}
  - {at: 3653000011ns, kind: partition, for: 101500001ns, groups: [n1, n2]}
  - {at: 3744000014ns, kind: partition, for: 101500001ns, groups: [n1, n3]}
  - {at: 3765000010ns, kind: partition, for: 101500001ns, groups: [n1, n5]}
expect: {activity: off, marks: [ballot_outbid, proposal_outbid, proposal_replanned]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
