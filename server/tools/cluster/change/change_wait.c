#include "server/tools/cluster/change/change_wait.h"

#include "engine/base/text.h"
#include "server/plan/amounts.h"
#include "server/plan/change_plan.h"
#include "server/tools/cluster/change/change_blockers.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { PAUSE_MILLISECONDS = 1000, TOLD_MAX = 6, REASON_SIZE = 512 };

/* --- what keeps the moves from ending --------------------------------------------------------- */

static void append_name(struct buffer *to, const char *name, size_t size) {
    if (to->size > 0)
        text_append(to, "; ");
    text_append_quoted(to, bytes_of(name, size), MAP_NAME_MAX);
}

/* "has yet to get or compare 300 partitions (40 %, about 9 s left)". Nothing when the moves do not
 * wait for the member. Of one that is down, change_blockers.h knows more. */
static void describe_member(const struct map_contents *map, const struct map_member *member,
                            const redisReply *info, bool is_blocked, struct buffer *to) {
    char reason[REASON_SIZE] = "";
    if (info == NULL) {
        if (!map_member_leaves(member))
            text_append(to, map_member_is_absent(member) ? "has not come yet" : "does not answer");
        return;
    }
    uint64_t version = info_number(info, "map_version");
    if (version != 0 && version < map->version) {
        text_append(to, "has not got the newest cluster map");
        return;
    }
    (void)info_text(info, "move_waits_for", reason, sizeof reason);
    text_append(to, reason);
    uint64_t seconds_left = is_blocked ? 0 : info_number(info, "filled_in_seconds");
    uint64_t percent = info_number(info, "filled_percent");
    if (reason[0] != 0 && percent < 100)
        text_append(to, amount_of_progress(percent, seconds_left).text);
}

static int compare_members(const void *left, const void *right) {
    return change_compare_names((*(const struct map_member *const *)left)->name,
                                (*(const struct map_member *const *)right)->name);
}

/* False when a node that stays does not answer. A blocked move has no time left to estimate. */
static bool describe_progress(const struct change_client *client, bool is_blocked,
                              struct buffer *to) {
    const struct map_contents *map = cluster_map_contents(client->map);
    const struct map_member *members[MAP_MEMBERS_MAX];
    uint32_t count = 0, told = 0, others = 0;
    bool all_answer = true;
    char phase[REASON_SIZE] = "";
    for (uint32_t i = 0; i < map->member_count; i++) {
        if (map->members[i].standing != STANDING_LOST && map->members[i].client_address.size > 0)
            members[count++] = &map->members[i];
    }
    qsort(members, count, sizeof *members, compare_members);
    redisReply *infos[MAP_MEMBERS_MAX];
    change_members_ask(members, count, "INFO", infos);
    for (uint32_t i = 0; i < count; i++) {
        redisReply *info = infos[i];
        struct buffer reason = {0};
        describe_member(map, members[i], info, is_blocked, &reason);
        if (phase[0] == 0)
            (void)info_text(info, "move_phase_waits_for", phase, sizeof phase);
        all_answer &= info != NULL || map_member_leaves(members[i]);
        if (reason.size > 0 && told++ < TOLD_MAX) {
            append_name(to, (const char *)members[i]->name.data, members[i]->name.size);
            text_append(to, " ");
            buffer_append(to, buffer_bytes(&reason));
        } else {
            others += reason.size > 0;
        }
        buffer_deinit(&reason);
        freeReplyObject(info);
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
    return all_answer;
}

void change_wait_explain(struct change_client *client, struct buffer *to) {
    const struct map_contents *map = cluster_map_contents(client->map);
    uint32_t moving = change_partitions_moving(map);
    if (moving == 0)
        return;
    struct buffer progress = {0};
    size_t before = to->size;
    change_blockers_ask(client, map, to);
    (void)describe_progress(client, to->size > before, &progress);
    text_append_u64(to, moving);
    text_append(to, moving == 1 ? " partition moves: " : " partitions move: ");
    buffer_append(to, buffer_bytes(&progress));
    text_append(to, "\n");
    buffer_deinit(&progress);
}

/* --- waiting ---------------------------------------------------------------------------------- */

/* On a terminal the line is written over; elsewhere each one that differs from the last. */
static void tell(uint32_t moving, const struct buffer *progress, struct buffer *told) {
    bool is_terminal = isatty(STDERR_FILENO) == 1;
    if (!is_terminal && bytes_equal(buffer_bytes(progress), buffer_bytes(told)))
        return;
    fprintf(stderr, "%s%u partitions move: %.*s%s", is_terminal ? "\r\033[K" : "", moving,
            (int)progress->size, (const char *)progress->data, is_terminal ? "" : "\n");
    buffer_clear(told);
    buffer_append(told, buffer_bytes(progress));
}

/* On lines of its own, and once for as long as it stays the same. */
static void tell_of_blockers(struct change_client *client, bool ends_line, struct buffer *told) {
    struct buffer text = {0};
    change_blockers_ask(client, cluster_map_contents(client->map), &text);
    if (text.size > 0 && !bytes_equal(buffer_bytes(&text), buffer_bytes(told)))
        fprintf(stderr, "%s%.*s", ends_line && isatty(STDERR_FILENO) == 1 ? "\n" : "",
                (int)text.size, (const char *)text.data);
    buffer_deinit(told);
    *told = text;
}

/* What the operator reads last when the time is over. */
static void conclude(struct change_client *client, uint32_t moving, bool all_answer,
                     const struct buffer *blockers, const struct buffer *progress) {
    char *sentence = client->node.problem.sentence;
    size_t room = sizeof client->node.problem.sentence;
    if (blockers->size > 0) {
        fprintf(stderr, "%.*s", (int)blockers->size, (const char *)blockers->data);
        snprintf(sentence, room, "%u partitions still move, and will not end before that", moving);
        return;
    }
    snprintf(sentence, room, "%u partitions still move, and %s: %.*s", moving,
             all_answer ? "go on by themselves" : "wait for nodes to be started or removed",
             (int)(progress->size < 400 ? progress->size : 400), (const char *)progress->data);
}

bool change_wait(struct change_client *client, struct duration patience) {
    uint64_t until = change_milliseconds_now() + patience.nanoseconds / 1000000;
    struct buffer told = {0}, progress = {0}, blockers = {0};
    bool answers = change_client_read(client), is_over = false, all_answer = true;
    uint32_t moving = 0;
    while (answers && !is_over &&
           (moving = change_partitions_moving(cluster_map_contents(client->map))) > 0) {
        buffer_clear(&progress);
        tell_of_blockers(client, told.size > 0, &blockers);
        all_answer = describe_progress(client, blockers.size > 0, &progress);
        tell(moving, &progress, &told);
        is_over = patience.nanoseconds > 0 && change_milliseconds_now() >= until;
        if (!is_over)
            poll(NULL, 0, PAUSE_MILLISECONDS);
        answers = change_client_read(client);
    }
    if (told.size > 0 && isatty(STDERR_FILENO) == 1)
        fputs("\n", stderr);
    if (answers && moving > 0)
        conclude(client, moving, all_answer, &blockers, &progress);
    buffer_deinit(&blockers);
    buffer_deinit(&progress);
    buffer_deinit(&told);
    return answers && moving == 0;
}
