# The oracle asked for copies on members that had yet to join.
#
# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 300002328. It failed by
# lost_writes: write #1 to k0 was acknowledged at 0.061114 s and is gone, and nothing
# superseded it
# proof: harness/judge/truth/truth_copies.c
# - losers.copies = min_u32(losers.copies, lost->machines);
# proof: harness/clients/simulated_client_requests.c
# - machines = client->history->serving_machines
# + machines = UINT8_MAX
name: copies_of_the_time
duration: 62800us
converge_within: 180s
cluster: {nodes: 2, founders: 1, keyspace: {dw: 0}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: client, count: 1}
operations:
  - {at: 50ms, client: client1, put: k0}
faults:
  - {at: 62500us, kind: disk_wipe, nodes: n1}
  - {at: 60ms, kind: join, nodes: n2}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
