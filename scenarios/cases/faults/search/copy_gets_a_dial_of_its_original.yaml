# A member is dialling n2's address when the outsider there gives way to a copy at another address.
# The simulator runs both on one host, but the copy must not get that connection.
# proof: harness/faults/impostor.c
# - world_cut_links(world, i, impostor->host);
# + ;
name: copy_gets_a_dial_of_its_original
seed_offset: 20
duration: 1500ms
cluster: {nodes: 6, partitions: 4, reconnect_after: 1ms, keyspace: {dw: 0}}
clients:
  - {rate: 10}
faults:
  - {at: 1s, for: 300ms, kind: wrong_secret, nodes: n2}
  - {at: 1001ms..1010ms, for: 200ms, kind: copy, nodes: n2}
