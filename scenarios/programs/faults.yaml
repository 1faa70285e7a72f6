# Faults for any program of yours. They are aimed at its commands, so even a short test meets them:
#
#     dunlin-sim run faults.yaml --seeds 1..200 --virtual-time -- pytest -x
#
# To test on your own settings, copy this file and write cluster: {config: YOUR_NODE_FILE}.
name: faults
proves: the program survives lost replies, crashes, partitions and its own pauses
duration: 1h  # at most: a run ends with its program
cluster:
  nodes: 3
  scripts: true
  keyspaces: [{name: cas, prefix: "cas:", linearizable: true, atomicity: best_effort}]
faults:
  # The write is done, and the connection breaks before the reply. It strikes one of the first three
  # writes, and later ones by chance.
  - {kind: lose_reply, when: {command: writes, occurrence: {between: 1..3}}}
  - {kind: lose_reply, when: {command: writes, chance: 3%}}
  # The same, but the connection first stays silent, so that the program's timeout comes.
  - {kind: lose_reply, for: 1s..6s, when: {command: writes, chance: 1%}}
  # The node dies under a write.
  - {kind: crash, nodes: marked, for: 200ms..2s, when: {command: writes, chance: 2%}}
  # The node is cut off from the others as a command goes to it.
  - kind: partition
    groups: [marked, rest]
    for: 500ms..4s
    when: {command: any, moment: request, chance: 2%}
  # The program stands still, as in a long garbage collection.
  - {kind: pause, nodes: sender, for: 500ms..5s, when: {command: any, chance: 1%}}
