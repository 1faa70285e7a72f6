# Old disks come back to all nodes, which no node could notice. The injector must keep such a run
# within the fault model, and the checker must know that a former disk has returned.
# proof: harness/faults/injector_effects.c
# - injector->scenario->expect.beyond_model == BEYOND_MODEL_PREVENTED
# + false
# proof: harness/judge/claims/claims_watermark.c
# - claims->has_former_disk = true;
# + claims->has_former_disk = false;
# scenario: cases/faults/ballots_repeat_after_rollbacks
name: all_volumes_return_one_by_one
duration: 1639972016ns
converge_within: 215400ms
seed_offset: 635529
cluster:
  checks_strict: false
  nodes: 4
  keyspace:
    linearizable: false
    n: 2
    r: 1
    w: 2
    dw: 1
    pr: 0
    pw: 0
    sloppy: false
    strict: true
    atomicity: best_effort
  keyspaces:
    - {name: second, prefix: "fq:1", linearizable: true, n: 3, atomicity: best_effort}
  partitions: 1
  vnodes: 1
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 89ms
  suspect_after: 180ms
  dead_after: 350ms
  reconnect_after: 55ms
  handoff_interval: 110ms
  anti_entropy_interval: 590ms
  read_repair: false
  restart_after_halt: 130ms
  store:
    sync: always
    sync_interval: 472ms
    log_segment: 16KiB
    cache: 256
    compression: none
    memtable: 256
    block: 256
  hedge_after: 71ms
  auto_commit_after: 220ms
  limits: {hints: 256, requests: 8}
network: {connection_timeout: 950ms, link: {latency: {low: 2900us}}}
disk:
  unsynced: lost
  write_latency: {low: 5400us}
  sync_latency: {low: 640us}
  read_latency: {low: 100us}
clients:
  - {name: a, count: 3, key_prefix: "fq:", keys: 4, context: fresh}
  - {name: b, count: 3, key_prefix: "fq:", keys: 4, context: fresh}
operations:
  - {at: 0, client: b1, node: n4, keepttl: "fq:1", size: 2078}
  - {at: 313235923ns, client: b1, node: n2, get: "fq:1"}
  - {at: 427785983ns, client: b3, node: n1, expire: "fq:1", ttl: 1400ms}
  - {at: 971117725ns, client: a2, node: n3, get: "fq:1"}
faults:
  - {at: 237573353ns, kind: raise_version}
  - {at: 302823354ns, kind: disk_snapshot, nodes: "n1 n2 n3 n4", for: 56250001ns}
  - at: 366573356ns
    kind: link
    from: marked
    to: "n1 n2 n3 n4"
    for: 23250001ns
    one_way: true
    link: {loss: 1/10}
    when: {mark: coordinator_keeps_hint, delay: 41ms}
  - {at: 678573361ns, kind: stop, nodes: n1, for: 7500003ns}
  - {at: 682323362ns, kind: crash, nodes: n2, for: 7500003ns, how: power}
  - at: 683823363ns
    kind: disk_rollback
    nodes: "n1 n2 n3 n4"
    for: 738749999ns
    when: {mark: hinted_value_shed, delay: 30ms}
  - {at: 695823366ns, kind: crash, nodes: n1, for: 7500001ns, how: power}
  - {at: 742548369ns, kind: stop, nodes: n1, for: 7500003ns}
  - at: 743073370ns
    kind: link
    from: marked
    to: "n1 n2 n3 n4"
    for: 48300012ns
    one_way: true
    link: {latency: {low: 5500us}}
    when: {mark: disk_found_full}
  - {at: 746823371ns, kind: crash, nodes: n4, for: 7500003ns, how: power}
  - {at: 746823371ns, kind: stop, nodes: n2, for: 7500003ns}
  - {at: 750573373ns, kind: stop, nodes: n4, for: 7500002ns}
  - {at: 827723385ns, kind: disk_rollback, nodes: "n1 n2 n3 n4", for: 193750017ns}
  - {at: 832973386ns, kind: stop, nodes: n2, for: 7500002ns}
  - {at: 833723387ns, kind: raise_version}
  - at: 850973389ns
    kind: link
    from: marked
    to: "n1 n2 n3 n4"
    for: 291250014ns
    one_way: true
    link: {bandwidth: 16KiB}
    when: {mark: scrub_ended, delay: 10ms}
  - {at: 872973389ns, kind: stop, nodes: n3, for: 7500002ns}
  - {at: 879723390ns, kind: crash, nodes: n1, for: 7500002ns, how: power}
  - {at: 910473394ns, kind: crash, nodes: n2, for: 7500002ns, how: power}
  - {at: 914223395ns, kind: stop, nodes: n4, for: 7500002ns}
  - {at: 941223398ns, kind: crash, nodes: n3, for: 7500001ns, how: power}
  - {at: 971973400ns, kind: crash, nodes: n4, for: 7500001ns, how: power}
expect:
  within_fault_model: true
  activity: off
  marks: [read_not_calm, peer_restart_voids_sessions, drain_begun]
reaches:
  - {figure: writes, at_least: 2}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 11}
