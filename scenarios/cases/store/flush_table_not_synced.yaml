# Made by dunlin-sim shrink from scenarios/disks/single_copy.yaml, seed 1. It failed by
# acknowledgements: n1 took delete #1 of p:4 for safe on its disk, but it starts without it
# proof: engine/store/work/table_output.c
# - effects_sync(effects, draw(output, &output->sync_wait), output->file);
# + effects_sync_directory(effects, draw(output, &output->sync_wait));
name: flush_table_not_synced
duration: 252ms
converge_within: 60s
cluster: {nodes: 2, store: {sync: always, memtable: 64}, keyspace: {dw: 0}}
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
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
