# n1 is destroyed just after it has chosen the map that removes n2, before n2 learns it. n1 comes
# back empty as a new cluster, and refuses n2, which so never learns of its removal. The operator
# empties n2, as its log advises.
name: last_member_is_lost
duration: 5991161999ns
converge_within: 33m
seed_offset: 497760
cluster: {nodes: 2, store: {log_segment: 64KiB}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: deleter, count: 1}
operations:
  - {at: 460862146ns, client: deleter1, node: n1, read: k3}
  - {at: 3369ms, client: deleter1, node: n1, put: k3, size: 100}
  - {at: 3380ms, client: deleter1, node: n1, delete: k3}
  - {at: 3382500us, client: deleter1, node: n1, put: k3, size: 100}
  - {at: 3384447824ns, client: deleter1, node: n2, read: k3}
  - {at: 3386362696ns, client: deleter1, node: n2, put: k3, size: 100}
  - {at: 3389684317ns, client: deleter1, node: n2, put: k3}
  - {at: 5390203389ns, client: deleter1, node: n2, put: k3}
faults:
  - {at: 100ms, kind: leave, nodes: n2}
  - at: 461ms
    kind: slow
    nodes: marked
    for: 72011us
    step_cost: {low: 380us}
    when: {mark: comparison_owed_for_hints, delay: 630us}
  - {at: 3380ms, kind: join, nodes: n2}
  - {at: 3380750us, kind: copy, nodes: n1, for: 120ms}
  - {at: 3390ms, kind: lose, nodes: marked, when: {mark: sender_has_older_map, delay: 54us}}
expect: {activity: off}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
