/* member_address: "host:port" as members know it of each other. The engine resolves no names: it
 * only tells an address from a text that cannot be one.
 *
 *     member_address_is_valid(bytes_of_text("[::1]:7000"))       // true
 *     member_address_is_valid(bytes_of_text("0.0.0.0:7000"))     // false: a wildcard
 */
#ifndef DUNLIN_CLUSTER_MEMBER_ADDRESS_H
#define DUNLIN_CLUSTER_MEMBER_ADDRESS_H

#include "engine/base/bytes.h"

struct endpoint {
    struct bytes host; /* without brackets */
    uint64_t port;     /* 0: none */
};

struct endpoint member_address_split(struct bytes address);
/* 0.0.0.0 or ::, in any spelling. A process may listen there, but nobody can be reached there. */
bool member_address_is_wildcard(struct bytes address);
/* Whether the address has a printable host that is no wildcard, has a port, and fits into the
 * cluster map. */
bool member_address_is_valid(struct bytes address);

#endif
