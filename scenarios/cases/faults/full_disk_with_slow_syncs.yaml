# A full disk has space again, but its syncs are slow. The node refuses writes until its next try to
# flush has ended, not only until that has begun.
# proof: harness/faults/injector_aftermath.c
# - flush = 4 *
# + flush = 0 *
name: full_disk_with_slow_syncs
duration: 21521817136ns
converge_within: 248400ms
seed_offset: 30537
cluster:
  nodes: 3
  keyspace:
    n: 3
    r: 2
    w: 3
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  keyspaces:
    - name: second
      prefix: "ja:1"
      n: 3
      r: 2
      w: 1
      dw: 0
      pr: 2
      pw: 1
      sloppy: false
      strict: false
      atomicity: best_effort
  partitions: 2
  vnodes: 1
  request_timeout: 400ms
  gossip_interval: 162ms
  suspect_after: 300ms
  dead_after: 400ms
  hedge_after: 32ms
  handoff_interval: 0
  anti_entropy_interval: 1140ms
  read_repair: false
  restart_after_halt: 780ms
  store: {sync: interval, sync_interval: 72ms, log_segment: 16KiB, memtable: 8KiB}
  limits: {hints: 4KiB}
  node_settings:
    - {nodes: n3, disk: {sync_latency: {low: 146ms}}}
  reconnect_after: 42ms
network: {connection_timeout: 1500ms, link: {latency: {low: 2400us}}}
disk:
  unsynced: drawn
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
clients:
  - {name: a, count: 2, timeout: 188ms, key_prefix: "ja:", keys: 80, context: last}
  - {name: b, count: 2, key_prefix: "ja:", keys: 80, context: fresh}
  - {name: side, count: 1, key_prefix: side, keys: 100}
operations:
  - {at: 77756111ns, client: b2, node: n2, get: "ja:28"}
  - {at: 256608044ns, client: a1, node: n1, set: "ja:29", size: 100, ttl: 1940ms}
  - {at: 939287075ns, client: a2, node: n3, expire: "ja:29", ttl: 1940ms}
  - {at: 980114351ns, client: b1, node: n1, keepttl: "ja:28", size: 100}
  - {at: 1214163336ns, client: a1, node: n1, expire: "ja:47", ttl: 1940ms}
  - {at: 1670801563ns, client: b2, node: n2, keepttl: "ja:69", size: 100}
  - {at: 1766780919ns, client: b1, node: n1, set: "ja:75", size: 100, ttl: 260ms}
  - {at: 2918395340ns, client: b2, node: n2, expire: "ja:77", ttl: 260ms}
  - {at: 2954060514ns, client: a1, node: n1, getex: "ja:28", ttl: 1940ms}
  - {at: 2996213561ns, client: a2, node: n3, set: "ja:60", size: 100, ttl: 1940ms}
  - {at: 3062828491ns, client: a2, node: n3, set: "ja:28", size: 100, ttl: 1940ms}
  - {at: 3444687536ns, client: b1, node: n1, expire: "ja:9", ttl: 260ms}
  - {at: 3671199804ns, client: b2, node: n2, getex: "ja:28", ttl: 260ms}
  - {at: 3693801320ns, client: b1, node: n1, get: "ja:29"}
  - {at: 3885881376ns, client: a2, node: n3, set: "ja:77", size: 100, ttl: 1940ms}
  - {at: 3903588686ns, client: a1, node: n1, set: "ja:44", size: 100, ttl: 1940ms}
  - {at: 4068137572ns, client: a1, node: n1, expire: "ja:9", ttl: 1940ms}
  - {at: 4205623941ns, client: b1, node: n1, expire: "ja:44", ttl: 260ms}
  - {at: 4467254681ns, client: a1, node: n1, expire: "ja:69", ttl: 1940ms}
  - {at: 4520282229ns, client: a2, node: n3, getex: "ja:29", ttl: 1940ms}
  - {at: 4781045610ns, client: b2, node: n2, get: "ja:28"}
  - {at: 5568493964ns, client: a1, node: n1, get: "ja:45"}
  - {at: 5679515069ns, client: b1, node: n1, get: "ja:28"}
  - {at: 5849060238ns, client: b2, node: n2, get: "ja:29"}
  - {at: 6039178408ns, client: a2, node: n3, get: "ja:29"}
  - {at: 6231470110ns, client: a1, node: n1, keepttl: "ja:56", size: 100}
  - {at: 6391798681ns, client: b2, node: n2, set: "ja:31", size: 100, ttl: 260ms}
  - {at: 6915802693ns, client: a1, node: n1, set: "ja:29", size: 100, ttl: 1940ms}
  - {at: 6957684797ns, client: a2, node: n3, set: "ja:15", size: 100, ttl: 1940ms}
  - {at: 6998068249ns, client: b2, node: n2, set: "ja:20", size: 100, ttl: 260ms}
  - {at: 7181568219ns, client: b1, node: n1, getex: "ja:47", ttl: 260ms}
  - {at: 8134312400ns, client: a1, node: n1, getex: "ja:28", ttl: 1940ms}
  - {at: 8294790492ns, client: b2, node: n2, set: "ja:75", size: 100, ttl: 260ms}
  - {at: 8326361631ns, client: a2, node: n3, keepttl: "ja:77", size: 100}
  - {at: 8594235884ns, client: a1, node: n1, keepttl: "ja:29", size: 100}
  - {at: 8726146373ns, client: b1, node: n1, expire: "ja:20", ttl: 260ms}
  - {at: 10730697633ns, client: b2, node: n2, expire: "ja:31", ttl: 260ms}
  - {at: 11032807470ns, client: b2, node: n2, expire: "ja:77", ttl: 260ms}
  - {at: 11167608510ns, client: a2, node: n3, getex: "ja:28", ttl: 1940ms}
  - {at: 11180040070ns, client: side1, node: n3, set: side2, size: 100}
  - {at: 11695255182ns, client: b1, node: n1, getex: "ja:47", ttl: 260ms}
  - {at: 11828071876ns, client: a1, node: n1, expire: "ja:60", ttl: 1940ms}
  - {at: 11976194391ns, client: a2, node: n3, set: "ja:28", size: 100, ttl: 1940ms}
  - {at: 12011279092ns, client: a1, node: n1, set: "ja:49", size: 100, ttl: 1940ms}
  - {at: 12174589822ns, client: b1, node: n1, keepttl: "ja:29", size: 100}
  - {at: 12200391780ns, client: b2, node: n2, getex: "ja:60", ttl: 260ms}
  - {at: 12492040410ns, client: b1, node: n1, expire: "ja:56", ttl: 260ms}
  - {at: 16670957989ns, client: b1, node: n1, set: "ja:69", size: 100, ttl: 260ms}
  - {at: 16783495575ns, client: a2, node: n3, set: "ja:69", size: 100, ttl: 1940ms}
faults:
  - {at: 9818567077ns, kind: disk, nodes: n3, for: 6235000049ns, disk: {capacity: 4KiB}}
  - {at: 10076567079ns, kind: crash, nodes: n1, for: 215000002ns, how: power}
  - at: 11821292091ns
    kind: link
    from: n2
    to: "n1 n2 n3"
    for: 204250006ns
    one_way: true
    link: {flip: 1/4}
  - {at: 12635067103ns, kind: link, from: n1, to: n3, for: 1042750011ns, link: {flip: 1/4}}
  - {at: 12785567106ns, kind: crash, nodes: n2, for: 1827500014ns, how: power}
  - at: 14312067116ns
    kind: link
    from: "n2 n3"
    to: "n1 n2 n3"
    for: 225750002ns
    one_way: true
    link: {flip: 1/4}
  - {at: 14871067122ns, kind: partition, for: 247250002ns, groups: [n2, "n1 n3"]}
  - {at: 17805817131ns, kind: partition, for: 516000004ns, groups: ["n1 n2", n3]}
expect: {activity: off, marks: [session_failed, forward_in_doubt_retried, write_meets_full_disk]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
