# Both logs lose a write that is 200 ms old, and the power fails before a start has noted that. Its
# receipt was not yet synced, so no node can know of the loss, and no report is due.
# proof: harness/judge/ledger/ledger_writes.c
# - loss->lacks_receipt = true;
# + loss->lacks_receipt = false;
name: power_loss_takes_the_newest_receipt
duration: 1500ms
cluster:
  nodes: 2
  partitions: 1
  keyspace: {n: 2, r: 1, w: 2}
disk: {unsynced: lost}
clients:
  - {name: a, count: 1}
operations:
  - {at: 700ms, client: a1, set: k0}
faults:
  - {at: 900ms, kind: log_shortened, nodes: all, for: 1ms}
  - {at: 902ms, kind: crash, nodes: all, for: 3ms, how: power}
expect: {activity: off, marks: [log_shorter_than_receipt]}
