# Fails convergence: two of three voters lose their disks, and no map can be forced. The cause is
# not known. The newcomer n4 is in the map but is down to the end, and a forced map needs all
# remaining members, so the simulated administrator may be at fault.
name: forced_map_with_an_absent_newcomer
seed_offset: 81774
duration: 2735925173ns
cluster:
  nodes: 4
  keyspace: {n: 1, r: 1, w: 1, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 4
  vnodes: 4
  request_timeout: 280ms
  gossip_interval: 160ms
  suspect_after: 360ms
  dead_after: 580ms
  handoff_interval: 540ms
  anti_entropy_interval: 1300ms
  read_repair: false
  restart_after_halt: 1200ms
  store: {sync: always, sync_interval: 120ms, log_segment: 16KiB}
  founders: 3
  keyspaces:
    - name: second
      prefix: "uj:1"
      n: 3
      r: 2
      w: 2
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: true
clients:
  - {name: a, count: 6, key_prefix: "uj:", keys: 20, context: fresh}
  - name: b
    count: 6
    key_prefix: "uj:"
    keys: 20
    context: fresh
    timeout: 1500ms
    half_close: true
network: {connection_timeout: 1100ms, link: {latency: {low: 10us, high: 11ms}}}
disk: {unsynced: lost}
operations:
  - {at: 150us, client: a4, node: n4, put: "uj:16", size: 1KiB}
  - {at: 260us, client: a5, node: n3, put: "uj:15"}
  - {at: 380us, client: b5, node: n1, read: "uj:16"}
  - {at: 810us, client: b4, node: n1, put: "uj:16"}
  - {at: 96810us, client: a6, node: n4, set: "uj:18"}
  - {at: 96810us, client: b2, node: n4, put: "uj:1"}
  - {at: 96810us, client: a2, node: n4, set: "uj:15"}
  - {at: 98810us, client: b2, node: n1, set: "uj:18", size: 4KiB}
  - {at: 98810us, client: b2, node: n1, put: "uj:1"}
  - {at: 98810us, client: b4, node: n1, set: "uj:15"}
  - {at: 98880us, client: b2, node: n2, get: "uj:18"}
  - {at: 98880us, client: a2, node: n1, read: "uj:1"}
  - {at: 98880us, client: a2, node: n2, get: "uj:15"}
  - {at: 99270us, client: b3, node: n4, get: "uj:18"}
  - {at: 99270us, client: a4, node: n2, read: "uj:1"}
  - {at: 99270us, client: b2, node: n1, get: "uj:15"}
  - {at: 201200us, client: a6, node: n2, delete: "uj:6"}
  - {at: 202400us, client: a5, node: n3, read: "uj:6"}
  - {at: 204770us, client: a4, node: n4, set: "uj:18"}
  - {at: 204770us, client: a2, node: n4, put: "uj:1"}
  - {at: 204770us, client: b6, node: n4, set: "uj:15"}
  - {at: 205900us, client: b2, node: n3, merge: "uj:15"}
  - {at: 206540us, client: a5, node: n4, delete: "uj:15"}
  - {at: 206770us, client: a6, node: n2, read: "uj:15"}
  - {at: 243200us, client: b3, node: n4, put: "uj:15"}
  - {at: 245900us, client: a6, node: n3, read: "uj:15"}
  - {at: 254600us, client: a1, node: n2, set: "uj:9"}
  - {at: 254600us, client: a6, node: n1, put: "uj:12"}
  - {at: 254600us, client: a3, node: n3, put: "uj:15"}
  - {at: 354600us, client: b2, node: n4, read: "uj:15"}
  - {at: 377430us, client: a6, node: n4, read: "uj:15"}
  - {at: 453430us, client: a5, node: n2, put: "uj:16"}
  - {at: 453430us, client: a6, node: n2, set: "uj:6"}
  - {at: 453430us, client: a4, node: n1, put: "uj:6"}
  - {at: 467430us, client: b5, node: n3, put: "uj:15"}
  - {at: 482770us, client: b1, node: n2, get: "uj:18"}
  - {at: 482770us, client: a2, node: n1, get: "uj:15"}
  - {at: 527430us, client: a1, node: n2, put: "uj:16"}
  - {at: 527430us, client: b2, node: n1, set: "uj:6"}
  - {at: 527430us, client: a4, node: n1, put: "uj:6"}
  - {at: 527469us, client: b1, node: n2, put: "uj:16"}
  - {at: 527562us, client: a1, node: n2, read: "uj:16"}
  - {at: 547511391ns, client: b5, node: n1, put: "uj:6"}
  - {at: 554430us, client: a1, node: n2, put: "uj:15"}
  - {at: 568430us, client: a3, node: n1, read: "uj:15"}
  - {at: 568640us, client: b6, node: n2, read: "uj:15"}
  - {at: 637445us, client: b3, node: n2, remove: "uj:16"}
  - {at: 637865us, client: b5, node: n4, set: "uj:16"}
  - {at: 669200us, client: a6, node: n4, delete: "uj:16"}
  - {at: 670400us, client: b1, node: n2, delete: "uj:16"}
  - {at: 717430us, client: b3, node: n1, read: "uj:16"}
  - {at: 717780us, client: a2, node: n4, delete: "uj:16"}
  - {at: 817780us, client: b3, node: n3, remove: "uj:0"}
  - {at: 818110us, client: b1, node: n3, get: "uj:0"}
  - {at: 818260us, client: b1, node: n2, get: "uj:0"}
  - {at: 918260us, client: b6, node: n3, remove: "uj:6"}
  - {at: 960304117ns, client: b3, node: n4, put: "uj:15"}
  - {at: 960504117ns, client: b2, node: n3, put: "uj:15"}
  - {at: 960864117ns, client: a3, node: n4, put: "uj:15"}
  - {at: 1005134117ns, client: a2, node: n2, put: "uj:16"}
  - {at: 1005134117ns, client: b5, node: n2, set: "uj:6"}
  - {at: 1005134117ns, client: b2, node: n2, put: "uj:6"}
  - {at: 1008034117ns, client: b2, node: n3, read: "uj:16"}
  - {at: 1009004117ns, client: a4, node: n3, delete: "uj:16"}
  - {at: 1009234117ns, client: b3, node: n2, read: "uj:16"}
  - {at: 1063334117ns, client: a6, node: n4, read: "uj:15"}
  - {at: 1064314117ns, client: b2, node: n4, put: "uj:15"}
  - {at: 1065264117ns, client: b4, node: n1, read: "uj:15"}
  - {at: 1067404117ns, client: b1, node: n2, set: "uj:16"}
  - {at: 1091130us, client: a5, node: n4, put: "uj:15"}
  - {at: 1091260us, client: a4, node: n3, read: "uj:1"}
  - {at: 1173148971ns, client: a5, node: n2, remove: "uj:18"}
  - {at: 1177218117ns, client: b1, node: n2, put: "uj:15"}
  - {at: 1182694117ns, client: b4, node: n1, set: "uj:16"}
  - {at: 1182834117ns, client: a3, node: n2, read: "uj:16"}
  - {at: 1182834117ns, client: a6, node: n2, get: "uj:6"}
  - {at: 1182834117ns, client: b3, node: n1, read: "uj:6"}
  - {at: 1182874117ns, client: a4, node: n4, get: "uj:16"}
  - {at: 1283020438ns, client: a2, node: n1, delete: "uj:6"}
  - {at: 1288320126ns, client: a2, node: n3, put: "uj:6"}
  - {at: 1295884117ns, client: a4, node: n1, put: "uj:15", size: 16}
  - {at: 1406649117ns, client: a2, node: n3, get: "uj:6"}
  - {at: 1452020126ns, client: b5, node: n3, set: "uj:15"}
  - {at: 1552020126ns, client: b1, node: n4, set: "uj:16"}
  - {at: 1554148971ns, client: a4, node: n1, read: "uj:3"}
  - {at: 1600684117ns, client: a3, node: n4, remove: "uj:6"}
  - {at: 1700684117ns, client: b3, node: n3, put: "uj:6"}
  - {at: 1703453922ns, client: b5, node: n3, read: "uj:1"}
  - {at: 1715004117ns, client: b3, node: n3, set: "uj:16"}
  - {at: 1715004117ns, client: a5, node: n1, put: "uj:1"}
  - {at: 1803453922ns, client: b5, node: n4, put: "uj:15"}
  - {at: 1805453922ns, client: b5, node: n3, put: "uj:6", size: 9KiB}
  - {at: 1838355173ns, client: a5, node: n4, get: "uj:15"}
  - {at: 1876649117ns, client: a5, node: n3, put: "uj:15"}
  - {at: 1938355173ns, client: b4, node: n1, put: "uj:15"}
  - {at: 1969004117ns, client: b3, node: n1, set: "uj:2"}
  - {at: 1969004117ns, client: b3, node: n4, put: "uj:6", size: 16}
  - {at: 1999681056ns, client: a3, node: n1, delete: "uj:16"}
  - {at: 2123148971ns, client: b1, node: n2, delete: "uj:16"}
  - {at: 2150922682ns, client: a5, node: n1, remove: "uj:6"}
  - {at: 2204114117ns, client: b6, node: n3, put: "uj:6", size: 9KiB}
  - {at: 2204114117ns, client: b3, node: n4, put: "uj:6"}
  - {at: 2204114117ns, client: a4, node: n2, put: "uj:6"}
  - {at: 2204254117ns, client: b3, node: n4, delete: "uj:1"}
  - {at: 2204254117ns, client: b3, node: n4, delete: "uj:15"}
  - {at: 2204254117ns, client: b2, node: n1, delete: "uj:6"}
  - {at: 2530725173ns, client: b6, node: n3, put: "uj:16"}
  - {at: 2532525173ns, client: a4, node: n3, put: "uj:16"}
  - {at: 2535125173ns, client: b5, node: n2, read: "uj:16"}
  - {at: 2536015173ns, client: a5, node: n2, put: "uj:16"}
  - {at: 2552611023ns, client: a4, node: n3, set: "uj:16"}
  - {at: 2580611023ns, client: a6, node: n2, set: "uj:16"}
  - {at: 2580696023ns, client: b2, node: n4, get: "uj:16"}
  - {at: 2581436023ns, client: b4, node: n4, set: "uj:16", size: 1KiB}
faults:
  - {at: 84810us, kind: clock_step, nodes: all, by: -210000000ms}
  - {at: 199270us, kind: stop, nodes: n4, for: 218ms}
  - {at: 251200us, kind: stop, nodes: n4, for: 318ms}
  - at: 452600us
    kind: keyspaces
    cluster: {keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}}
  - at: 546600us
    kind: link
    from: n3
    to: all
    for: 2189325173ns
    link: {loss: 1/10}
    when: {mark: sender_has_older_map, delay: 140us}
  - {at: 637430us, kind: cut, from: n3, to: all}
  - {at: 980304117ns, kind: lose, nodes: n3}
  - at: 980304117ns
    kind: crash
    nodes: "n3 n4"
    for: 416440us
    how: power
    when: {mark: write_restamped, delay: 1800us}
  - {at: 1005744117ns, kind: join, nodes: n4}
  - {at: 1061004117ns, kind: lose, nodes: marked, when: {mark: recount_corrects}}
  - {at: 1064304117ns, kind: stop, nodes: all, for: 225640us}
  - at: 1177234117ns
    kind: keyspaces
    cluster: {keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}}
  - at: 1282874117ns
    kind: stop
    nodes: all
    for: 662781056ns
    when: {mark: block_quarantined, delay: 180us}
  - {at: 1290684117ns, kind: partition, groups: [n4, n2], for: 1125041056ns}
  - {at: 1291944117ns, kind: flap, to: n2, from: n1, for: 29ms, period: 280ms}
  - at: 1322944117ns
    kind: flap
    to: n2
    from: all
    for: 892781056ns
    period: 220ms
    when: {mark: started_with_clock_behind, delay: 5300us}
  - at: 1573ms
    kind: crash
    nodes: all
    for: 32900us
    how: kill
    when: {mark: paxos_promise_recovered}
  - at: 1596004117ns
    kind: partition
    groups: [n4, rest]
    for: 188ms
    when: {mark: paxos_proposal_lost}
  - at: 1814157664ns
    kind: bit_rot
    nodes: n3
    bits: 1
    when: {mark: hint_delivery_refused, delay: 590us}
  - {at: 2004114117ns, kind: stop, nodes: n2, for: 213140us}
  - at: 2050922682ns
    kind: slow
    nodes: "n3 n1"
    for: 264802491ns
    step_cost: {low: 1ms, high: 6100us}
  - {at: 2515725173ns, kind: flap, to: n2, from: n1, for: 120200us, period: 53ms}
  - at: 2695704117ns
    kind: keyspaces
    cluster:
      keyspaces:
        - name: other
          prefix: "other:"
          n: 3
          r: 2
          w: 2
          dw: 2
          pr: 0
          pw: 0
          sloppy: true
          strict: false
converge_within: 258s
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
