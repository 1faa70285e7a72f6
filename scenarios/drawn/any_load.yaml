# What anything.yaml cannot draw: a load that stays the same for long enough to judge the backlogs.
# The store is tiny, so that it flushes and compacts all the time, and the machines can keep up.
name: any_load
proves: under any steady load that the machines can take, steps stay short and backlogs level off
duration: 16s
cluster:
  nodes: {one_of: [1, 3, 4], weights: [1, 2, 1]}
  keyspace: {sloppy: {one_of: [true, false]}, atomicity: best_effort}
  partitions: {one_of: [1, 8, 64]}
  work_cost: {entry: 1us, kibibyte: 1us}
  flow_control: {one_of: [true, false], weights: [3, 1]}
  request_timeout: {between: 200ms..400ms}
  gossip_interval: {between: 50ms..100ms}
  anti_entropy_interval: {between: 100ms..300ms}
  store:
    sync: {one_of: [always, interval]}
    memtable: {one_of: [16KiB, 64KiB]}
    table: {one_of: [8KiB, 32KiB]}
    cache: {one_of: [16KiB, 1MiB]}
    log_segment: 64KiB
disk:
  bandwidth: {between: 8MiB..64MiB}
  read_latency: {one_of: [~, {low: 100us, high: 2ms}]}
clients:
  - one_of:
      - ~
      - {name: before, preload: true, count: 8, keys: 300, value_size: 16..1KiB, values: random}
  - name: steady
    count: {between: 2..16}
    start: 1s
    rate: {between: 40..120}
    keys: {one_of: [20, 300]}
    distribution: {one_of: [uniform, zipf, sequential]}
    value_size: {one_of: [16..64, 16..1KiB]}
    values: {one_of: [repeating, random]}
    ttl: {one_of: [~, 20ms..500ms]}
    mix: {set: 4, remove: {between: 0..4}, get: {between: 0..2}}
faults:
  - one_of:
      - ~
      - at: 1500ms
        for: {between: 100ms..1s}
        nodes: random
        <<:
          one_of:
            - {kind: {one_of: [crash, pause, short_memory]}}
            - {kind: disk, disk: {bandwidth: 64KiB}}
expect:
  longest_step: 2ms
  backlogs: checked
