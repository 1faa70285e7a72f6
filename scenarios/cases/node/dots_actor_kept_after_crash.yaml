# A node keeps its actor after a crash that may have lost writes, and does not ask whether others
# have dots of its own that are lost.
#
# Made by dunlin-sim shrink from scenarios/disks/unclean_crash_dots.yaml, seed 1. It failed by
# replica_monotone: n2 held #1 of k2, and holds neither it nor what superseded it any more, but #2
# proof: engine/node/node_start_life.c
# - draw_actor(node); healing_note_new_actor
# + node->identity.actor = node->member_ids[node->self]; healing_note_new_actor
name: dots_actor_kept_after_crash
duration: 1910ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2, dw: 0}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  store: {sync: interval, sync_interval: 2s, memtable: 64KiB}
clients:
  - {name: writer, count: 2, keys: 3}
operations:
  - {at: 1590ms, client: writer2, node: n3, put: k2}
  - {at: 1900ms, client: writer1, node: n3, put: k2}
faults:
  - {at: 1600ms, kind: crash, nodes: n3, for: 300ms, how: power}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 2
