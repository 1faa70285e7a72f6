# A hint that was being passed to its heirs met a busy replica at a later heir. Each pass began with
# the first heir again, so the hint stayed, and the move never ended.
name: hint_meets_a_busy_store_at_its_last_heir
duration: 22634450069ns
converge_within: 60s
seed_offset: 802428
cluster:
  nodes: 7
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace:
    n: {east: 2, west: 3}
    r: local
    w: each
    dw: 1
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    atomicity: best_effort
  partitions: 1
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 210ms
  suspect_after: 800ms
  dead_after: 1700ms
  reconnect_after: 55ms
  hedge_after: 175ms
  handoff_interval: 3900ms
  anti_entropy_interval: 2150ms
  read_repair: true
  restart_after_halt: 850ms
  store:
    sync: never
    sync_interval: 2550ms
    log_segment: 64KiB
    block: 32
    memtable: 2
    table: 1KiB
    cache: 32
    compression: none
  limits: {requests: 1}
  auto_commit_after: 550ms
  founders: 6
network:
  connection_timeout: 5500ms
  link:
    messages:
      - {kinds: "put write", latency: {kind: pareto, low: 65ms, high: 20s, shape_hundredths: 80}}
      - {kinds: "write_reply read_reply", latency: {kind: exponential, mean: 190ms}}
    latency: {low: 18750us}
disk:
  unsynced: drawn
  write_latency: {low: 3us}
  sync_latency: {low: 1120ns}
  read_latency: {low: 2200us}
clients:
  - {name: b, count: 1, timeout: 9500ms, key_prefix: "xc:", keys: 12, context: none}
  - {name: busy, count: 6, key_prefix: busy, keys: 150}
operations:
  - {at: 2897272407ns, client: b1, node: n1, setnx: "xc:11", size: 6400}
  - {at: 11312033092ns, client: busy4, node: n4, set: busy144, size: 61440}
faults:
  - {at: 1600ms, kind: crash, nodes: n2, for: 12595406295ns}
  - {at: 2875000001ns, kind: partition, for: 366562505ns, groups: [n4, n2]}
  - {at: 2914843753ns, kind: slow, nodes: n4, for: 231093752ns, step_cost: {low: 15500us}}
  - {at: 2978593754ns, kind: partition, for: 557812504ns, groups: [n6, n3], one_way: true}
  - {at: 3269453132ns, kind: slow, nodes: n4, for: 398437503ns, step_cost: {low: 11ms}}
  - {at: 3640000009ns, kind: lose, nodes: n2}
  - {at: 3855156261ns, kind: audit, operation: setnx}
  - {at: 4050390637ns, kind: partition, for: 235078126ns, groups: [n5, n1]}
  - at: 4361171889ns
    kind: link
    from: n1
    to: n2
    for: 8543296905ns
    link: {latency: {low: 1750ms}}
  - {at: 4954843765ns, kind: slow, nodes: n6, for: 227109376ns, step_cost: {low: 7ms}}
  - {at: 5353281267ns, kind: partition, for: 147421877ns, groups: ["n1 n2 n3 n5 n6 n7", n4]}
  - {at: 5413046893ns, kind: join, nodes: n7}
  - at: 5819453145ns
    kind: disk
    nodes: "n2 n4"
    for: 637500005ns
    disk: {sync_latency: {low: 2950ms}}
  - {at: 6261718771ns, kind: crash, nodes: n3, for: 836718762ns, how: power}
  - at: 6341406272ns
    kind: crash
    nodes: marked
    for: 350625006ns
    how: kill
    when: {mark: map_synced}
  - at: 6349375023ns
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "xc:1"
          n: {east: 1, west: 3}
          r: all
          w: local
          dw: 0
          pr: 0
          pw: 0
          sloppy: false
          strict: false
          atomicity: best_effort
          siblings: winner
  - {at: 6879296905ns, kind: crash, nodes: n7, for: 10304478151ns, how: kill}
  - {at: 7636328164ns, kind: crash, nodes: "n2 n4", for: 1514062502ns, how: kill}
  - {at: 8114453165ns, kind: partition, for: 1036734377ns, groups: [n6, n1], one_way: true}
  - {at: 14597828171ns, kind: slow, nodes: n6, for: 223125001ns, step_cost: {low: 6500us}}
  - {at: 15040093798ns, kind: slow, nodes: n5, for: 111600001ns, step_cost: {low: 10ms}}
  - at: 15717475051ns
    kind: disk
    nodes: n1
    for: 637500004ns
    disk: {write_latency: {low: 330ms}}
  - {at: 15984428177ns, kind: disk, nodes: n4, for: 63750001ns, disk: {sync_latency: {low: 490ms}}}
  - {at: 16056146929ns, kind: crash, nodes: n5, for: 1370725004ns, how: power}
  - {at: 17183725056ns, kind: slow, nodes: n3, for: 115646876ns, step_cost: {low: 16500us}}
  - {at: 17598200059ns, kind: partition, for: 51796876ns, groups: [n6, n5], one_way: true}
  - {at: 19446950062ns, kind: crash, nodes: "n2 n4 n5 n6 n7", for: 1075781255ns, how: kill}
  - at: 19781637563ns
    kind: disk
    nodes: "n1 n2 n3 n4 n5 n6 n7"
    for: 517968753ns
    disk: {sync_latency: {low: 1550ms}}
  - {at: 20124293815ns, kind: partition, for: 1235156253ns, groups: [n2, "n1 n3 n4 n5 n6 n7"]}
expect:
  sample_every: 600ms
  activity: off
  marks: [hint_passed_to_heirs]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
