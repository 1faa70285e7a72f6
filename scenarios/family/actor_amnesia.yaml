# Riak: a node lost its data and kept its name in version vectors. It counted its writes from one
# again, so the others took a new write for one that they had seen long ago, and dropped it.
# https://github.com/basho/riak_kv/issues/679, https://github.com/basho/riak_kv/pull/1643
# Dunlin: a node that may have lost writes signs the next ones with a new name. The second client
# has read nothing, so its write must stand beside the first one.
name: actor_amnesia
proves: what a node writes after its disk has lost data is not taken for something old
duration: 1100ms
cluster: {nodes: 2, keyspace: {dw: 0}}
clients:
  - {name: writer, count: 2, context: none}
operations:
  - {at: 1000ms, client: writer1, node: n2, put: k0}
  - {at: 1020ms, client: writer2, node: n2, put: k0}
faults:
  - {at: 1010ms, kind: crash, nodes: n2, for: 10ms, how: power}
disk:
  sync_latency: {low: 20ms}
  unsynced: lost
