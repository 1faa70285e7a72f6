# Proves that PW and PR are answered by owners only: while two of five nodes are cut off, and no
# other node has noticed yet, stand-ins could make up any W and R on the larger side. Clients that
# ask for all three owners must be told no; the others go on.
name: primary_quorums
proves: stand-ins count towards W and R, and never towards PW and PR
duration: 12s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 2s
  suspect_after: 5s
  dead_after: 20s
  hedge_after: 30ms
  request_timeout: 400ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  # Without read repair, no more owners are asked than must answer.
  read_repair: {one_of: [true, false], weights: [1, 2]}
network:
  connection_timeout: 20s
clients:
  - {name: owners_write, count: 12, nodes: "pick:1 pick:2 pick:3", node: any, rate: 30, start: 2s, stop: 10s, keys: 40, key_prefix: "w:", context: last, request: {w: 3, pw: 3}, mix: {put: 1}}
  - {name: anybody_writes, count: 2, nodes: "pick:1 pick:2 pick:3", node: any, rate: 30, start: 2s, stop: 10s, keys: 40, key_prefix: "a:", context: last, request: {w: 3}, mix: {put: 1}}
  - {name: owners_read, count: 12, nodes: "pick:1 pick:2 pick:3", node: any, rate: 30, start: 2s, stop: 10s, keys: 40, key_prefix: "a:", request: {r: 3, pr: 3}, mix: {read: 1}}
  # More owners than replies: the owners decide.
  - {name: one_of_owners, count: 12, nodes: "pick:1 pick:2 pick:3", node: any, rate: 30, start: 2s, stop: 10s, keys: 40, key_prefix: "a:", request: {r: 1, pr: 3}, mix: {read: 1}}
faults:
  - {at: 3s, for: 5s, kind: partition, groups: ["pick:4 pick:5", "rest owners_write anybody_writes owners_read one_of_owners"]}
expect:
  figures:
    - {figure: availability_in_faults_permille, clients: owners_write, at_most: 400}
    - {figure: availability_in_faults_permille, clients: owners_read, at_most: 400}
    - {figure: availability_in_faults_permille, clients: one_of_owners, at_most: 400}
    - {figure: availability_permille, clients: one_of_owners, at_least: 200}
