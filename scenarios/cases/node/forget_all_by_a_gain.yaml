# Made by dunlin-sim shrink from scenarios/expiry/gainer_refuses_ghosts.yaml, seed 1. It failed by
# write_order: #1 is there under o:1, although delete #2 came after it: begun at 0.100600 s, when
# #1 had ended, and acknowledged at 0.101925 s
#
# The bug: An owner that gains keys of a partition forgets what it knew of the others: deleted
# values return.
# proof: engine/node/holdings.c
# - enum trust_reason debt = trust_debt_of_move(trust, i, map->next_keyspace_count > 0);
# + enum trust_reason debt = trust_debt_of_move(trust, i, map->next_keyspace_count > 0); if (debt ==
# + TRUST_NEW_KEYS && map->partitions[i].since > former) gc_on_loss(node, i);
# scenario: expiry/gainer_refuses_ghosts
name: forget_all_by_a_gain
duration: 1291500us
cluster:
  nodes: 3
  keyspace: {n: 1, dw: 0}
  keyspaces:
    - {name: o, prefix: "o:", n: 2, dw: 0}
  partitions: 8
  request_timeout: 150ms
  gossip_interval: 80ms
  anti_entropy_interval: 200ms
clients:
  - {name: maker, count: 1, key_prefix: "o:"}
  - {name: deleter, count: 1, key_prefix: "o:"}
operations:
  - {at: 10ms, client: maker1, set: "o:1"}
  - {at: 100ms, client: deleter1, remove: "o:1"}
faults:
  - {at: 100ms, kind: disk_snapshot, nodes: n1, for: 100ms}
  - {at: 1290ms, kind: disk_rollback, nodes: n1}
  - {at: 1280ms, kind: keyspaces, cluster: {keyspace: {n: 2}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 2}
