# A new map makes a stored proposal need the vote of a replica that has restarted, and so has
# promised more. The write ended in doubt; the owner must prepare again.
# proof: engine/node/coordinator/proposal_votes.c
# - status == PEER_OVERTAKEN ? VOTE_OUTBID
# + status == PEER_OVERTAKEN ? VOTE_NONE
name: consensus_outbid_value_is_chosen
seed_offset: 114000
duration: 3325983717ns
converge_within: 576s
cluster:
  checks_strict: false
  nodes: 4
  reconnect_after: 1ms
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  keyspaces:
    - {name: second, prefix: "pg:1", linearizable: true, n: 2}
  partitions: 2
  vnodes: 4
  placement: balanced
  request_timeout: 130ms
  gossip_interval: 73ms
  suspect_after: 290ms
  dead_after: 300ms
  hedge_after: 4400us
  handoff_interval: 6600ms
  anti_entropy_interval: 270ms
  read_repair: true
  restart_after_halt: 330ms
  store: {sync: interval, sync_interval: 66ms, log_segment: 64KiB, compaction_rate: 1MiB}
  log_level: detail
  node_settings:
    - {nodes: n2, clock: {offset: -8s}}
  founders: 3
network: {connection_timeout: 5800ms, link: {latency: {low: 2800us}}}
disk: {write_latency: {low: 10us, high: 8200us}, sync_latency: {low: 4300us}, unsynced: lost}
clients:
  - {name: a, count: 4, timeout: 3200ms, key_prefix: "pg:", keys: 200, context: last}
  - {name: b, count: 5, key_prefix: "pg:", keys: 200, context: last}
  - {name: flow, count: 1, key_prefix: "pg:f", keys: 200}
operations:
  - {at: 3972286ns, client: flow1, node: n1, setnx: "pg:f0", size: 16}
  - {at: 57ms, client: a2, node: n1, put: "pg:32", size: 100, ttl: 1201ms}
  - {at: 57ms, client: a3, node: n1, getset: "pg:75", size: 100, ttl: 14000000s, ttl_form: ex}
  - {at: 58500us, client: b2, node: n1, watch: "pg:26"}
  - {at: 72740846ns, client: flow1, node: n1, setnx: "pg:f3", size: 16}
  - {at: 123240us, client: b3, node: n1, incr: "pg:30", by: 149}
  - {at: 123240us, client: b5, node: n1, put: "pg:32", size: 100, ttl: 1501ms}
  - {at: 123240us, client: b2, node: n1, delifeq: "pg:59"}
  - {at: 223913332ns, client: flow1, node: n1, setnx: "pg:f5", size: 16}
  - {at: 296616us, client: a2, node: n1, read: "pg:32"}
  - {at: 300926459ns, client: b2, node: n1, pttl: "pg:59"}
  - {at: 301680412ns, client: flow1, node: n1, setnx: "pg:f9", size: 16}
  - {at: 311095360ns, client: b2, node: n1, read: "pg:59"}
  - {at: 586660us, client: b4, node: n1, put: "pg:32", size: 9216, ttl: 122ms}
  - {at: 745494990ns, client: flow1, node: n1, setnx: "pg:f10", size: 16}
  - {at: 1145494990ns, client: flow1, node: n1, setnx: "pg:f16", size: 16}
  - {at: 1416399530ns, client: flow1, node: n1, setnx: "pg:f18", size: 16}
  - {at: 1462648384ns, client: flow1, node: n1, setnx: "pg:f21", size: 16}
  - {at: 1577646058ns, client: flow1, node: n1, setnx: "pg:f20", size: 16}
  - {at: 1613163412ns, client: flow1, node: n1, setnx: "pg:f22", size: 16}
  - {at: 1739495400ns, client: flow1, node: n1, setnx: "pg:f23", size: 16}
  - {at: 2083439209ns, client: flow1, node: n1, setnx: "pg:f27", size: 16}
  - {at: 2260065417ns, client: flow1, node: n1, setnx: "pg:f31", size: 16}
  - {at: 2301023588ns, client: flow1, node: n1, setnx: "pg:f31", size: 16}
  - {at: 2420591941ns, client: flow1, node: n1, setnx: "pg:f35", size: 16}
  - {at: 2506307249ns, client: flow1, node: n1, setnx: "pg:f39", size: 16}
  - {at: 2606157625ns, client: flow1, node: n1, setnx: "pg:f38", size: 16}
  - {at: 2651310985ns, client: flow1, node: n1, setnx: "pg:f44", size: 16}
  - {at: 2700032183ns, client: flow1, node: n1, setnx: "pg:f47", size: 16}
  - {at: 2750623859ns, client: flow1, node: n1, setnx: "pg:f48", size: 16}
  - {at: 2841282850ns, client: flow1, node: n1, setnx: "pg:f51", size: 16}
  - {at: 2946345931ns, client: flow1, node: n1, setnx: "pg:f54", size: 16}
  - {at: 2990796319ns, client: flow1, node: n1, setnx: "pg:f56", size: 16}
faults:
  - {at: 58700us, kind: partition, for: 1349043717ns, groups: [n2, "n1 n3 n4"], one_way: true}
  - {at: 58723us, kind: replace, from: n1, to: n4}
  - {at: 60123us, kind: keyspaces, cluster: {keyspace: {linearizable: true, n: 4}}}
  - at: 67ms
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "pg:1"
          linearizable: false
          n: 3
          r: 3
          w: 1
          dw: 0
          pr: 0
          pw: 0
          sloppy: false
          strict: true
          atomicity: best_effort
          siblings: error
  - {at: 67170us, kind: crash, nodes: "n1 n2 n3 n4", for: 760us, how: kill}
  - at: 67470us
    kind: keyspaces
    cluster: {keyspaces: [{name: second, prefix: "pg:1", linearizable: true, n: 3}]}
  - at: 283ms
    kind: crash
    nodes: marked
    for: 31ms
    how: power
    when: {mark: map_learnt, delay: 23ms}
  - {at: 1421563717ns, kind: audit}
  - {at: 1450543717ns, kind: crash, nodes: "n1 n2 n3 n4", for: 1800us}
  - {at: 1487983717ns, kind: audit}
  - {at: 1597983717ns, kind: audit}
  - {at: 3000983717ns, kind: audit}
expect:
  sample_every: 120ms
  activity: off
  marks: [proposal_outbid]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
