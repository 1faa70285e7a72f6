# A node syncs the directory in place of the file, so what it takes for durable is not.
# proof: engine/base/effect.c
# - append_disk(effects, EFFECT_SYNC, ticket, file)
# + append_disk(effects, EFFECT_SYNC_DIRECTORY, ticket, file)
# scenario: crash_restart
name: sync_does_nothing
duration: 140920us
converge_within: 60s
cluster: {nodes: 3}
disk:
  sync_latency: {low: 10ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
clients:
  - {name: client, count: 1}
operations:
  - {at: 100ms, client: client1, delete: k13}
faults:
  - {at: 140ms, kind: crash, nodes: "n1 n2 n3", how: power}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
