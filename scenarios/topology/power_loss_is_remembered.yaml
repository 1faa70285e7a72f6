# Only n1 and n2 have some writes. n1 stops, and n2 loses them with its power. Then n2 syncs every
# write, and ends once more without any loss. It must still know that it needs n1.
name: power_loss_is_remembered
proves: no later setting or orderly stop lets a commit give up the node with the last copy
duration: 6s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  partitions: 8
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  store: {sync: never}
disk: {unsynced: lost}
clients:
  - {name: loyal, nodes: n1, failover: false, rate: 80, start: 1s, stop: 1400ms, keys: 1000, mix: {set: 1}}
faults:
  - {at: 500ms, for: 1100ms, kind: partition, groups: [n1 n2 loyal, rest]}
  - {at: 1450ms, for: 4s, kind: stop, nodes: n1}
  - {at: 1500ms, for: 100ms, kind: settings, nodes: n2, how: power, cluster: {store: {sync: always}}}
  - one_of: [~, {at: 2500ms, for: 100ms, kind: {one_of: [stop, crash]}, nodes: n2}]
  - {at: 3500ms, kind: leave, nodes: n1}
expect: {activity: measured, marks: [leaver_not_spared]}
