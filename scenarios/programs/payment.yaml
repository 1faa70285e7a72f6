# A payment whose reply is lost is sent again, and counts twice.
#
#     dunlin-sim run payment.yaml --programs --seeds 1..20            # fails
#     FIXED=1 dunlin-sim run payment.yaml --programs --seeds 1..20    # passes
name: payment
proves: each payment counts once
cluster:
  nodes: 3
  scripts: true
  keyspaces: [{name: cas, prefix: "cas:", linearizable: true}]
clients:
  - {name: app, program: [python3, payment.py], time: virtual}
faults:
  - {kind: lose_reply, when: {command: writes, occurrence: {between: 1..20}}}
