# Each client awaits its answer, and all of them together need 0.7 s of the disks' time.
name: patient_clients
proves: after a pause of the disks, clients that await each answer are refused at most once
duration: 12s
cluster: {nodes: 3, partitions: 64, store: {log_allocate: false}}
disk: {bandwidth: 200KiB}
clients:
  - {count: 128, start: 1s, think_time: 1ms, keys: 1000000, value_size: 1000, values: random,
     mix: {set: 1}}
faults: [{at: 4s, for: 300ms, kind: disk, nodes: all, disk: {sync_latency: 1200ms}}]
expect:
  figures: [{figure: writes_refused, at_most: 128}, {figure: writes_in_doubt, at_most: 0}]
