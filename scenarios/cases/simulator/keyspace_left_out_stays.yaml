# A change of keyspaces that does not name one leaves it as it is, also for the oracles.
# proof: harness/clients/administrator.c
# - put_keyspace(changed, &order->cluster->keyspaces[order->keyspace]);
# + *changed = *order->cluster;
name: keyspace_left_out_stays
duration: 2s
cluster: {nodes: 3, partitions: 8, keyspace: {dw: 0}}
clients: [{name: c, count: 1, key_prefix: "few:"}]
operations:
  - {at: 1500ms, client: c1, set: "few:0"}
faults:
  - {at: 100ms, kind: keyspaces, cluster: {keyspaces: [{name: few, prefix: "few:", n: 2, dw: 0}]}}
  - {at: 1s, kind: keyspaces, cluster: {keyspace: {r: 1}}}
reaches:
  - {figure: writes, at_least: 1}
