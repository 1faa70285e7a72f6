# A refusing disk holds a stop up until the stop's own `for` is over. The oracle then took the
# disk's fault for the stop, and saw nothing that could excuse the delay.
# proof: harness/judge/oracles/oracle_availability.c
# - history->truth.uptime->nodes[node].impaired_until + limit
# + limit
name: stop_outlasts_its_fault
seed_offset: 249220
duration: 23491845us
converge_within: 402s
cluster:
  checks_strict: false
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 4
  vnodes: 1
  placement: ring
  request_timeout: 220ms
  gossip_interval: 190ms
  suspect_after: 290ms
  dead_after: 280ms
  reconnect_after: 470ms
  handoff_interval: 120ms
  anti_entropy_interval: 3700ms
  read_repair: false
  restart_after_halt: 720ms
  store: {sync: always, sync_interval: 26ms, log_segment: 16KiB, memtable: 8KiB, table: 32KiB}
network: {connection_timeout: 4600ms, link: {latency: {low: 280us}}}
disk: {sync_latency: {low: 500us, high: 4200us}, unsynced: lost}
clients:
  - {name: b, count: 1, timeout: 4200ms, keys: 20, context: none}
operations:
  - {at: 369ms, client: b1, node: n5, put: k11, size: 2048}
faults:
  - {at: 474945us, kind: lose, nodes: n4}
  - {at: 482445us, kind: disk, nodes: n3, for: 23s, disk: {refusal: 1/4}}
  - {at: 484345us, kind: crash, nodes: n5, for: 3300us, how: kill}
  - {at: 806ms, kind: stop, nodes: n3, for: 440ms}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
