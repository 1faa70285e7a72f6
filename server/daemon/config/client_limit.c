#include "server/daemon/config/client_limit.h"

#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/node/core/budget.h"
#include "server/log/notes.h"

/* A reloaded file may have more memory than the node, which takes that only at a start. */
static uint32_t fit_memory(const struct node_config *started, uint32_t wanted) {
    uint64_t most = started->memory_bytes_max / BUDGET_PARTS / BUDGET_CLIENT_BYTES;
    if (wanted <= most)
        return wanted;
    note_report(NOTE_WARNING,
                "takes %u clients at once, not %u: more need a restart with a larger limits.memory",
                (unsigned)most, wanted);
    return (uint32_t)most;
}

bool client_limit_choose(const struct node_config *started, struct client_demand demand,
                         struct descriptor_shares *shares, struct buffer *problem) {
    uint64_t limit = descriptors_raise();
    uint32_t wanted = fit_memory(started, demand.wanted);
    if (limit < demand.loop_descriptors ||
        !descriptors_share(limit - demand.loop_descriptors, started->member_count,
                           (uint32_t)max_u64(wanted, demand.connected), shares)) {
        text_append(problem, "the system allows this process only ");
        text_append_u64(problem, limit);
        text_append(problem, " file descriptors: raise the limit (ulimit -n, LimitNOFILE=)");
        return false;
    }
    if (shares->clients < wanted)
        note_report(NOTE_INFO,
                    "takes %u clients at once, not %u: the system allows %llu file descriptors",
                    shares->clients, wanted, (unsigned long long)limit);
    else
        shares->clients = wanted;
    return true;
}
