# Only n1 knows that n3 and n4 had other disks, and it reaches n3 first. n3 must not heal from n4,
# which takes n1 for dead, or n4 would heal from n3 next, and nobody would report the loss.
# proof: engine/node/replica/loss/incomplete.c
# - : directories_merge(known, &record)))
# + : record.member == told->member && directories_merge(known, &record)))
name: emptied_replicas_hear_of_it_in_turn
seed_offset: 70265
duration: 3768130us
cluster:
  nodes: 4
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 1, pw: 0, sloppy: false, strict: false}
  partitions: 8
  vnodes: 4
  placement: balanced
  request_timeout: 290ms
  gossip_interval: 150ms
  suspect_after: 250ms
  dead_after: 290ms
  reconnect_after: 120ms
  handoff_interval: 700ms
  anti_entropy_interval: 670ms
  read_repair: false
  restart_after_halt: 140ms
  store: {sync: interval, sync_interval: 130ms, log_segment: 16KiB, table: 8KiB, block: 1KiB}
  limits: {requests: 8}
  clock: {offset: -5s}
clients:
  - {name: a, count: 6, key_prefix: "ot:", keys: 20, context: last}
  - name: b
    count: 6
    key_prefix: "ot:"
    keys: 20
    context: none
    timeout: 5500ms
    half_close: true
  - mix: {set: 4, get: 1}
    name: flow
    count: 4
    failover: false
    distribution: fresh
    key_prefix: "ot:f"
    value_size: 16
    keys: 100
    after_changes: 85ms
    think_time: {low: 630ms}
network: {connection_timeout: 360ms, link: {latency: {low: 10ms}}}
disk: {sync_latency: {low: 31ms}, write_latency: {low: 1800us}}
operations:
  - {at: 387000us, client: a4, node: n4, put: "ot:1", size: 9KiB}
  - {at: 387810us, client: a3, node: n3, read: "ot:1"}
  - {at: 450000us, client: b2, node: n2, put: "ot:1"}
  - {at: 450000us, client: a4, node: n4, put: "ot:19"}
  - {at: 450000us, client: b5, node: n4, put: "ot:1"}
  - {at: 550000us, client: a4, node: n4, put: "ot:19"}
  - {at: 550000us, client: b2, node: n4, set: "ot:12"}
  - {at: 573100us, client: a3, node: n3, put: "ot:19"}
  - {at: 573100us, client: a5, node: n3, set: "ot:12"}
  - {at: 626000us, client: a1, node: n4, put: "ot:19"}
  - {at: 627300us, client: a5, node: n2, delete: "ot:19"}
  - {at: 628090us, client: a5, node: n3, put: "ot:19"}
  - {at: 1121000us, client: a2, node: n3, read: "ot:19"}
  - {at: 1123000us, client: b1, node: n2, put: "ot:19"}
  - {at: 1181000us, client: b1, node: n4, delete: "ot:19"}
  - {at: 1267000us, client: b6, node: n4, put: "ot:1"}
  - {at: 1269700us, client: b4, node: n1, delete: "ot:1"}
  - {at: 1269786us, client: b2, node: n1, put: "ot:1"}
  - {at: 1273286us, client: b1, node: n2, put: "ot:1"}
  - {at: 1382100us, client: a5, node: n3, read: "ot:19"}
  - {at: 1382100us, client: b1, node: n3, get: "ot:12"}
  - {at: 1384830us, client: a1, node: n2, read: "ot:19"}
  - {at: 1384830us, client: b6, node: n4, get: "ot:12"}
faults:
  - {at: 255100us, kind: crash, nodes: n1, for: 308ms, how: power}
  - {at: 950100us, kind: partition, groups: ["n3 n4", rest], for: 2388030us, one_way: true}
  - {at: 1042100us, kind: disk_wipe, nodes: n2, for: 41100us}
  - {at: 1363200us, kind: disk_wipe, nodes: "n4 n3", for: 400us}
  - {at: 1398130us, kind: audit}
  - {at: 3207130us, kind: audit}
  - {at: 3237130us, kind: audit, operation: set}
  - {at: 3393130us, kind: audit}
converge_within: 222s
expect: {activity: off}
