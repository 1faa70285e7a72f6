# n2 clears a key away when n falls to 2, and the disks of both replicas then lose it. The ledger
# must not take n2 for a node that still knows the write by its watermark.
# proof: harness/judge/claims/claims_copies.c
# - next == NULL && !node_set_has(
# + false && !node_set_has(
# unit test: claims_test
name: handed_over_key_is_no_copy
seed_offset: 304752
duration: 9425773488ns
converge_within: 223800ms
cluster:
  nodes: 5
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace: {n: 3, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false, siblings: error}
  keyspaces:
    - name: second
      prefix: "bt:1"
      n: 4
      r: 2
      w: 3
      dw: 0
      pr: 0
      pw: 0
      sloppy: true
      strict: false
      siblings: winner
  partitions: 1
  vnodes: 4
  request_timeout: 86ms
  gossip_interval: 190ms
  suspect_after: 200ms
  dead_after: 2200ms
  reconnect_after: 250ms
  hedge_after: 0
  handoff_interval: 730ms
  anti_entropy_interval: 150ms
  read_repair: false
  restart_after_halt: 290ms
  store: {sync: always, sync_interval: 44ms, log_segment: 64KiB, table: 8KiB}
network: {connection_timeout: 490ms}
disk: {unsynced: lost}
clients:
  - {name: a, count: 6, key_prefix: "bt:", keys: 20, context: last, request: {dw: 1}}
  - {name: b, count: 6, key_prefix: "bt:", keys: 20, context: fresh}
  - {name: flow, count: 5, key_prefix: "bt:f", keys: 60}
operations:
  - {at: 4336764ns, client: flow1, node: n3, set: "bt:f0", size: 16}
  - {at: 18262147ns, client: flow5, node: n2, set: "bt:f1", size: 16}
  - {at: 72158737ns, client: flow2, node: n4, set: "bt:f2", size: 16}
  - {at: 81882793ns, client: flow4, node: n1, set: "bt:f3", size: 16}
  - {at: 86ms, client: a1, node: n5, set: "bt:16", size: 100}
  - {at: 86ms, client: a3, node: n3, set: "bt:6", size: 100}
  - {at: 94920565ns, client: flow1, node: n3, get: "bt:f0"}
  - {at: 106076526ns, client: flow3, node: n5, set: "bt:f3", size: 16}
  - {at: 109901092ns, client: flow5, node: n2, get: "bt:f1"}
  - {at: 114237917ns, client: flow1, node: n3, set: "bt:f4", size: 16}
  - {at: 146720151ns, client: flow2, node: n4, set: "bt:f1"}
  - {at: 188443361ns, client: flow5, node: n2, set: "bt:f5", size: 16}
  - {at: 905320079ns, client: flow5, node: n2, set: "bt:f25", size: 16}
  - {at: 949226586ns, client: flow2, node: n2, set: "bt:f19", size: 16}
  - {at: 949309529ns, client: flow4, node: n1, get: "bt:f20"}
  - {at: 991597653ns, client: flow1, node: n3, set: "bt:f26", size: 16}
  - {at: 997902981ns, client: flow3, node: n1, set: "bt:f27", size: 16}
  - {at: 1022688140ns, client: flow5, node: n2, set: "bt:f14", size: 16}
  - {at: 1150251908ns, client: flow3, node: n1, set: "bt:f14", size: 16}
  - {at: 1270130976ns, client: flow4, node: n1, set: "bt:f26", size: 16}
  - {at: 1384829388ns, client: flow1, node: n3, get: "bt:f27"}
  - {at: 1961700us, client: a5, node: n5, get: "bt:16"}
  - {at: 2116606us, client: b4, node: n4, get: "bt:6"}
  - {at: 2116606us, client: b2, node: n2, get: "bt:16"}
  - {at: 3807048811ns, client: flow1, node: n3, set: "bt:f1", size: 16}
  - {at: 4337070us, client: a3, node: n4, delete: "bt:3"}
  - {at: 4337070us, client: a4, node: n1, delete: "bt:5"}
  - {at: 4337070us, client: b4, node: n5, delete: "bt:14"}
  - {at: 4343045348ns, client: b4, node: n3, remove: "bt:7"}
  - {at: 5221301410ns, client: flow3, node: n1, set: "bt:f53", size: 16}
  - {at: 5248985091ns, client: flow5, node: n5, set: "bt:f52", size: 16}
  - {at: 5726527120ns, client: flow2, node: n5, get: "bt:f20"}
  - {at: 5949070us, client: a5, node: n3, read: "bt:3"}
  - {at: 5949070us, client: b1, node: n2, get: "bt:7"}
  - {at: 5949070us, client: a4, node: n4, read: "bt:5"}
  - {at: 5951293482ns, client: a4, node: n5, read: "bt:14"}
  - {at: 6069442528ns, client: a6, node: n4, read: "bt:14"}
  - {at: 6070702528ns, client: a3, node: n4, read: "bt:14"}
  - {at: 6079295928ns, client: flow1, node: n3, set: "bt:f42", size: 16}
  - {at: 6101414us, client: b3, node: n4, read: "bt:5"}
  - {at: 6101414us, client: b6, node: n5, get: "bt:7"}
  - {at: 6101414us, client: a2, node: n4, read: "bt:3"}
  - {at: 6101414us, client: b4, node: n3, read: "bt:14"}
  - {at: 6105802528ns, client: a5, node: n3, put: "bt:14", size: 100}
  - {at: 6105852528ns, client: b4, node: n3, read: "bt:5"}
  - {at: 6105852528ns, client: b3, node: n2, read: "bt:14"}
  - {at: 6106330528ns, client: b2, node: n1, delete: "bt:5"}
  - {at: 6146542459ns, client: flow3, node: n1, get: "bt:f21"}
  - {at: 6279968087ns, client: flow1, node: n3, set: "bt:f55", size: 16}
  - {at: 6439118225ns, client: flow3, node: n4, set: "bt:f23"}
  - {at: 7054809304ns, client: flow2, node: n5, set: "bt:f55", size: 100}
  - {at: 7126764064ns, client: flow5, node: n2, set: "bt:f42"}
  - {at: 7600161497ns, client: flow3, node: n5, set: "bt:f54", size: 16}
  - {at: 7862174161ns, client: flow3, node: n2, get: "bt:f22"}
  - {at: 7882699818ns, client: flow5, node: n4, set: "bt:f7"}
  - {at: 8154690452ns, client: flow5, node: n1, set: "bt:f19"}
  - {at: 8241896992ns, client: flow1, node: n4, get: "bt:f42"}
  - {at: 8418424741ns, client: flow4, node: n3, set: "bt:f14"}
  - {at: 8474189190ns, client: flow4, node: n2, get: "bt:f54"}
faults:
  - {at: 102ms, kind: link, from: n1, to: n4, for: 1874606us, link: {latency: {low: 7400us}}}
  - {at: 129ms, kind: disk_snapshot, nodes: n4, for: 23150us}
  - {at: 414ms, kind: disk_rollback, nodes: n4, for: 204ms}
  - at: 564900us
    kind: keyspaces
    cluster:
      keyspace:
        n: {east: 1, west: 3}
        r: local
        w: local
        dw: 0
        pr: 0
        pw: 0
        sloppy: true
        strict: false
        siblings: winner
  - at: 566200us
    kind: keyspaces
    cluster:
      keyspace:
        n: 2
        r: 2
        w: 1
        dw: 0
        pr: 0
        pw: 0
        sloppy: true
        strict: false
        siblings: winner
  - {at: 982ms, kind: crash, nodes: n5, for: 750ms, how: power}
  - {at: 1922ms, kind: audit, operation: set}
  - {at: 1968406us, kind: crash, nodes: "n2 n4 n5", for: 20ms, how: power}
  - {at: 2297480us, kind: bad_sector, nodes: n1, files: manifest}
  - at: 6062070us
    kind: keyspaces
    cluster:
      keyspace:
        n: {east: 1, west: 3}
        r: all
        w: each
        dw: 0
        pr: 0
        pw: 0
        sloppy: true
        strict: false
        siblings: error
  - {at: 6062360us, kind: bit_rot, nodes: n4, files: table, bits: 20}
  - {at: 6062770us, kind: bit_rot, nodes: marked, files: log, bits: 1, when: {mark: map_synced}}
  - at: 6075414us
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "bt:1"
          n: {east: 1, west: 3}
          r: all
          w: all
          dw: 1
          pr: 0
          pw: 0
          sloppy: true
          strict: false
          siblings: winner
  - {at: 6106312528ns, kind: audit, operation: set}
  - {at: 6166212528ns, kind: crash, nodes: "n2 n4 n5", for: 3173560960ns, how: power}
  - at: 7600311497ns
    kind: crash
    nodes: "n1 n2 n3 n4 n5"
    for: 450us
    how: power
    when: {mark: session_pushes, delay: 140us}
  - {at: 7600361497ns, kind: crash, nodes: "n1 n3", for: 1739411991ns, how: power}
  - {at: 7601211497ns, kind: audit, operation: set}
  - {at: 7601261497ns, kind: crash, nodes: "n1 n2 n3 n4 n5", for: 225719991ns, how: power}
  - {at: 7832381488ns, kind: audit}
  - {at: 9286163488ns, kind: audit}
  - {at: 9320163488ns, kind: audit, operation: set}
expect: {activity: off, marks: [store_lost, paxos_attempt_repeated, paxos_proposer_outbid]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
