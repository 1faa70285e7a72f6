# Google, August 2015: lightning cut the power of storage several times, and a little data was lost.
# From the summary in https://github.com/danluu/post-mortems
#
# Predicted: with `dw: 0`, each of four cuts loses what no replica has synced, at most a second of
# writes: 20 to 400 in all.
name: google_lightning
proves: with dw 0, each power cut of all nodes loses at most a second of writes
duration: 16s
cluster: {keyspace: {dw: 0}, store: {sync: interval, sync_interval: 1s}}
disk: {unsynced: lost}
clients: [{count: 3, rate: 100, timeout: 300ms, keys: 100000, mix: {set: 1}}]
faults: [{at: 2500ms, every: 4s, for: 500ms, kind: crash, how: power, nodes: all}]
expect:
  figures: [{figure: writes_lost_unsynced, at_least: 20, at_most: 400}]
