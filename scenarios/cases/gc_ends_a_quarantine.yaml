# n2 is the last member, and loses the newest value of cd:0 with a block. An older table has a
# tombstone of that key. Tombstone GC must not remove it: the key would then read as absent, and no
# longer as lost.
name: gc_ends_a_quarantine
seed_offset: 558285
duration: 13422815us
cluster:
  clock_bound: 0
  nodes: 3
  keyspace: {n: 3, r: 1, w: 3, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  keyspaces:
    - name: second
      prefix: "cd:1"
      n: 3
      r: 2
      w: 2
      dw: 2
      pr: 0
      pw: 0
      sloppy: false
      strict: true
  partitions: 4
  vnodes: 16
  placement: balanced
  request_timeout: 230ms
  gossip_interval: 180ms
  suspect_after: 1300ms
  dead_after: 280ms
  handoff_interval: 2100ms
  anti_entropy_interval: 220ms
  read_repair: false
  restart_after_halt: 1400ms
  store: {sync: never, sync_interval: 350ms, log_segment: 64KiB, memtable: 2KiB}
clients:
  - {name: a, count: 6, key_prefix: "cd:", keys: 20, context: none}
  - {name: b, count: 6, key_prefix: "cd:", keys: 20, context: none, half_close: true}
network: {connection_timeout: 4900ms}
disk: {write_latency: {low: 1200us}, unsynced: lost, after_sync_error: shows}
operations:
  - {at: 31960us, client: a2, node: n2, get: "cd:16"}
  - {at: 32022us, client: b6, node: n1, remove: "cd:16"}
  - {at: 32172us, client: a4, node: n3, set: "cd:16"}
  - {at: 220ms, client: b1, node: n1, set: "cd:0"}
  - {at: 220ms, client: b1, node: n3, set: "cd:17"}
  - {at: 220ms, client: a3, node: n2, put: "cd:16"}
  - {at: 223ms, client: a1, node: n2, get: "cd:0", when: {mark: map_synced, delay: 1ms}}
  - {at: 223ms, client: a1, node: n2, get: "cd:0", when: {mark: map_synced}}
  - {at: 223ms, client: b5, node: n3, get: "cd:0", when: {mark: map_synced}}
  - {at: 223ms, client: b5, node: n1, get: "cd:0", when: {mark: recount_ended, delay: 180us}}
  - {at: 223ms, client: a1, node: marked, get: "cd:0", when: {mark: recount_ended}}
  - {at: 223500us, client: b4, node: n2, set: "cd:0"}
  - {at: 223500us, client: a2, node: n2, put: "cd:2"}
  - {at: 223500us, client: b4, node: n3, set: "cd:4"}
  - {at: 224360us, client: b3, node: n2, put: "cd:8"}
  - {at: 226260us, client: b3, node: n3, put: "cd:16"}
  - {at: 228160us, client: b3, node: n3, put: "cd:10"}
  - {at: 230060us, client: a6, node: n2, put: "cd:0"}
  - {at: 231960us, client: a1, node: n2, put: "cd:7"}
  - {at: 233860us, client: a6, node: n2, put: "cd:2", size: 16}
  - {at: 235070us, client: a3, node: n1, get: "cd:16"}
  - {at: 235760us, client: a2, node: n2, put: "cd:3"}
  - {at: 237660us, client: a1, node: n3, put: "cd:18"}
  - {at: 238170us, client: b5, node: n1, set: "cd:16"}
  - {at: 239560us, client: b5, node: n2, put: "cd:15"}
  - {at: 239570us, client: a3, node: n3, put: "cd:2"}
  - {at: 240ms, client: a1, node: n3, get: "cd:18"}
  - {at: 240098us, client: b1, node: n3, set: "cd:18"}
  - {at: 240480us, client: b6, node: n2, read: "cd:2"}
  - {at: 241170us, client: a5, node: n3, remove: "cd:16"}
  - {at: 241460us, client: b5, node: n2, put: "cd:16"}
  - {at: 242080us, client: b2, node: n2, read: "cd:2"}
  - {at: 242598us, client: a4, node: n2, set: "cd:18"}
  - {at: 243040us, client: b4, node: n1, put: "cd:2"}
  - {at: 243360us, client: a2, node: n1, put: "cd:3"}
  - {at: 245260us, client: b5, node: n3, put: "cd:3", size: 4KiB}
  - {at: 247160us, client: a6, node: n2, put: "cd:3"}
  - {at: 249060us, client: a2, node: n2, put: "cd:18"}
  - {at: 250960us, client: b5, node: n2, put: "cd:5"}
  - {at: 252860us, client: a3, node: n3, put: "cd:12"}
  - {at: 254760us, client: b2, node: n1, put: "cd:7"}
  - {at: 256660us, client: a5, node: n2, put: "cd:18"}
  - {at: 258560us, client: a4, node: n2, put: "cd:15"}
  - {at: 267170us, client: b5, node: n2, put: "cd:16"}
  - {at: 267590us, client: b4, node: n1, delete: "cd:16"}
  - {at: 271290us, client: a5, node: n2, put: "cd:16"}
  - {at: 366370us, client: a3, node: n2, remove: "cd:16"}
  - {at: 377370us, client: a5, node: n1, get: "cd:16"}
  - {at: 378140us, client: b5, node: n3, set: "cd:16"}
  - {at: 378330us, client: b3, node: n2, set: "cd:16"}
  - {at: 430460us, client: a6, node: n3, remove: "cd:0"}
  - {at: 430460us, client: b6, node: n2, delete: "cd:2"}
  - {at: 430460us, client: b1, node: n1, remove: "cd:4"}
  - {at: 449991057ns, client: a2, node: n3, read: "cd:12"}
  - {at: 450541057ns, client: b4, node: n2, put: "cd:12"}
  - {at: 452241057ns, client: b1, node: n2, read: "cd:12"}
  - {at: 822ms, client: b6, node: n3, put: "cd:2"}
  - {at: 822075us, client: b6, node: n2, read: "cd:2"}
  - {at: 823575us, client: b1, node: n1, read: "cd:2"}
  - {at: 824285us, client: a3, node: n2, put: "cd:2"}
  - {at: 825375us, client: a3, node: n3, put: "cd:2"}
  - {at: 825375us, client: b1, node: n2, set: "cd:0"}
  - {at: 825375us, client: b1, node: n3, put: "cd:0"}
  - {at: 825375us, client: a3, node: n2, put: "cd:2"}
  - {at: 973097us, client: a2, node: n2, remove: "cd:16"}
  - {at: 1901465101ns, client: b5, node: n3, set: "cd:0"}
  - {at: 1904735101ns, client: a5, node: n2, put: "cd:18"}
  - {at: 3153ms, client: b5, node: n2, put: "cd:2"}
  - {at: 3431400us, client: b5, node: n1, put: "cd:13", size: 1KiB}
  - {at: 3434900us, client: a6, node: n2, put: "cd:6", size: 2KiB}
  - {at: 3438400us, client: b4, node: n1, put: "cd:16", size: 4KiB}
  - {at: 3441900us, client: a4, node: n3, put: "cd:18", size: 2KiB}
  - {at: 3445400us, client: b5, node: n3, put: "cd:18", size: 2KiB}
  - {at: 3448900us, client: a1, node: n1, put: "cd:14", size: 2KiB}
  - {at: 3452400us, client: b6, node: n3, put: "cd:14", size: 4KiB}
  - {at: 3455900us, client: a4, node: n3, put: "cd:8", size: 2KiB}
  - {at: 3909400us, client: b6, node: n1, read: "cd:2"}
  - {at: 3909400us, client: a2, node: n1, get: "cd:4"}
  - {at: 3909400us, client: a6, node: n3, get: "cd:0"}
  - {at: 3909920us, client: a3, node: n1, get: "cd:0"}
  - {at: 3909920us, client: b2, node: n1, read: "cd:2"}
  - {at: 3909920us, client: b1, node: n1, get: "cd:4"}
  - {at: 3936ms, client: a6, node: n3, read: "cd:17"}
  - {at: 3946ms, client: a4, node: n3, read: "cd:17"}
  - {at: 3976ms, client: a2, node: n1, delete: "cd:17"}
  - {at: 3976370us, client: b6, node: n2, delete: "cd:17"}
  - {at: 4079ms, client: a5, node: n3, read: "cd:12"}
  - {at: 4081100us, client: b3, node: n1, delete: "cd:12"}
  - {at: 4091300us, client: a1, node: n2, put: "cd:12", size: 4KiB}
  - {at: 4136ms, client: b5, node: n3, put: "cd:2"}
  - {at: 4136110us, client: b6, node: n2, set: "cd:2"}
  - {at: 4138010us, client: a5, node: n2, set: "cd:2"}
  - {at: 4589ms, client: a4, node: n2, put: "cd:12"}
  - {at: 4596600us, client: a2, node: n1, put: "cd:12", size: 4KiB}
  - {at: 4597070us, client: a5, node: n1, read: "cd:12"}
  - {at: 4597154us, client: a4, node: n3, delete: "cd:12"}
  - {at: 4938ms, client: a4, node: n2, get: "cd:16"}
  - {at: 4938200us, client: b3, node: n2, get: "cd:16"}
  - {at: 4958200us, client: a6, node: n1, remove: "cd:16"}
  - {at: 5761530us, client: b2, node: n2, put: "cd:18"}
  - {at: 5761630us, client: b3, node: n1, put: "cd:18"}
  - {at: 5762530us, client: b2, node: n2, delete: "cd:18"}
  - {at: 5763930us, client: a2, node: n1, merge: "cd:18"}
  - {at: 5938ms, client: a5, node: n3, put: "cd:6", size: 4KiB}
  - {at: 5938410us, client: b6, node: n2, put: "cd:6"}
  - {at: 5938650us, client: a2, node: n2, read: "cd:6"}
  - {at: 5938760us, client: b2, node: n1, read: "cd:6"}
  - {at: 5941530us, client: a1, node: n2, get: "cd:0"}
  - {at: 5941530us, client: b2, node: n2, read: "cd:2"}
  - {at: 5941530us, client: a2, node: n1, get: "cd:4"}
  - {at: 5943630us, client: a5, node: n2, put: "cd:2", size: 1KiB}
  - {at: 5943730us, client: a4, node: n2, get: "cd:0"}
  - {at: 5943730us, client: a5, node: n1, read: "cd:2"}
  - {at: 5943730us, client: b2, node: n3, get: "cd:4"}
  - {at: 5982630us, client: b1, node: n2, read: "cd:2"}
  - {at: 5982880us, client: b2, node: n2, read: "cd:2"}
  - {at: 5983080us, client: b2, node: n2, read: "cd:2"}
  - {at: 6174215us, client: a4, node: n2, put: "cd:2"}
  - {at: 6174215us, client: b4, node: n3, set: "cd:0"}
  - {at: 6174215us, client: a2, node: n1, put: "cd:0"}
  - {at: 6174215us, client: b6, node: n2, put: "cd:2"}
  - {at: 10759115us, client: a6, node: n3, read: "cd:2"}
  - {at: 10759115us, client: a1, node: n2, get: "cd:0"}
  - {at: 10759115us, client: b4, node: n2, read: "cd:0"}
  - {at: 10759115us, client: a5, node: n1, read: "cd:2"}
  - {at: 10760615us, client: b6, node: n2, read: "cd:2"}
  - {at: 10760615us, client: a4, node: n2, get: "cd:0"}
  - {at: 10760615us, client: a6, node: n1, read: "cd:0"}
  - {at: 10760615us, client: b3, node: n2, read: "cd:2"}
  - {at: 13421815us, client: a2, node: n2, read: "cd:2"}
  - {at: 13421815us, client: b2, node: n2, get: "cd:0"}
  - {at: 13421815us, client: a5, node: n3, read: "cd:0"}
  - {at: 13421815us, client: a2, node: n3, read: "cd:2"}
faults:
  - {at: 69ms, kind: checkpoint, nodes: "n1 n3"}
  - {at: 223ms, kind: leave, nodes: "n1 n3", when: {mark: map_synced}}
  - {at: 223ms, kind: crash, nodes: "n3 n1", for: 97us, how: kill, when: {mark: recount_ended}}
  - at: 236370us
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "cd:1"
          n: 3
          r: 3
          w: 3
          dw: 0
          pr: 0
          pw: 0
          sloppy: false
          strict: true
  - {at: 386370us, kind: crash, nodes: n2, for: 188ms, how: power}
  - at: 843375us
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "cd:1"
          n: 1
          r: 1
          w: 1
          dw: 1
          pr: 0
          pw: 0
          sloppy: false
          strict: false
  - {at: 1904ms, kind: bit_rot, nodes: "n2 n3", files: table, bits: 20, when: {mark: drain_begun}}
  - at: 10064215us
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "cd:1"
          n: 3
          r: 1
          w: 3
          dw: 0
          pr: 0
          pw: 0
          sloppy: false
          strict: true
  - {at: 10754215us, kind: crash, nodes: all, for: 6810us, how: kill}
converge_within: 306s
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
