# Made by dunlin-sim shrink from scenarios/disks/single_copy.yaml, seed 1. It failed by
# acknowledgements: n1 took delete #1 of p:4 for safe on its disk, but it starts without it
# proof: engine/store/work/table_output.c
# - effects_sync(effects, draw(output, &output->sync_wait), output->file);
# + effects_sync_directory(effects, draw(output, &output->sync_wait));
name: flush_table_not_synced
edition: 2
duration: 252ms
converge_within: 60s
cluster:
  nodes: 2
  store: {sync: always, memtable: 64}
  keyspace: {dw: 0}
  partitions: 64
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: plain, count: 1, key_prefix: "p:"}
operations:
  - {at: 100ms, client: plain1, remove: "p:4"}
faults:
  - {at: 250ms, kind: crash, nodes: "n1 n2", how: power}
network: {link: {latency: {low: 300us}}, host_bandwidth: 0}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
