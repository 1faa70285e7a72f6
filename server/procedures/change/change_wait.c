#include "server/procedures/change/change_wait.h"

#include "engine/base/text.h"
#include "server/plan/amounts.h"
#include "server/plan/change_plan.h"
#include "server/procedures/change/change_blockers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { PAUSE_MILLISECONDS = 1000, TOLD_MAX = 6 };

/* --- what keeps the moves from ending --------------------------------------------------------- */

static void append_name(struct buffer *to, const char *name, size_t size) {
    if (to->size > 0)
        text_append(to, "; ");
    text_append_quoted(to, bytes_of(name, size), MAP_NAME_MAX);
}

/* "has yet to get or compare 300 partitions (40 %, about 9 s left)". Nothing when the moves do not
 * wait for the member. Of one that is down, change_blockers.h knows more. */
static void describe_member(const struct map_contents *map, const struct map_member *member,
                            const struct node_info *info, bool is_blocked, struct buffer *to) {
    const char *reason = info_word(info->move_waits_for);
    if (info->reply == NULL) {
        if (!map_member_leaves(member))
            text_append(to, map_member_is_absent(member) ? "has not come yet" : "does not answer");
        return;
    }
    uint64_t version = info->map_version.number;
    if (version != 0 && version < map->version) {
        text_append(to, "has not got the newest cluster map");
        return;
    }
    text_append(to, reason);
    uint64_t seconds_left = is_blocked ? 0 : info->filled_in_seconds.number;
    uint64_t percent = info->filled_percent.number;
    if (reason[0] != 0 && percent < 100)
        text_append(to, amount_of_progress(percent, seconds_left).text);
}

static int compare_members(const void *left, const void *right) {
    return change_compare_names((*(const struct map_member *const *)left)->name,
                                (*(const struct map_member *const *)right)->name);
}

/* Those that may be asked, in the order of their names. */
static uint32_t list_members(const struct map_contents *map, const struct map_member **members) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < map->member_count; i++) {
        if (map->members[i].standing != STANDING_LOST && map->members[i].client_address.size > 0)
            members[count++] = &map->members[i];
    }
    qsort(members, count, sizeof *members, compare_members);
    return count;
}

/* False when a node that stays does not answer. A blocked move has no time left to estimate. */
static bool describe_progress(struct tool *tool, const struct change_client *client,
                              bool is_blocked, struct buffer *to) {
    const struct map_contents *map = cluster_map_contents(client->map);
    struct node_info *infos;
    STEPS(const struct map_member *members[MAP_MEMBERS_MAX]; uint32_t count;) {
        my->count = list_members(map, my->members);
        AWAIT(infos = change_members_ask_info(tool, my->members, my->count));
    }
    const struct map_member *const *members = my->members;
    uint32_t told = 0, others = 0;
    bool all_answer = true;
    const char *phase = "";
    for (uint32_t i = 0; i < my->count; i++) {
        struct buffer reason = {0};
        describe_member(map, members[i], &infos[i], is_blocked, &reason);
        if (phase[0] == 0)
            phase = info_word(infos[i].move_phase_waits_for);
        all_answer &= infos[i].reply != NULL || map_member_leaves(members[i]);
        if (reason.size > 0 && told++ < TOLD_MAX) {
            append_name(to, (const char *)members[i]->name.data, members[i]->name.size);
            text_append(to, " ");
            buffer_append(to, buffer_bytes(&reason));
        } else {
            others += reason.size > 0;
        }
        buffer_deinit(&reason);
    }
    if (others > 0) {
        text_append(to, "; and ");
        text_append_u64(to, others);
        text_append(to, " more wait");
    }
    if (to->size == 0) {
        text_append(to, "all copies are there, and the nodes ");
        text_append(to, phase[0] == 0 ? "hand over" : "wait for ");
        text_append(to, phase);
    }
    change_infos_free(infos, my->count);
    return all_answer;
}

void change_wait_explain(struct tool *tool, struct change_client *client, struct buffer *to) {
    const struct map_contents *map = cluster_map_contents(client->map);
    uint32_t moving = change_partitions_moving(map);
    if (moving == 0)
        return;
    VOID_STEPS(struct buffer progress; size_t before;) {
        my->before = to->size;
        AWAIT(change_blockers_ask(tool, client, map, to));
        AWAIT(describe_progress(tool, client, to->size > my->before, &my->progress));
    }
    text_append_u64(to, moving);
    text_append(to, moving == 1 ? " partition moves: " : " partitions move: ");
    buffer_append(to, buffer_bytes(&my->progress));
    text_append(to, "\n");
    buffer_deinit(&my->progress);
}

/* --- waiting ---------------------------------------------------------------------------------- */

/* On a terminal the line is written over; elsewhere each one that differs from the last. */
static void tell(const struct tool *tool, uint32_t moving, const struct buffer *progress,
                 struct buffer *told) {
    bool is_terminal = tool->is_on_terminal;
    if (!is_terminal && bytes_equal(buffer_bytes(progress), buffer_bytes(told)))
        return;
    fprintf(tool->err, "%s%u partitions move: %.*s%s", is_terminal ? "\r\033[K" : "", moving,
            (int)progress->size, (const char *)progress->data, is_terminal ? "" : "\n");
    buffer_clear(told);
    buffer_append(told, buffer_bytes(progress));
}

/* On lines of its own, and once for as long as it stays the same. */
static void tell_of_blockers(struct tool *tool, struct change_client *client, bool ends_line,
                             struct buffer *told) {
    VOID_STEPS(struct buffer text;) {
        AWAIT(change_blockers_ask(tool, client, cluster_map_contents(client->map), &my->text));
    }
    if (my->text.size > 0 && !bytes_equal(buffer_bytes(&my->text), buffer_bytes(told)))
        fprintf(tool->err, "%s%.*s", ends_line && tool->is_on_terminal ? "\n" : "",
                (int)my->text.size, (const char *)my->text.data);
    buffer_deinit(told);
    *told = my->text;
}

/* What the operator reads last when the time is over. */
static void conclude(const struct tool *tool, struct change_client *client, uint32_t moving,
                     bool all_answer, const struct buffer *blockers,
                     const struct buffer *progress) {
    char *sentence = client->node.problem.sentence;
    size_t room = sizeof client->node.problem.sentence;
    if (blockers->size > 0) {
        fprintf(tool->err, "%.*s", (int)blockers->size, (const char *)blockers->data);
        snprintf(sentence, room, "%u partitions still move, and will not end before that", moving);
        return;
    }
    snprintf(sentence, room, "%u partitions still move, and %s: %.*s", moving,
             all_answer ? "go on by themselves" : "wait for nodes to be started or removed",
             (int)(progress->size < 400 ? progress->size : 400), (const char *)progress->data);
}

bool change_wait(struct tool *tool, struct change_client *client, struct duration patience) {
    bool answers;
    STEPS(uint64_t until; struct buffer told, progress, blockers; bool is_over, all_answer;
          uint32_t moving;) {
        my->until = tool->now + patience.nanoseconds / 1000000;
        AWAIT(answers = change_client_read(tool, client));
        while (answers && !my->is_over &&
               (my->moving = change_partitions_moving(cluster_map_contents(client->map))) > 0) {
            buffer_clear(&my->progress);
            AWAIT(tell_of_blockers(tool, client, my->told.size > 0, &my->blockers));
            AWAIT(my->all_answer =
                      describe_progress(tool, client, my->blockers.size > 0, &my->progress));
            tell(tool, my->moving, &my->progress, &my->told);
            my->is_over = patience.nanoseconds > 0 && tool->now >= my->until;
            if (!my->is_over)
                AWAIT(tool_pause(tool, PAUSE_MILLISECONDS));
            AWAIT(answers = change_client_read(tool, client));
        }
    }
    if (my->told.size > 0 && tool->is_on_terminal)
        fputs("\n", tool->err);
    if (answers && my->moving > 0)
        conclude(tool, client, my->moving, my->all_answer, &my->blockers, &my->progress);
    buffer_deinit(&my->blockers);
    buffer_deinit(&my->progress);
    buffer_deinit(&my->told);
    return answers && my->moving == 0;
}
