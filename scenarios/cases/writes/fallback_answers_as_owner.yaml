# n2 is asked as a fallback, and by a new map as an owner. It refuses the second question before it
# acknowledges the first. That hint must not count towards pw.
# proof: engine/node/coordinator/write_round.c
# - quorum_round_is_owner(&request->round, slot) != (reply->request == request->number)
# + false
# proof: engine/node/coordinator/write_round.c
# - message.request = request->fallback_number;
name: fallback_answers_as_owner
seed_offset: 727379
duration: 3657ms
converge_within: 201s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 3, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 1
  vnodes: 1
  request_timeout: 100ms
  gossip_interval: 51ms
  suspect_after: 310ms
  dead_after: 1700ms
  hedge_after: 22ms
  handoff_interval: 350ms
  anti_entropy_interval: 130ms
  read_repair: true
  restart_after_halt: 400ms
  store: {sync: interval, sync_interval: 150ms, log_segment: 64KiB, memtable: 2KiB}
  keyspaces:
    - name: second
      prefix: "wg:1"
      n: 2
      r: 2
      w: 2
      dw: 0
      pr: 0
      pw: 2
      sloppy: true
      strict: false
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {connection_timeout: 28s, link: {latency: {low: 15ms}}, host_bandwidth: 0}
disk: {sync_latency: {low: 30ms}, write_latency: {low: 10us, high: 10ms}, unsynced: lost}
clients:
  - {name: a, count: 2, key_prefix: "wg:", keys: 20, context: last}
  - {name: b, count: 3, key_prefix: "wg:", keys: 20, context: last}
operations:
  - {at: 1us, client: b2, node: n2, put: "wg:16", size: 100}
  - {at: 86078us, client: b1, node: n1, read: "wg:16"}
  - {at: 168900980ns, client: b1, node: n2, read: "wg:16"}
  - {at: 200001us, client: b2, node: n3, put: "wg:16", size: 100}
  - {at: 301547906ns, client: b2, node: n3, delete: "wg:16"}
  - {at: 368900980ns, client: b1, node: n3, read: "wg:16"}
  - {at: 372084595ns, client: b2, node: n3, put: "wg:16", size: 100}
  - {at: 398906980ns, client: b1, node: n2, put: "wg:16", size: 100}
  - {at: 458911980ns, client: b1, node: n1, put: "wg:16", size: 100}
  - {at: 591580us, client: b3, node: n2, put: "wg:16", size: 100}
  - {at: 738241815ns, client: b3, node: n1, read: "wg:16"}
faults:
  - {at: 117200us, kind: partition, for: 24380us, groups: ["n2 n3", n1], one_way: true}
  - {at: 117680us, kind: reweigh, nodes: n2}
  - {at: 147680us, kind: partition, for: 2490ms, groups: [n3, n2], one_way: true}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
