# Riak: the parts of a node drew their names in version vectors from the time of their start. Two
# that started together got the same name, and each dropped what the other had written.
# https://github.com/basho/riak_kv/issues/1865
# Dunlin: the name has 32 random bits, the node's own id and the number of its life in it.
name: node_id_collision
proves: nodes that are born in the same moment sign their writes with different names
duration: 3s
cluster:
  nodes: 3
clients:
  - {name: writer, count: 3, node: any, rate: 100, keys: 10, context: last, mix: {put: 1}}
