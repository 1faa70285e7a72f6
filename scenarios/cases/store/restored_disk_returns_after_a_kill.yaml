# n2 is restored, and killed before its store has written to the manifest. At its next start, it
# must not take its sound disk for an old copy.
# proof: engine/store/live/live.c
# - store->live->owes_acceptance |= store->live->facts.rolled_back;
# +
name: restored_disk_returns_after_a_kill
duration: 151ms
converge_within: 192600ms
seed_offset: 151703
cluster: {nodes: 3}
faults:
  - {at: 20ms, kind: checkpoint, nodes: n2}
  - {at: 110ms, kind: restore, nodes: n2, for: 10ms}
  - {at: 141ms, kind: crash, nodes: n2}
expect: {activity: off, marks: [log_tail_rewritten, flush_installed, flush_installing]}
disk:
  read_latency: {low: 1440us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 2}
