# A plain n takes the first places of a list that another keyspace shares out among data centres.
# The placement oracle demanded a rack in a data centre that has no further place among them.
# proof: harness/judge/oracles/oracle_placement.c
# - level == 0 ? keyspace : &placed
# + keyspace
name: plain_n_beside_data_centres
duration: 32ms
converge_within: 203400ms
seed_offset: 347776
cluster:
  checks_strict: false
  nodes: 5
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n2, rack: r2}
  keyspace: {n: 3, r: 1, w: 3, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  keyspaces:
    - name: second
      prefix: k1
      n: {east: 2, west: 3}
      r: local
      w: all
      dw: 1
      pr: 0
      pw: 0
      sloppy: false
      strict: true
  partitions: 16
  vnodes: 1
  placement: balanced
  request_timeout: 330ms
  gossip_interval: 310ms
  suspect_after: 200ms
  dead_after: 580ms
  reconnect_after: 570ms
  handoff_interval: 190ms
  anti_entropy_interval: 390ms
  read_repair: true
  restart_after_halt: 340ms
  store: {sync: always, sync_interval: 870ms, log_segment: 16KiB, memtable: 8KiB, cache: 128KiB}
  limits: {repair_rate: 64KiB}
network: {connection_timeout: 870ms, link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: b, count: 1, context: last}
operations:
  - {at: 31ms, client: b1, put: k8}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
