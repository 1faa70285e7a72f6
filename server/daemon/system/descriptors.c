#include "server/daemon/system/descriptors.h"

#include "engine/base/min_max.h"
#include "engine/node/client/session/reserve.h"
#include "engine/node/peers/unknown_peers.h"

enum {
    /* Standard streams, the loop's own, listeners, directories, links that are being refused, and
     * peers that have not said who they are. */
    FIXED = 48 + UNKNOWN_PEERS_MAX,
    FILES_MIN = 8,
    FILES_SURE = 512,
    FILES_MAX = 1 << 16, /* the tables of a few terabytes */
    CLIENTS_MIN = 4 + RESERVE_MIN,
};

bool descriptors_share(uint64_t limit, uint32_t members, uint32_t clients_wanted,
                       struct descriptor_shares *shares) {
    uint64_t taken = FIXED + 3 * (uint64_t)members;
    if (limit < taken + FILES_MIN + CLIENTS_MIN)
        return false;
    uint64_t left = limit - taken;
    /* Beyond a few hundred, files get only what the clients leave. */
    uint64_t wanted = (uint64_t)clients_wanted + reserve_size(clients_wanted);
    uint64_t spare = left > wanted + FILES_SURE ? left - wanted : FILES_SURE;
    uint64_t files = left / 4 < spare ? left / 4 : spare;
    if (files > FILES_MAX)
        files = FILES_MAX;
    if (files < FILES_MIN)
        files = FILES_MIN;
    uint64_t clients = left - files - reserve_size(min_u64(left - files, clients_wanted));
    *shares = (struct descriptor_shares){
        .files = (uint32_t)files, .clients = clients > UINT32_MAX ? UINT32_MAX : (uint32_t)clients};
    return true;
}
