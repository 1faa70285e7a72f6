# Proves that no cluster, no load and no mixture of faults that can be written down breaks a
# promise. Nearly everything is left open and drawn anew for each seed: `dunlin-sim replay
# scenarios/anything.yaml --seed N --print` prints what seed N draws as a plain scenario. Only nodes
# that lie are left out: no promise covers what they write. Most keys are often left out (~), so
# that the defaults are tried, too. Times are short: with short intervals a run finds in ten virtual
# seconds what it would find in an hour with long ones.
name: anything
proves: no cluster, load and mixture of faults that can be drawn breaks a promise
duration: {between: 4s..9s}
converge_within: 180s
spelling: {one_of: [~, scripts, hashes, sets, sorted_sets], weights: [12, 1, 1, 1, 1]}

cluster:
  nodes: {one_of: [{between: 3..5}, {between: 1..9}], weights: [2, 1]}
  founders: {one_of: [~, {between: 1..nodes}], weights: [3, 1]}
  keyspace:
    <<:
      one_of:
        - n: {one_of: [3, {between: 1..5}, {between: 1..9}], weights: [3, 3, 1]}
          r: {between: 1..n}
          w: {between: 1..n}
          dw: {one_of: [~, 0, {between: 1..w}], weights: [3, 2, 1]}
          pr: {one_of: [~, {between: 0..r}], weights: [2, 1]}
          pw: {one_of: [~, {between: 0..w}], weights: [2, 1]}
        # Most of these are drawn again, because a data centre has too few nodes for them.
        - &by_datacentre
          n: {east: {between: 1..3}, west: {between: 1..3}}
          r: {one_of: [local, each, all, 2], weights: [3, 2, 1, 1]}
          w: {one_of: [local, each, all, 2], weights: [3, 3, 1, 1]}
          dw: {one_of: [~, 0, 1], weights: [3, 2, 1]}
    sloppy: {one_of: [~, false]}
    strict: {one_of: [true, false]}
    siblings: {one_of: [~, winner, error]}
    atomicity: {one_of: [~, best_effort, refuse], weights: [3, 4, 1]}
  keyspaces:
    - one_of:
        - ~
        - name: other
          prefix: "other:"
          n: {between: 1..5}
          r: {between: 1..n}
          w: {between: 1..n}
          sloppy: {one_of: [~, false]}
          strict: {one_of: [true, false]}
      weights: [3, 1]
    # Linearizable, for the last group of clients.
    - one_of:
        - ~
        - name: registers
          prefix: "r:"
          strict: true
          <<:
            one_of:
              [{n: 3, r: 2, w: 2}, {n: 3, r: 2, w: 2, dw: 2}, {n: 3, r: 1, w: 3},
               {n: 3, r: 3, w: 2}, {n: 4, r: 2, w: 3}, {n: 5, r: 3, w: 3}]
            weights: [3, 2, 1, 1, 1, 1]
      weights: [1, 3]
    # With consensus, for the group that compares and sets.
    - one_of:
        - ~
        - {name: agreed, prefix: "c:", linearizable: true, n: {one_of: [3, 3, {between: 1..5}]},
           atomicity: {one_of: [~, best_effort]}, survives_flush: {one_of: [~, true]}}
      weights: [1, 2]
    - one_of:
        - ~
        - {name: numbered, database: 1, n: {between: 1..5}, sloppy: {one_of: [true, false]}}
      weights: [7, 1]
  node_settings:
    - {nodes: all, datacentre: west}
    - one_of:
        - ~
        - {nodes: {one_of: [n1, random, "random:2", "random:3"]}, datacentre: east}
      weights: [2, 1]
    - one_of:
        - ~
        - {nodes: {one_of: [random, "random:2"]}, rack: {one_of: [r1, r2]}}
      weights: [3, 1]
    - one_of:
        - ~
        - {nodes: "random:2", host: h1, datacentre: west, rack: r1}
        - {nodes: random, weight: {between: 1..8}}
        - {nodes: random, clock: {offset: {between: -30s..30s}, drift_per_million: {between: -2000..2000}}}
        - {nodes: {one_of: [random, "random:2"]}, clock: {offset: {between: -72h..72h}}}
        - {nodes: random, step_cost: {low: 5us, high: {between: 10us..2ms}}}
        - {nodes: random, disk: {sync_latency: {low: 1ms, high: {between: 2ms..80ms}}}}
      weights: [5, 1, 1, 1, 1, 1, 1]
    - {one_of: [~, {nodes: random, only_coordinates: true}], weights: [9, 1]}
    - {one_of: [~, {nodes: {one_of: [all, random]}, old_program: true}], weights: [4, 1]}
  partitions: {one_of: [1, 8, 16, 64, 256], weights: [1, 2, 3, 3, 1]}
  vnodes: {one_of: [~, {between: 1..64}]}
  placement: {one_of: [~, balanced], weights: [2, 1]}
  request_timeout: {one_of: [{between: 150ms..400ms}, {between: 400ms..2s}]}
  hedge_after: {one_of: [~, 0, {between: 1ms..100ms}]}
  gossip_interval: {between: 50ms..500ms}
  suspect_after: {between: 200ms..2s}
  dead_after: {between: 200ms..3s}
  reconnect_after: {between: 10ms..500ms}
  handoff_interval: {between: 100ms..2s}
  anti_entropy_interval: {between: 200ms..4s}
  scrub_interval: {one_of: [~, {between: 100ms..5s}], weights: [2, 1]}
  auto_commit_after: {one_of: [~, {between: 1ms..2s}], weights: [1, 2]}
  work_cost: {one_of: [~, {entry: 1us, kibibyte: 100ns}], weights: [11, 1]}
  fixed_limits: {one_of: [~, {compaction_piece: 1KiB, manifest: 2KiB, table_index: 64}], weights: [3, 1]}
  flow_control: {one_of: [~, false], weights: [4, 1]}
  forms_first: {one_of: [~, false], weights: [1, 3]}
  restart_after_halt: {one_of: [~, {between: 100ms..3s}]}
  patient_operator: {one_of: [~, true]}
  read_repair: {one_of: [true, false], weights: [3, 1]}
  ask_all: {one_of: [~, true], weights: [3, 1]}
  store:
    sync: {one_of: [always, interval, never], weights: [2, 3, 1]}
    sync_interval: {between: 20ms..1s}
    memtable: {one_of: [~, 8KiB, 16KiB, 64KiB]}
    cache: {one_of: [~, 16KiB, 128KiB]}
    block: {one_of: [~, 512, 1KiB]}
    table: {one_of: [~, 8KiB, 32KiB]}
    log_segment: {one_of: [16KiB, 64KiB, 1MiB]}
    log_allocate: {one_of: [~, false]}
    log_spares: {between: 0..4}
    compaction_rate: {one_of: [~, 64KiB, 1MiB], weights: [4, 1, 1]}
    filter_bits_per_key: {one_of: [~, {between: 0..16}]}
    compression: {one_of: [~, none, lz4, zstd]}
  limits:
    hints: {one_of: [~, 4KiB, 64KiB], weights: [4, 1, 1]}
    inline_value: {one_of: [~, 0, 64, 2KiB], weights: [2, 1, 2, 1]}
    repair_rate: {one_of: [~, auto, 0, 8MiB], weights: [4, 2, 1, 1]}
    row_cache: {one_of: [~, 0, {between: 1..100}]}
    requests: {one_of: [~, {between: 8..100}], weights: [4, 1]}
    pipeline: {one_of: [~, {between: 1..16}], weights: [4, 1]}
  clock: {one_of: [~, {offset: {between: -5s..5s}, drift_per_million: {between: -500..500}}], weights: [4, 1]}

network:
  connection_timeout: {between: 300ms..5s}
  datacentres:
    one_of:
      - ~
      - - {one_of: [~, {from: west, to: east, one_way: true, shared: true, link: {bandwidth: 20MB}}], weights: [3, 1]}
        - {from: east, to: west, link: {latency: {low: {between: 2ms..60ms}}}}
    weights: [3, 1]
  link:
    latency:
      one_of:
        - ~
        - {low: 10us, high: {between: 100us..2ms}}
        - {low: {between: 1ms..40ms}}
        - {kind: pareto, low: {between: 100us..2ms}, high: 500ms}
        - {p50: 300us, p99: {between: 1ms..10ms}}
      weights: [6, 4, 2, 2, 1]
    messages:
      one_of:
        - ~
        - - kinds: {one_of: [write, read, write read_reply, put put_reply write write_reply read read_reply]}
            latency:
              one_of:
                - {kind: exponential, mean: {between: 1ms..50ms}}
                - {kind: pareto, low: 1ms, high: 5s, shape_hundredths: 100}
                - {low: 10us, high: 10ms, plus: {between: 0..20ms}}
      weights: [6, 1]
    bandwidth: {one_of: [~, 256KiB, 4MiB], weights: [6, 1, 1]}
    # Of a large message in thousands of pieces one would always be damaged.
    <<:
      one_of:
        - segment: {one_of: [~, {between: 64..4KiB}], weights: [2, 1]}
        - segment: {one_of: [~, {between: 4KiB..16KiB}], weights: [2, 1]}
          loss: {one_of: [~, 1/20000, 1/2000]}
          flip: {one_of: [~, 1/10000, 1/1000]}
    stall_chance: {one_of: [~, 1/1000], weights: [4, 1]}
    stall: {low: 1ms, high: {between: 10ms..2s}}

disk:
  sector: {one_of: [~, 64, 4KiB], weights: [2, 1, 1]}
  read_latency: {one_of: [~, {low: 50us, high: {between: 1ms..100ms}}], weights: [3, 1]}
  write_latency: {one_of: [~, {low: 10us, high: {between: 1ms..20ms}}], weights: [3, 1]}
  sync_latency: {one_of: [~, {low: 500us, high: {between: 1ms..50ms}}], weights: [3, 1]}
  bandwidth: {one_of: [~, {between: 32MiB..256MiB}], weights: [7, 1]}
  queue_depth: {one_of: [~, {between: 1..32}], weights: [7, 1]}
  iops: {one_of: [~, {between: 1000..16000}], weights: [7, 1]}
  after_sync_error: {one_of: [forgets, shows]}

clients:
  - repeat: 1..3
    of:
      count: {between: 1..4}
      nodes: {one_of: [~, n1, random, "pick:1"], weights: [4, 1, 1, 1]}
      node: {one_of: [sticky, any]}
      failover: {one_of: [true, false], weights: [3, 1]}
      discovery:
        one_of: [~, sentinel_events, sentinel_random, sentinel_first, cluster]
        weights: [12, 1, 1, 1, 1]
      half_close: {one_of: [~, true], weights: [6, 1]}
      retries: {one_of: [~, {between: 1..5}]}
      rate: {one_of: [{between: 5..40}, {between: 40..200}], weights: [3, 1]}
      gaps: {one_of: [~, even], weights: [6, 1]}
      ramp_to: {one_of: [~, {between: 5..200}], weights: [9, 1]}
      stored: {one_of: [~, true], weights: [7, 1]}
      datacentre: {one_of: [~, west], weights: [8, 1]}
      in_flight: {one_of: [~, {between: 1..3}], weights: [6, 1]}
      read_after: {one_of: [~, {high: {between: 1ms..50ms}}], weights: [6, 1]}
      start: {between: 0..2s}
      timeout: {one_of: [~, {between: 50ms..5s}]}
      key_prefix: {one_of: [k, "other:", "k{a}"], weights: [4, 1, 1]}
      database: &database {one_of: [~, 1, 15], weights: [9, 2, 1]}
      keys: {one_of: [1, {between: 2..10}, {between: 10..300}]}
      distribution: {one_of: [uniform, zipf, sequential]}
      value_size: {one_of: [~, 16..64, 16..4KiB, 1KiB..64KiB], weights: [4, 4, 4, 1]}
      values: {one_of: [~, random], weights: [5, 1]}
      mix:
        get: {between: 0..3}
        read: {between: 0..3}
        put: {between: 0..4}
        delete: {between: 0..2}
        set: {between: 0..4}
        remove: {between: 0..2}
        merge: {between: 0..2}
      context: {one_of: [fresh, last, none], weights: [3, 2, 1]}
      request:
        one_of:
          - ~
          - {r: {between: 1..3}, w: {between: 1..3}}
          - {dw: {between: 0..2}, pr: {between: 0..1}, pw: {between: 0..1}}
        weights: [6, 1, 1]
  - one_of:
      - ~
      - count: {between: 2..5}
        node: {one_of: [sticky, any]}
        rate: {between: 5..60}
        timeout: {one_of: [~, {between: 50ms..5s}]}
        key_prefix: "r:"
        keys: {one_of: [1, {between: 2..10}, {between: 10..100}]}
        distribution: zipf
        mix: {get: {between: 2..4}, set: {between: 1..3}, remove: {between: 0..1}}
    weights: [1, 2]
  # Counters, sessions and locks, on keys of their own or on those of the first groups.
  - one_of:
      - ~
      - repeat: 1..2
        of:
          count: {between: 1..4}
          nodes: {one_of: [~, random, "pick:1"], weights: [4, 1, 1]}
          node: {one_of: [sticky, any]}
          half_close: {one_of: [~, true], weights: [8, 1]}
          retries: {one_of: [~, {between: 1..3}], weights: [2, 1]}
          rate: {one_of: [{between: 5..40}, {between: 40..120}], weights: [3, 1]}
          start: {between: 0..2s}
          timeout: {one_of: [~, {between: 50ms..5s}], weights: [2, 1]}
          key_prefix: {one_of: [u, k, "other:"], weights: [4, 1, 1]}
          database: *database
          keys: {one_of: [1, {between: 2..10}, {between: 10..100}], weights: [1, 3, 2]}
          value_size: {one_of: [16..64, 16..4KiB], weights: [4, 1]}
          ttl: {one_of: [~, 1ms..100ms, 50ms..2s, 1s..8s, 1h..9000h], weights: [2, 1, 3, 2, 1]}
          ttl_form: {one_of: [~, any, {one_of: [ex, pxat, psetex]}], weights: [3, 2, 1]}
          expire_if: {one_of: [~, any]}
          pipelined: {one_of: [~, true], weights: [4, 1]}
          mix:
            one_of:
              - {incr: 6, decr: {between: 0..2}, get: 2}
              - {incr: 6, multi: {between: 0..6}, reset: {between: 0..1}, remove: {between: 0..1},
                 batch: {between: 0..1}, persist: {between: 0..1}, get: 3, pttl: 1}
              - {set: 2, setnx: {between: 0..2}, expire: 4, persist: {between: 0..1},
                 keepttl: {between: 0..2}, getex: {between: 0..3}, getpersist: {between: 0..1},
                 remove: {between: 0..1}, get: 4, pttl: 1}
              - {setnx: 6, getdel: {between: 0..2}, get: 1}
              - {setnx: 3, cas: {between: 0..4}, delifeq: 2, remove: {between: 0..3}, get: 1}
              - {set: 1, setxx: 4, remove: 2, getset: {between: 0..1}, get: 1}
              - {get: 3, read: 1, pttl: 1, put: 1, delete: 1, set: 1, reset: 2, remove: 1, incr: 4,
                 decr: 1, expire: 2, persist: 1, setnx: 1, setxx: 1, getset: 1, getdel: 1, multi: 2,
                 batch: 1, keepttl: 1, getex: 1, getpersist: 1, cas: 1, delifeq: 1}
    weights: [3, 2]
  - one_of:
      - ~
      - count: {between: 2..5}
        node: {one_of: [sticky, any]}
        rate: {between: 5..60}
        timeout: {one_of: [~, {between: 50ms..5s}]}
        key_prefix: "c:"
        pipelined: {one_of: [~, true], weights: [3, 1]}
        database: *database
        keys: {one_of: [1, {between: 2..10}, {between: 10..100}]}
        ttl: {one_of: [~, 1ms..100ms, 50ms..2s], weights: [2, 1, 1]}
        mix: {get: 4, cas: 3, watch: 2, delifeq: 1, setnx: 1, remove: {between: 0..2},
              reset: {between: 0..1}, incr: {between: 0..4}, expire: {between: 0..1}}
    weights: [2, 1]
  # Walks over the keys of all groups. A flush leaves little to judge, so it is rare.
  - one_of:
      - ~
      - count: {between: 1..2}
        node: any
        rate: {between: 1..8}
        start: {between: 0..2s}
        timeout: {one_of: [~, {between: 50ms..5s}]}
        keys: 1
        database: *database
        mix: {one_of: [{scan: 2, keys: 1}, {scan: 2, keys: 1, flush: 1}], weights: [3, 1]}
    weights: [3, 1]
  # DBSIZE, which follows each KEYS, often enough to meet deadlines, repairs and moves.
  - one_of:
      - ~
      - name: counting
        node: any
        rate: {between: 5..30}
        keys: 1
        database: *database
        mix: {keys: 1}
    weights: [4, 1]
  # Writes to new keys through every node, most of them just after something has changed.
  - one_of:
      - ~
      - name: flow
        count: {between: 3..6}
        failover: {one_of: [false, true], weights: [2, 1]}
        distribution: fresh
        key_prefix: {one_of: [f, "other:f", "r:f"], weights: [4, 1, 2]}
        database: *database
        keys: {between: 50..200}
        value_size: 16
        think_time: {low: {between: 300ms..1s}}
        after_changes: {between: 2ms..50ms}
        mix:
          one_of: [{set: 4, get: 1}, {set: 4, remove: 1, get: 1}, {put: 4, delete: 1, read: 1}, {setnx: 1}]
          weights: [3, 2, 2, 1]
    weights: [1, 7]
  # Tables that are there before the faults begin.
  - one_of:
      - ~
      - {preload: true, count: 4, key_prefix: {one_of: [k, p]}, keys: {between: 100..400},
         value_size: 16..2KiB, values: random}
      # In a single partition these make large Merkle leaves; drawn_large_leaves always has such.
      - {preload: true, count: 16, keys: {between: 1200..1600}, value_size: 100..200}
    weights: [29, 2, 1]
  # Clients that act on what they are told.
  - one_of:
      - ~
      - name: program
        count: {between: 2..4}
        node: {one_of: [sticky, any]}
        retries: {one_of: [~, 2]}
        key_prefix: {one_of: [a, "other:a", "r:a"]}
        keys: {between: 1..5}
        think_time: {low: {between: 30ms..300ms}}
        <<:
          one_of:
            - {application: cart, mix: {one_of: [~, {get: 1, set: 1}]}}
            - {application: rate_limit, limit: 5, window: 1s, ttl: {one_of: [~, 2s]}}
            - {application: lock, ttl: {between: 50ms..2s}, release: {one_of: [~, delifeq]}}
            - {application: session, ttl: {between: 50ms..5s}}
          weights: [1, 1, 3, 1]
    weights: [5, 1]
  - one_of:
      - ~
      - {name: batches, count: 2, node: any, rate: {between: 5..30}, retries: {between: 0..2},
         key_prefix: {one_of: [k, "other:", "r:"]}, keys: {between: 8..60}, mix: {get: 1, set: 1},
         keys_per_get: {between: 2..8}, keys_per_set: {between: 1..8}}
      - {name: tallies, count: 2, node: any, rate: {between: 5..60}, key_prefix: "tally:",
         keys: {between: 1..60}, stored: true, values: counters, mix: {get: 2, incr: 3, decr: 1}}
    weights: [8, 2, 1]

faults:
  - repeat: 0..5
    of:
      at: {between: 500ms..3900ms}
      <<:
        one_of:
          - for: {one_of: [{between: 100ms..1s}, {between: 1s..5s}]}
            <<:
              one_of:
                - {kind: partition, groups: {one_of: [[random, rest], [n1, rest], [n1 clients, rest]]}, one_way: {one_of: [~, true]}}
                - {kind: partition, shape: {one_of: [bridge, ring_of_majorities]}}
                - {kind: crash, how: {one_of: [kill, power]}, nodes: {one_of: [random, "random:2", all]}}
                - {kind: stop, nodes: {one_of: [random, "random:2", all]}, every: {one_of: [~, 6s]}}
                - kind: settings
                  how: {one_of: [~, kill, power]}
                  <<:
                    one_of:
                      - {nodes: {one_of: [random, all]}, cluster: {store: {sync: always, memtable: 8KiB, compression: none}}}
                      - {nodes: {one_of: [random, all]}, cluster: {anti_entropy_interval: 500ms, request_timeout: 300ms, read_repair: false}}
                - {kind: {one_of: [pause, suspend]}, nodes: {one_of: [random, "random:2", all]}}
                - {kind: slow, nodes: random, step_cost: {low: 1ms, high: {between: 2ms..50ms}}}
                - {kind: disk, nodes: {one_of: [random, "random:2", all]}, disk: {capacity: {one_of: [4KiB, 64KiB, 256KiB]}, reports_free_space: {one_of: [~, true]}}}
                - {kind: disk, nodes: random, disk: {write_latency: {low: 1ms, high: 200ms}, sync_latency: {low: 1ms, high: 900ms}}}
                - kind: disk
                  nodes: random
                  disk: {one_of: [{read_error: 1/100}, {write_error: 1/100}, {sync_error: 1/20}, {refusal: 1/20}, {refusal: 1/1}, {bit_rot: 1/1000}, {lost_write: 1/500}, {misdirected_write: 1/500}]}
                - {kind: clock_drift, nodes: random, drift_per_million: {between: -200000..200000}}
                - {kind: clock_freeze, nodes: {one_of: [random, all]}}
                - {kind: datacentre_outage, datacentre: {one_of: [west, east]}, how: {one_of: [network, kill, power]}}
                - {kind: flap, from: random, to: all, period: {between: 50ms..1s}, one_way: {one_of: [~, true]}}
                - {kind: link, from: random, to: all, link: {latency: {low: 1ms, high: {between: 10ms..1s}}, loss: 1/1000}}
                - kind: random
                  every: {between: 100ms..1s}
                  lasting: {between: 50ms..1s}
                  kinds: {some_of: [partition, cut, crash, stop, pause, slow, clock_step, clock_freeze, flap, link, disk_wipe, bit_rot, join, leave, reweigh, lose, upgrade, downgrade]}
          - {kind: cut, from: random, to: all}
          - {kind: heal}
          - {kind: place, from: random, to: {one_of: [n1, n2]}}
          - {kind: await_health, for: {between: 100ms..2s}}
          - {kind: procedures, how: {one_of: [kill, power]}}
          - {kind: replace, from: random, to: {one_of: [n3, n4, n5]}}
          - {kind: rolling_restart, nodes: all, how: {one_of: [~, kill, power]}, for: {between: 10ms..200ms}, period: {between: 20ms..400ms}}
          - {kind: {one_of: [change_secret, relink]}, nodes: {one_of: [random, all]}}
          - {kind: {one_of: [join, leave, reweigh, lose]}, nodes: {one_of: [random, "random:2"]}}
          - {kind: clock_step, nodes: {one_of: [random, all]}, by: {one_of: [{between: -2s..2s}, {between: -2m..2m}, {between: -72h..72h}]}}
          - {kind: bit_rot, nodes: random, bits: {between: 1..20}, files: {one_of: [~, log, table, manifest]}}
          - {kind: bad_sector, nodes: random, files: {one_of: [~, log, table, manifest]}}
          - {kind: wrong_tree, nodes: random, for: {between: 10ms..3s}}
          - {kind: disk_absent, nodes: {one_of: [random, "random:2"]}, for: {between: 100ms..3s}, period: {between: 10ms..1s}}
          - {kind: {one_of: [log_missing, log_shortened, log_garbled]}, nodes: random}
          - {kind: disk, nodes: all, for: {between: 10ms..2s}, disk: {read_error: 100%}}
          - {kind: disk_snapshot, nodes: random, for: {between: 10ms..1s}}
          - {kind: live_snapshot, nodes: {one_of: [random, all]}}
          - {kind: disk_mixup, nodes: random, for: {between: 100ms..3s}}
          - {kind: disk_rollback, nodes: random, for: {between: 10ms..1s}}
          - {kind: disk_wipe, nodes: random, for: {between: 10ms..2s}}
          - for: {between: 10ms..2s}
            <<:
              one_of:
                - {kind: {one_of: [move, readdress]}, nodes: {one_of: [random, "random:2", all]}}
                - {kind: {one_of: [copy, other_cluster, wrong_secret]}, nodes: random}
          - {kind: disk_swap, nodes: "random:2", for: {between: 1500ms..4s}}
          - kind: keyspaces
            cluster:
              keyspace:
                n: {between: 1..5}
                r: {between: 1..n}
                w: {between: 1..n}
                dw: {one_of: [~, w, 0], weights: [2, 1, 1]}
                sloppy: {one_of: [~, true, false]}
                strict: {one_of: [~, true, false]}
          - kind: keyspaces
            cluster:
              one_of:
                - keyspace: *by_datacentre
                - keyspaces: [{name: agreed, prefix: "c:", n: {between: 1..5}, linearizable: {one_of: [true, true, false]}}]
                - keyspace: {n: {between: 1..5}, linearizable: true}
                - keyspaces: [{name: numbered, database: 1, n: {between: 1..5}, linearizable: {one_of: [~, true]}}]
              weights: [3, 2, 1, 1]
          - kind: keyspaces
            cluster:
              keyspaces:
                - name: other
                  prefix: "other:"
                  n: {between: 1..5}
                  r: {between: 1..n}
                  w: {between: 1..n}
                  sloppy: {one_of: [~, true, false]}
        weights: [12, 1, 1, 1, 1, 1, 1, 1, 2, 2, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 3, 1, 1, 1, 1]
  # Late in the run, when deletes have moved the GC watermark: clocks go back, and one or two nodes
  # return empty, perhaps with nobody but each other to meet.
  - one_of:
      - ~
      - some_of:
          - {at: 3500ms, kind: clock_step, nodes: {one_of: ["pick:1", "pick:1 pick:2", all]}, by: {one_of: [-2m, -25h]}}
          - {at: 3500ms, for: 100ms, kind: disk_wipe, nodes: {one_of: ["pick:1", "pick:1 pick:2"]}}
          - {at: 3400ms, for: {between: 500ms..3s}, kind: partition, groups: ["pick:1 pick:2 clients", rest]}
    weights: [3, 1]
  # Checkpoints of different ages, and a restore of one node or of all.
  - {one_of: [~, {at: {between: 300ms..1500ms}, kind: checkpoint, nodes: all}], weights: [1, 2]}
  - {one_of: [~, {at: {between: 1500ms..3s}, kind: checkpoint, nodes: {one_of: [random, "random:2"]}}]}
  - one_of:
      - ~
      - {at: {between: 3s..3900ms}, for: {between: 10ms..1s}, kind: restore, nodes: {one_of: [random, all]}}
    weights: [5, 1]
  # Backups of the whole cluster, whatever else goes on.
  - {one_of: [~, {at: {between: 500ms..2500ms}, kind: backup, nodes: random}], weights: [2, 1]}
  - {one_of: [~, {at: {between: 2500ms..3900ms}, kind: backup, nodes: random}]}
  # A rolling upgrade, which matters where the cluster began with the old program.
  - one_of:
      - ~
      - some_of:
          - {at: {between: 300ms..1500ms}, for: {between: 10ms..300ms}, kind: upgrade, nodes: {one_of: [all, all, random]}}
          - {at: {between: 1s..3500ms}, kind: raise_version}
          - {at: {between: 2s..3900ms}, kind: raise_version}
          - {at: {between: 1s..3900ms}, for: {between: 10ms..1s}, kind: downgrade, nodes: random}
  # Every key through the replicas that know least of it, while faults go on; then as much loss as
  # the guarantees permit, and every key again.
  - repeat: 0..2
    of:
      at: {between: 1s..3900ms}
      kind: audit
      operation: {one_of: [~, set, remove, setnx, incr, keys, scan], weights: [6, 2, 1, 1, 1, 1, 1]}
  - {one_of: [~, {at: {between: 3s..3300ms}, kind: audit}], weights: [1, 7]}
  - {one_of: [~, {at: 3500ms, for: {between: 10ms..200ms}, kind: tolerable_loss}]}
  - {one_of: [~, {at: {between: 3750ms..3900ms}, kind: audit}], weights: [1, 7]}
  # So many early restarts that counters are folded during the other faults.
  - one_of:
      - ~
      - {repeat: 9..14, of: {at: 100ms..3s, for: {between: 10ms..50ms}, kind: crash, nodes: all}}
    weights: [7, 1]
  # One node stays away until the end, so that the others may collect without it.
  - {one_of: [~, {at: {between: 2s..3900ms}, kind: crash, nodes: random}], weights: [7, 1]}
  # One node pauses again and again.
  - one_of:
      - ~
      - {repeat: 3..12, of: {at: 500ms..3900ms, for: {between: 20ms..200ms}, kind: pause, nodes: "pick:2"}}
    weights: [5, 1]
  # Machines at their limits.
  - one_of:
      - ~
      - at: {between: 500ms..3900ms}
        for: {between: 100ms..3s}
        nodes: {one_of: [random, "random:2", all]}
        <<: {one_of: [{kind: short_memory}, {kind: disk, disk: {bandwidth: {between: 64KiB..1MiB}}}]}
    weights: [5, 1]
  # Clients that stop reading.
  - one_of:
      - ~
      - {at: {between: 500ms..3900ms}, for: {between: 100ms..4s}, kind: stalled_readers, nodes: random}
    weights: [15, 1]
  # Faults in the step in which a protocol is most exposed.
  - one_of:
      - ~
      - repeat: 1..3
        of:
          at: {between: 0..3s}
          for: {between: 10ms..2s}
          when:
            mark:
              one_of: [map_learnt, paxos_promise_made, paxos_map_chosen, joint_phase_begun, streamed_not_synced,
                partition_in_sync, partition_dropped, hint_stored, hint_removed, write_minted, write_acknowledged,
                write_repeated, write_forwarded, gc_promise_made, gc_knowledge_raised, tombstone_collected,
                session_repaired, write_floor_known, restarted, flush_installing, compaction_installing,
                update_applied, update_forwarded, expired_removed, shares_folded, expired_value_shed,
                hinted_value_shed, merge_job_begun, values_relocated, ballot_promised, ballot_accepted,
                proposal_prepared, proposal_stored, proposal_chosen, values_gathered, table_trimmed]
            occurrence: {one_of: [~, {between: 1..5}]}
            delay: {one_of: [~, {between: 10us..20ms}]}
          <<:
            one_of:
              - {kind: crash, how: {one_of: [kill, power]}, nodes: {one_of: [marked, marked, all]}}
              - {kind: pause, nodes: marked}
              - {kind: partition, groups: [marked, rest], one_way: {one_of: [~, true]}}
              - {kind: disk_wipe, nodes: marked}
            weights: [3, 1, 2, 1]
    weights: [3, 1]
  # One node has a narrow link, for long enough to be passed over.
  - one_of:
      - ~
      - {at: {between: 500ms..2s}, for: {between: 2s..5s}, kind: link, from: random, to: all,
         link: {bandwidth: {between: 4KiB..64KiB}}}
    weights: [11, 1]
  # Nodes plan their own joining, perhaps while an operator plans something else.
  - one_of:
      - ~
      - some_of:
          - {at: {between: 300ms..2s}, kind: arrive, nodes: all}
          - {at: {between: 1s..3900ms}, kind: arrive, nodes: "random:2"}
          - {at: {between: 500ms..3s}, for: {between: 100ms..3s}, kind: plan_leave, nodes: random}
    weights: [3, 1]
  # The operator's commands are killed.
  - one_of: [~, {repeat: 3, of: {at: {between: 100ms..4s}, kind: kill_tool}}]
    weights: [3, 1]
  # Clients are paused, perhaps in the middle of a request.
  - one_of: [~, {at: {between: 500ms..3s}, for: {between: 10ms..3s}, kind: pause, nodes: clients}]
    weights: [11, 1]
  # A data centre is destroyed, and the others give it up.
  - one_of:
      - ~
      - {at: {between: 500ms..3900ms}, kind: force_out, nodes: {one_of: ["datacentre:east", "datacentre:west"]}}
    weights: [11, 1]

expect:
  # A seed may draw a cluster that no client can reach, or clients that give up before any answer
  # can come.
  activity: measured
  within_fault_model: {one_of: [true, false], weights: [19, 1]}
  # Enough to send a key with 64 large siblings to all replicas.
  longest_step: {one_of: [~, 5ms]}
