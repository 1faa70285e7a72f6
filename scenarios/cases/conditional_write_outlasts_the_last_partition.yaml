# The partition ends with the scenario's duration, and only then is SET XX granted. The oracles
# must know that it has ended.
name: conditional_write_outlasts_the_last_partition
duration: 30ms
converge_within: 6m
seed_offset: 394788
cluster:
  nodes: 3
  keyspace: {n: 3, r: 3, w: 2, dw: 1, pr: 0, pw: 0, sloppy: false, strict: false}
  keyspaces:
    - name: second
      prefix: "zx:1"
      n: 2
      r: 1
      w: 2
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: false
  partitions: 8
  vnodes: 16
  request_timeout: 190ms
  gossip_interval: 360ms
  suspect_after: 230ms
  dead_after: 730ms
  handoff_interval: 1s
  anti_entropy_interval: 3s
  read_repair: false
  restart_after_halt: 330ms
  store: {sync: interval, sync_interval: 220ms, log_segment: 16KiB, block: 1KiB}
network: {connection_timeout: 2300ms, link: {latency: {low: 300us}}}
disk:
  after_sync_error: forgets
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, key_prefix: "zx:"}
  - {name: b, count: 1, key_prefix: "zx:"}
operations:
  - {at: 26ms, client: a1, set: "zx:17"}
  - {at: 29ms, client: b1, setxx: "zx:17"}
faults:
  - {at: 25ms, kind: partition, for: 5ms, groups: ["n1 n3", n2], when: {mark: write_acknowledged}}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
