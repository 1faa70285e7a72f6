# Clients write before the founders have compared their trees. With reads of 80 ms and no cache that
# takes seconds, for which no deadline holds.
name: founder_syncs_slowly
duration: 5970008301ns
converge_within: 372s
seed_offset: 387815
cluster:
  clock_bound: 0
  nodes: 3
  keyspace: {n: 3, r: 3, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  keyspaces:
    - name: second
      prefix: "fn:1"
      n: 3
      r: 1
      w: 2
      dw: 2
      pr: 0
      pw: 0
      sloppy: false
      strict: false
  partitions: 1
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 215ms
  suspect_after: 1400ms
  dead_after: 2s
  hedge_after: 240ms
  handoff_interval: 1300ms
  anti_entropy_interval: 3200ms
  read_repair: true
  scan: cluster
  dbsize: cluster
  restart_after_halt: 315ms
  store:
    sync: never
    sync_interval: 1100ms
    log_segment: 16KiB
    memtable: 2KiB
    table: 16KiB
    block: 256
    cache: 0
  clock: {offset: -5s}
  node_settings:
    - {nodes: n3, rack: r2}
  reconnect_after: 240ms
  limits: {inline_value: 64}
network: {connection_timeout: 4100ms, link: {latency: {low: 39ms}}}
disk: {read_latency: {low: 80ms}, sync_latency: {low: 7600us}, write_latency: {low: 50us}}
clients:
  - {name: a, count: 3, timeout: 34500ms, key_prefix: "fn:", keys: 200, context: last}
  - {name: b, count: 3, key_prefix: "fn:", keys: 200, context: last}
  - {name: large, count: 3, key_prefix: large, keys: 30}
  - {name: side, count: 2, key_prefix: side, keys: 100}
  - {name: loader, count: 10, key_prefix: loader, keys: 200}
operations:
  - {at: 1us, client: loader6, node: n2, set: loader46, size: 400}
  - {at: 1us, client: loader7, node: n1, set: loader36, size: 400}
  - {at: 47251129ns, client: loader6, node: n2, set: loader44, size: 400}
  - {at: 160874876ns, client: large2, node: n1, remove: large4}
  - {at: 160874876ns, client: large3, node: n1, set: large28, size: 200}
  - {at: 318505873ns, client: a1, node: n2, set: "fn:0", size: 100}
  - {at: 485800317ns, client: loader8, node: n3, set: loader10, size: 400}
  - {at: 533683558ns, client: loader2, node: n1, set: loader26, size: 400}
  - {at: 533683558ns, client: loader5, node: n2, set: loader17, size: 400}
  - {at: 533683558ns, client: loader9, node: n1, set: loader15, size: 400}
  - {at: 533683558ns, client: loader7, node: n2, set: loader23, size: 400}
  - {at: 533683558ns, client: loader6, node: n3, set: loader14, size: 400}
  - {at: 541076179ns, client: b2, node: n3, get: "fn:0"}
  - {at: 547251129ns, client: loader1, node: n1, set: loader17, size: 400}
  - {at: 547251129ns, client: loader4, node: n1, set: loader36, size: 400}
  - {at: 990628537ns, client: loader4, node: n1, set: loader17, size: 400}
  - {at: 1034387383ns, client: large3, node: n3, set: large13, size: 200}
  - {at: 1045569880ns, client: loader6, node: n2, set: loader23, size: 400}
  - {at: 1074349545ns, client: loader10, node: n3, set: loader27, size: 400}
  - {at: 1126452407ns, client: b2, node: n3, set: "fn:2", size: 100}
  - {at: 1431076304ns, client: loader1, node: n2, set: loader44, size: 400}
  - {at: 1555359741ns, client: loader2, node: n1, set: loader36, size: 400}
  - {at: 1706112305ns, client: loader4, node: n3, set: loader23, size: 400}
  - {at: 1873360994ns, client: loader5, node: n1, set: loader10, size: 400}
  - {at: 2117876118ns, client: loader3, node: n1, set: loader14, size: 400}
  - {at: 2127647863ns, client: loader1, node: n3, set: loader27, size: 400}
  - {at: 2191502681ns, client: loader6, node: n3, set: loader17, size: 400}
  - {at: 2236147100ns, client: loader9, node: n3, set: loader10, size: 400}
  - {at: 2262604203ns, client: loader10, node: n3, set: loader27, size: 400}
  - {at: 2391589928ns, client: loader8, node: n3, set: loader27, size: 400}
  - {at: 2427458236ns, client: loader5, node: n2, set: loader10, size: 400}
  - {at: 2537389947ns, client: loader3, node: n3, set: loader46, size: 400}
  - {at: 2601763679ns, client: loader1, node: n3, set: loader44, size: 400}
  - {at: 2601795379ns, client: loader4, node: n1, set: loader23, size: 400}
  - {at: 2673380905ns, client: loader7, node: n2, set: loader33, size: 400}
  - {at: 2840029348ns, client: loader9, node: n1, set: loader31, size: 400}
  - {at: 3056476519ns, client: loader10, node: n1, set: loader23, size: 400}
  - {at: 3056476519ns, client: loader8, node: n2, set: loader14, size: 400}
  - {at: 3343325436ns, client: large1, node: n3, get: large28}
  - {at: 3563955862ns, client: loader7, node: n1, set: loader23, size: 400}
  - {at: 3637673426ns, client: loader5, node: n3, set: loader10, size: 400}
  - {at: 3639745552ns, client: loader1, node: n3, set: loader36, size: 400}
  - {at: 3940343710ns, client: b3, node: n3, get: "fn:4"}
  - {at: 3974427333ns, client: a1, node: n2, set: "fn:0", size: 100}
expect: {progress_suffices: true, activity: off, marks: [session_pushes, write_repeated, read_unavailable]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
