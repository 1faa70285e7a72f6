# A new cluster used version 8 while its map named 6. A proposal to name 8, with a member away, was
# called premature.
# proof: harness/judge/claims/decisions_map.c
# - && version > decisions->version
name: raise_of_a_new_cluster
seed_offset: 715239
duration: 21682096303ns
converge_within: 378s
cluster:
  nodes: 5
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace:
    n: {east: 2, west: 2}
    r: each
    w: all
    dw: 1
    pr: 0
    pw: 0
    sloppy: false
    strict: false
  partitions: 1
  vnodes: 1
  request_timeout: 250ms
  gossip_interval: 160ms
  suspect_after: 390ms
  dead_after: 510ms
  hedge_after: 5400us
  handoff_interval: 1s
  anti_entropy_interval: 3300ms
  read_repair: false
  restart_after_halt: 450ms
  store: {sync: always, sync_interval: 110ms, log_segment: 64KiB, compression: none}
  limits: {hints: 256, repair_rate: 64MiB}
  founders: 4
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 2ms, high: 43ms}}}
  connection_timeout: 680ms
  link: {latency: {low: 4200us}}
  host_bandwidth: 0
disk:
  sync_latency: {low: 20ms}
  after_sync_error: forgets
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: flow, count: 1, key_prefix: "dm:f", keys: 200}
operations:
  - {at: 638078167ns, client: flow1, node: n4, get: "dm:f36"}
faults:
  - {at: 100487505ns, kind: reweigh, nodes: n2}
  - {at: 149440029ns, kind: join, nodes: n5}
  - {at: 162093789ns, kind: raise_version}
  - at: 193843792ns
    kind: settings
    nodes: "n1 n2 n3 n4 n5"
    for: 25000002ns
    how: power
    cluster: {anti_entropy_interval: 430ms, read_repair: false}
  - {at: 231343795ns, kind: leave, nodes: n1}
  - {at: 236020924ns, kind: crash, nodes: "n2 n4", for: 25862503ns, how: power}
  - at: 650500us
    kind: partition
    for: 21029ms
    groups: [n3, "n1 n2 n4 n5"]
    when: {mark: paxos_proposal_in_doubt, node: n2, delay: 120us}
expect: {activity: off}
reaches:
  - {figure: restarts, at_least: 1}
