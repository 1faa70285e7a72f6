# A log gets a second bad sector while its node tries to read the first, which must stay bad.
# proof: sim/disk/disk_accidents.c
# - if (entry->current->bad_bytes == 0)
# + entry->current->bad_bytes = 0;
name: second_bad_sector_heals_nothing
seed_offset: 868798
duration: 2401ms
converge_within: 279s
cluster:
  forms_first: false
  nodes: 3
  keyspace:
    n: 3
    r: 2
    w: 2
    dw: 2
    pr: 0
    pw: 0
    sloppy: false
    strict: true
    atomicity: best_effort
  partitions: 2
  vnodes: 4
  request_timeout: 250ms
  gossip_interval: 225ms
  suspect_after: 850ms
  dead_after: 1s
  reconnect_after: 205ms
  hedge_after: 315ms
  handoff_interval: 1650ms
  anti_entropy_interval: 600ms
  read_repair: false
  restart_after_halt: 470ms
  store:
    sync: never
    sync_interval: 115ms
    log_segment: 16KiB
    table: 32KiB
    filter_bits_per_key: 20
  limits: {inline_value: 64, requests: 32}
network: {connection_timeout: 3850ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
faults:
  - {at: 100ms, kind: lose, nodes: n1}
  - {at: 2300ms, kind: bad_sector, nodes: "n1 n2 n3"}
  - {at: 2290ms, kind: crash, nodes: "n1 n2 n3", for: 10ms, how: power}
  - {at: 2400ms, kind: bad_sector, nodes: "n2 n1 n3"}
expect: {activity: off}
