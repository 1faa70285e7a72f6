#include "server/tools/backup/cluster_clock.h"

#include "engine/base/list.h"
#include "engine/base/text.h"
#include "server/client/socket_driver.h"
#include "server/tools/backup/transfer.h"

#include <stdlib.h>

static bool ask_offset(struct client *node, int64_t *offset) {
    redisReply *time = client_ask(node, "TIME");
    uint64_t seconds, microseconds;
    bool has_told = time != NULL && reply_is_strings(time, 2) &&
                    text_parse_u64(reply_bytes(time->element[0]), &seconds) &&
                    text_parse_u64(reply_bytes(time->element[1]), &microseconds);
    if (has_told)
        *offset = (int64_t)(seconds * 1000 + microseconds / 1000 - change_milliseconds_now());
    freeReplyObject(time);
    return has_told;
}

static int compare(const void *left, const void *right) {
    int64_t one = *(const int64_t *)left, other = *(const int64_t *)right;
    return (one > other) - (one < other);
}

/* Of two middle clocks it takes the later, with which no key gets a shorter life than it should. */
bool cluster_clock_read(struct cluster_clock *clock, struct member_links *links) {
    LIST_OF(int64_t) offsets = {0};
    const struct member_link *silent = NULL;
    DRIVE_VOID(member_links_connect_any(tool, links));
    for (struct member_link *link = links->items; link < links->items + links->count; link++) {
        int64_t offset;
        if (link->node.connection != NULL && ask_offset(&link->node, &offset))
            *LIST_ADD(&offsets) = offset;
        else if (!link->is_absent)
            silent = link;
    }
    if (offsets.count == 0)
        return silent != NULL ? member_link_complain(silent)
                              : transfer_say("no member has started");
    qsort(offsets.items, offsets.count, sizeof *offsets.items, compare);
    clock->offset = offsets.items[offsets.count / 2];
    LIST_DEINIT(&offsets);
    return true;
}

struct wall_time cluster_clock_now(const struct cluster_clock *clock) {
    return (struct wall_time){change_milliseconds_now() + (uint64_t)clock->offset};
}
