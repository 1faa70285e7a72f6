#include "server/plan/change_sizes.h"

#include "engine/base/text.h"
#include "server/plan/amounts.h"
#include "server/procedures/core/change_client.h"

/* Compaction writes new tables before it removes the old ones. */
enum { SPACE_PERCENT = 150 };

void change_plan_ask(struct tool *tool, const struct change_plan *plan, const char *command,
                     redisReply *replies[PLAN_MEMBERS_MAX]) {
    VOID_STEPS(const struct map_member *members[PLAN_MEMBERS_MAX];) {
        for (uint32_t i = 0; i < plan->member_count; i++)
            my->members[i] = plan->members[i].is_down ? NULL : plan->members[i].member;
        AWAIT(change_members_ask(tool, my->members, plan->member_count, command, replies));
    }
}

void change_sizes_ask(struct tool *tool, struct change_plan *plan) {
    VOID_STEPS(redisReply * replies[PLAN_MEMBERS_MAX];) {
        if (plan->to_get > 0)
            AWAIT(change_plan_ask(tool, plan, "INFO", my->replies));
    }
    uint64_t bytes = 0, copies = 0;
    for (uint32_t i = 0; i < plan->member_count; i++) {
        struct plan_member *row = &plan->members[i];
        struct node_info info = {0};
        if (!node_info_take(&info, my->replies[i]))
            continue;
        row->free_bytes = info.disk_free_bytes.number;
        /* A node that is being filled has a part of some partitions. */
        if (info.partitions_not_held.number > 0) {
            row->percent_got = info.filled_percent.number;
        } else if (row->copies_now > 0) {
            bytes += node_info_stored_bytes(&info);
            copies += row->copies_now;
        }
        node_info_deinit(&info);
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
