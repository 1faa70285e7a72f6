# A node that was stopped and then destroyed has nothing any more. The harness still took what it
# had seen there for held.
#
# Made by dunlin-sim shrink from a run of scenarios/anything.yaml.
# proof: harness/faults/injector_actions.c
# - replica_samples_forget(injector->samples, node, world_now(injector->world)); world_wipe_disk
# + world_wipe_disk
# proof: harness/faults/injector_actions.c
# - !is_up && kind == CRASH_KILL
# + !is_up
# proof: harness/judge/oracles/oracle_replicas.c
# - && !history_is_excused(history, id)
# + && true
name: lost_while_stopped
duration: 1362ms
converge_within: 180s
cluster: {nodes: 3, keyspace: {n: 1, sloppy: false, dw: 0}, vnodes: 3}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: client, count: 1, key_prefix: "k{a}", keys: 1}
operations:
  - {at: 20ms, client: client1, put: "k{a}0"}
  - {at: 1360ms, client: client1, get: "k{a}0"}
faults:
  - {at: 220ms, kind: lose, nodes: n2}
  - {at: 210ms, kind: stop, nodes: n2}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 2}
