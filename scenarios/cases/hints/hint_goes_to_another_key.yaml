# A hint is delivered to a wrong key, so it is removed and never arrives.
# proof: engine/node/repair/hints/handoff_replica.c
# - bool is_sent = peer_send(node, member, &message);
# + struct buffer other = {0}; buffer_append(&other, message.key);
# + other.data[other.size - 1] ^= 0x40; message.key = buffer_bytes(&other);
# + bool is_sent = peer_send(node, member, &message); buffer_deinit(&other);
# scenario: hint_survives_crash
name: hint_goes_to_another_key
duration: 110ms
converge_within: 10s
cluster: {nodes: 3}
clients:
  - {name: later, count: 1}
operations:
  - {at: 100ms, client: later1, put: k34}
faults:
  - {at: 100ms, kind: crash, nodes: n2}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
  sync_latency: {low: 1ms}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
expect: {marks: [hint_removed, hint_sent, restarted]}
