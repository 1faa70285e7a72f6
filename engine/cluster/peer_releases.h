/* peer_releases: which release speaks an earlier version of the peer protocol. */
#ifndef DUNLIN_CLUSTER_PEER_RELEASES_H
#define DUNLIN_CLUSTER_PEER_RELEASES_H

#include <stdint.h>

enum { PEER_PROTOCOL_OF_0_1 = 1, PEER_PROTOCOL_OF_0_2 = 5 };

/* To be put after the number in a sentence; empty for other versions. */
static inline const char *peer_protocol_release(uint64_t version) {
    if (version == PEER_PROTOCOL_OF_0_1)
        return " (release 0.1)";
    return version == PEER_PROTOCOL_OF_0_2 ? " (release 0.2)" : "";
}

#endif
