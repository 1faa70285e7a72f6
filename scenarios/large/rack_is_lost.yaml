# One of ten racks loses its power, and ten of its machines come back with empty disks. No key has
# two copies in a rack, so the others serve all keys, and no write is lost.
name: rack_is_lost
proves: 300 nodes serve all keys without a rack, and refill it
duration: 60s
cluster:
  nodes: 300
  node_settings:
    - {nodes: n1..n30, rack: r1}
    - {nodes: n31..n60, rack: r2}
    - {nodes: n61..n90, rack: r3}
    - {nodes: n91..n120, rack: r4}
    - {nodes: n121..n150, rack: r5}
    - {nodes: n151..n180, rack: r6}
    - {nodes: n181..n210, rack: r7}
    - {nodes: n211..n240, rack: r8}
    - {nodes: n241..n270, rack: r9}
    - {nodes: n271..n300, rack: r10}
clients:
  - {name: client, count: 10, node: any, start: 5s, rate: 100, in_flight: 4, keys: 2000, retries: 2, mix: {get: 2, set: 2, read: 1, put: 1, remove: 1}}
faults:
  - {at: 15s, for: 20s, kind: crash, how: power, nodes: "rack:r10"}
  - {at: 16s, for: 19s, kind: disk_wipe, nodes: n291..n300}
expect:
  marks: [member_declared_dead, hint_stored]
  figures:
    - {figure: operations_in_faults, at_least: 1000}
    - {figure: writes_lost_excused, at_most: 0}
    - {figure: halts, at_most: 0}
