# All disks are lost for good. The nodes wait until the operator marks one, which marks the others.
# proof: engine/node/peer_dispatch.c
# - bool is_news = !node->identity.is_marked && message->lacks_mark == 0;
# + bool is_news = !node->identity.is_marked;
name: lost_cluster_is_founded_anew
duration: 10s
cluster: {nodes: 3, partitions: 4}
clients:
  - {name: client, count: 2, rate: 10, keys: 5}
faults:
  - {at: 2s, kind: disk_wipe, nodes: "n1 n2 n3", for: 100ms}
