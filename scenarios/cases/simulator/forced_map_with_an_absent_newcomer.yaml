# Two of three voters lose their disks just as n4 is added, so the administrator gets no answer and
# does not start n4. A forced map needs all members: the administrator starts n4 then, as `dunlin
# cluster give-up --force` advises.
# proof: harness/clients/roll.c
# - roll_note(roll, MAP_ADD, i, map);
# + ;
name: forced_map_with_an_absent_newcomer
duration: 1s
converge_within: 16500ms  # the command that adds n4 waits 15 s for its answer
cluster: {nodes: 4, founders: 3, partitions: 4}
disk: {sync_latency: 5ms}
faults:
  - {at: 300ms, kind: join, nodes: n4}
  - {when: {mark: map_learnt, occurrence: 5}, kind: disk_wipe, nodes: n1 n2, for: 100ms}
expect: {activity: off, marks: [paxos_forced_map_sent]}
