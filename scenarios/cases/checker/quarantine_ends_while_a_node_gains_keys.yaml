# A node repairs a partition in which it is no replica of some keys. A change of `n` gives it those
# keys, and it compares again. The quarantine need not wait for the sync of that second comparison.
# proof: harness/judge/claims/claims_sync.c
# - if (partition < claims->ledger->partition_count &&
# + if (evidence_roles(claims, node, partition, &roles) &&
# unit test: claims_test
name: quarantine_ends_while_a_node_gains_keys
seed_offset: 408682
duration: 917077065ns
converge_within: 4m
cluster:
  forms_first: false
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 2, sloppy: false, strict: false}
  keyspaces:
    - name: second
      prefix: "ni:1"
      n: 2
      r: 1
      w: 2
      dw: 0
      pr: 1
      pw: 0
      sloppy: false
      strict: false
      siblings: winner
  partitions: 8
  vnodes: 4
  placement: balanced
  request_timeout: 360ms
  gossip_interval: 50ms
  suspect_after: 350ms
  dead_after: 270ms
  hedge_after: 1900us
  handoff_interval: 1s
  anti_entropy_interval: 1s
  read_repair: false
  restart_after_halt: 390ms
  store: {sync: never, sync_interval: 97ms, log_segment: 16KiB, table: 8KiB}
  limits: {row_cache: 30, hints: 4KiB, peer_output: 33554432}
network: {connection_timeout: 760ms, link: {latency: {low: 54us}}}
disk: {sync_latency: {low: 500us, high: 27ms}, unsynced: lost, write_latency: {low: 1220ns}}
clients:
  - {name: a, count: 4, key_prefix: "ni:", keys: 20, context: none, request: {dw: 1}}
  - {name: flow, count: 13, key_prefix: "ni:f", keys: 200}
operations:
  - {at: 215418654ns, client: a3, node: n4, set: "ni:18", size: 100}
  - {at: 219157386ns, client: a2, node: n2, put: "ni:18", size: 100}
  - {at: 245745799ns, client: flow4, node: n2, set: "ni:f4", size: 16}
  - {at: 246026736ns, client: flow2, node: n1, set: "ni:f4", size: 16}
  - {at: 268330633ns, client: flow9, node: n1, set: "ni:f68", size: 16}
  - {at: 286056864ns, client: flow10, node: n2, set: "ni:f57", size: 16}
  - {at: 366621442ns, client: flow8, node: n1, get: "ni:f4"}
  - {at: 404411631ns, client: flow8, node: n2, get: "ni:f4"}
  - {at: 642966947ns, client: flow6, node: n1, set: "ni:f7", size: 16}
  - {at: 643517279ns, client: flow7, node: n4, set: "ni:f4", size: 16}
faults:
  - at: 66920us
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "ni:1"
          n: 3
          r: 2
          w: 2
          dw: 0
          pr: 0
          pw: 0
          sloppy: false
          strict: false
  - {at: 166920us, kind: stalled_readers, nodes: n3, for: 104067204ns}
  - at: 239817204ns
    kind: crash
    nodes: marked
    for: 12ms
    how: kill
    when: {mark: partition_dropped, delay: 93us}
  - at: 340539377ns
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "ni:1"
          n: 4
          r: 4
          w: 1
          dw: 0
          pr: 0
          pw: 0
          sloppy: false
          strict: false
  - {at: 340839377ns, kind: log_missing, nodes: marked, for: 50579891ns, when: {mark: map_learnt}}
  - at: 426839268ns
    kind: keyspaces
    cluster: {keyspace: {n: 3, r: 3, w: 1, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}}
  - {at: 432339268ns, kind: audit}
  - {at: 717077065ns, kind: wrong_tree, nodes: n2, for: 100ms}
expect: {activity: off, marks: [damage_repaired]}
