# Nobody stands in for a replica whose disk is full.
# proof: engine/node/coordinator/write_round.c
# - ask_stand_in(node, request, slot->stands_for);
# + if (status != PEER_NO_SPACE) ask_stand_in(node, request, slot->stands_for);
name: hint_none_for_full_replica
seed_offset: 18
duration: 1s
cluster: {nodes: 4, hedge_after: 0, store: {sync: always, log_segment: 8KiB}, keyspace: {dw: 0}}
clients:
  - {count: 1, nodes: n1, start: 200ms, rate: 50, value_size: 6400, mix: {set: 1}}
faults:
  - {at: 100ms, kind: disk, nodes: "n3 n4", disk: {capacity: 1KiB}}
expect: {figures: [{figure: availability_permille, at_least: 1000},
                   {figure: write_microseconds_max, at_most: 100ms}]}
