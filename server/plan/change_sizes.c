#include "server/plan/change_sizes.h"

#include "engine/base/text.h"
#include "server/client/change_client.h"
#include "server/plan/amounts.h"

/* Compaction writes new tables before it removes the old ones. */
enum { SPACE_PERCENT = 150 };

void change_plan_ask(const struct change_plan *plan, const char *command,
                     redisReply *replies[PLAN_MEMBERS_MAX]) {
    const struct map_member *members[PLAN_MEMBERS_MAX] = {0};
    for (uint32_t i = 0; i < plan->member_count; i++)
        members[i] = plan->members[i].is_down ? NULL : plan->members[i].member;
    change_members_ask(members, plan->member_count, command, replies);
}

void change_sizes_ask(struct change_plan *plan) {
    uint64_t bytes = 0, copies = 0;
    redisReply *infos[PLAN_MEMBERS_MAX] = {0};
    if (plan->to_get > 0)
        change_plan_ask(plan, "INFO", infos);
    for (uint32_t i = 0; i < plan->member_count; i++) {
        struct plan_member *row = &plan->members[i];
        redisReply *info = infos[i];
        if (info == NULL)
            continue;
        row->free_bytes = info_number(info, "disk_free_bytes");
        /* A node that is being filled has a part of some partitions. */
        if (info_number(info, "partitions_not_held") > 0) {
            row->percent_got = info_number(info, "filled_percent");
        } else if (row->copies_now > 0) {
            bytes += info_stored_bytes(info);
            copies += row->copies_now;
        }
        freeReplyObject(info);
    }
    plan->copy_bytes = copies == 0 ? 0 : (bytes + copies - 1) / copies;
}

void change_sizes_warn(const struct change_plan *plan, const struct plan_member *row,
                       struct buffer *to) {
    uint64_t to_come = plan->copy_bytes * row->to_get / 100 * (100 - row->percent_got);
    uint64_t needed = to_come / 100 * SPACE_PERCENT;
    if (row->free_bytes == 0 || row->free_bytes >= needed)
        return;
    text_append_quoted(to, row->member->name, MAP_NAME_MAX);
    text_append(to, " has too little space: it needs about ");
    text_append(to, amount_of_bytes(needed).text);
    text_append(to, ", and ");
    text_append(to, amount_of_bytes(row->free_bytes).text);
    text_append(to, " are free\n");
}
