#include "server/tools/backup/backup_absence.h"

#include "engine/base/text.h"
#include "engine/data/backup_protocol.h"
#include "server/subcommand.h"
#include "server/text/json_values.h"
#include "server/tools/backup/transfer.h"

#include <inttypes.h>
#include <stdio.h>

enum { RANGES_NAMED_MAX = 40, MEMBERS_NAMED_MAX = 8 };

/* --- judging ---------------------------------------------------------------------------------- */

void backup_absence_take(struct backup_absence *absence, uint32_t member, redisReply *reply) {
    *LIST_ADD(&absence->replies) = (struct pin_reply){member, reply};
}

static bool has_gaps(const struct backup_index *index, const struct backup_gaps *gaps,
                     const struct map_member *member) {
    const struct backup_checkpoint *checkpoint = backup_index_member(index, member->name);
    for (uint32_t i = 0; i < gaps->count; i++) {
        if (&index->checkpoints.items[gaps->items[i].checkpoint] == checkpoint)
            return true;
    }
    return false;
}

/* A member's last pin counts. */
static struct backup_witness *call_witnesses(const struct backup_absence *absence,
                                             const struct backup_index *index,
                                             const struct backup_gaps *gaps) {
    const struct map_contents *map = cluster_map_contents(index->map);
    struct backup_witness *witnesses = memory_allocate_zeroed(map->member_count, sizeof *witnesses);
    for (uint32_t i = 0; i < map->member_count; i++)
        witnesses[i].is_absent = !map_member_is_absent(&map->members[i]);
    for (uint32_t i = 0; i < absence->replies.count; i++) {
        const redisReply *reply = absence->replies.items[i].reply;
        uint32_t member = absence->replies.items[i].member;
        witnesses[member] = (struct backup_witness){
            .map = reply_bytes(reply->element[BACKUP_PART_MAP]),
            .knowledge = reply_bytes(reply->element[BACKUP_PART_KNOWLEDGE])};
        if (reply->elements == BACKUP_PARTS && !has_gaps(index, gaps, &map->members[member]))
            witnesses[member].statement = reply_bytes(reply->element[BACKUP_PART_STATEMENT]);
    }
    return witnesses;
}

void backup_absence_judge(struct backup_absence *absence, struct backup_index *index,
                          const struct backup_gaps *gaps) {
    const struct map_contents *map = cluster_map_contents(index->map);
    struct backup_witness *witnesses = call_witnesses(absence, index, gaps);
    index->absent.count = index->at_risk.count = 0;
    for (uint32_t i = 0; i < map->member_count; i++) {
        if (witnesses[i].is_absent)
            *LIST_ADD(&index->absent) = i;
    }
    backup_risk_deinit(&absence->risk);
    if (index->absent.count > 0)
        absence->risk = backup_risk_judge(index->map, witnesses);
    for (uint32_t i = 0; absence->risk.count > 0 && i < map->partition_count; i++) {
        if (absence->risk.partitions[i])
            *LIST_ADD(&index->at_risk) = i;
    }
    memory_release(witnesses);
}

void backup_absence_deinit(struct backup_absence *absence) {
    for (uint32_t i = 0; i < absence->replies.count; i++)
        freeReplyObject(absence->replies.items[i].reply);
    LIST_DEINIT(&absence->replies);
    backup_risk_deinit(&absence->risk);
}

/* --- in words --------------------------------------------------------------------------------- */

static void explain_members(const struct backup_risk *risk, const struct map_contents *map) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < map->member_count; i++) {
        struct bytes name = map->members[i].name;
        if (risk->members[i] > MISSING_ABSENT && ++count <= MEMBERS_NAMED_MAX)
            (void)transfer_say("%.*s counts as missing too: it %s", (int)name.size,
                               (const char *)name.data, backup_missing_text(risk->members[i]));
    }
    if (count > MEMBERS_NAMED_MAX)
        (void)transfer_say("so do %" PRIu32 " more members", count - MEMBERS_NAMED_MAX);
}

void backup_absence_explain(const struct backup_absence *absence,
                            const struct backup_index *index) {
    const struct map_contents *map = cluster_map_contents(index->map);
    explain_members(&absence->risk, map);
    if (absence->risk.least_w != 0)
        (void)transfer_say("clients have asked for less than their keyspace's quorum, down to W %u",
                           absence->risk.least_w);
    for (uint32_t i = 0; i < map->keyspace_count; i++) {
        if ((absence->risk.keyspaces >> i & 1) == 0)
            continue;
        struct buffer name = {0};
        text_append_quoted(&name, map->keyspaces[i].name, MAP_TEXT_MAX);
        (void)transfer_say("the missing members may have all copies of a write to keyspace %.*s",
                           (int)name.size, (const char *)name.data);
        buffer_deinit(&name);
    }
}

/* "3, 7-9, 12" */
static void append_ranges(const struct backup_numbers *numbers, struct buffer *to) {
    uint32_t first = 0;
    for (uint32_t ranges = 0; first < numbers->count && ranges < RANGES_NAMED_MAX; ranges++) {
        uint32_t last = first;
        while (last + 1 < numbers->count && numbers->items[last + 1] == numbers->items[last] + 1)
            last++;
        text_append(to, first > 0 ? ", " : "");
        text_append_u64(to, numbers->items[first]);
        if (last > first) {
            text_append(to, "-");
            text_append_u64(to, numbers->items[last]);
        }
        first = last + 1;
    }
    text_append(to, first < numbers->count ? " ... (--json lists all)" : "");
}

static void append_absent(const struct backup_index *index, struct buffer *to) {
    const struct map_contents *map = cluster_map_contents(index->map);
    for (uint32_t i = 0; i < index->absent.count && i < MEMBERS_NAMED_MAX; i++) {
        text_append(to, i > 0 ? ", " : "");
        text_append_quoted(to, map->members[index->absent.items[i]].name, MAP_NAME_MAX);
    }
    if (index->absent.count > MEMBERS_NAMED_MAX) {
        text_append(to, " and ");
        text_append_u64(to, index->absent.count - MEMBERS_NAMED_MAX);
        text_append(to, " more");
    }
}

bool backup_absence_warn(const struct backup_index *index) {
    if (index->at_risk.count == 0)
        return true;
    struct buffer members = {0}, ranges = {0};
    append_absent(index, &members);
    append_ranges(&index->at_risk, &ranges);
    (void)transfer_say("without %.*s, acknowledged writes and deletes are at risk in %" PRIu32
                       " of %" PRIu32 " partitions: %.*s",
                       (int)members.size, (const char *)members.data, index->at_risk.count,
                       cluster_map_contents(index->map)->partition_count, (int)ranges.size,
                       (const char *)ranges.data);
    buffer_deinit(&members);
    buffer_deinit(&ranges);
    return false;
}

int backup_absence_exit_code(const struct backup_index *index, int code) {
    if (code != EXIT_FAILED && !backup_index_warn_of_loss(index))
        code = EXIT_INCOMPLETE;
    if (code == EXIT_FAILED || index->at_risk.count == 0)
        return code;
    (void)transfer_say("%s is marked as at risk", index->path.text);
    (void)backup_absence_warn(index);
    return EXIT_INCOMPLETE;
}

void backup_absence_print(const struct backup_index *index) {
    if (index->absent.count == 0)
        return;
    struct buffer members = {0};
    append_absent(index, &members);
    printf(", without %.*s", (int)members.size, (const char *)members.data);
    buffer_deinit(&members);
}

json_t *backup_absence_describe(const struct backup_index *index, json_t *object) {
    const struct map_contents *map = cluster_map_contents(index->map);
    json_t *members = json_array(), *partitions = json_array();
    for (uint32_t i = 0; i < index->absent.count; i++)
        json_add(members, json_of_bytes(map->members[index->absent.items[i]].name));
    for (uint32_t i = 0; i < index->at_risk.count; i++)
        json_add(partitions, json_of_count(index->at_risk.items[i]));
    return json_extend(object,
                       JSON_FIELDS({"absent_members", members}, {"partitions_at_risk", partitions},
                                   {"partitions_with_losses", json_of_count(index->lost)}));
}
