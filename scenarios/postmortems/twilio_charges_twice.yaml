# Twilio, July 2013: a billing system repeated charges whose outcome it could not record.
# From the summary in https://github.com/danluu/post-mortems
#
# Predicted: the 90 increments of the first 1.8 s of the stall time out, and each is sent once more:
# 70 to 110 may count twice.
name: twilio_charges_twice
proves: increments that are retried during a stall may count twice
duration: 6s
clients: [{nodes: n1, rate: 50, gaps: even, timeout: 200ms, retries: 1, keys: 100, mix: {incr: 1}}]
faults: [{at: 2s, for: 2s, kind: pause, nodes: n2 n3}]
expect:
  figures: [{figure: increments_resent, at_least: 70, at_most: 110}]
