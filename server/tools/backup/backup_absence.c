#include "server/tools/backup/backup_absence.h"

#include "engine/base/text.h"
#include "server/subcommand.h"
#include "server/text/json_values.h"
#include "server/tools/backup/transfer.h"

#include <inttypes.h>
#include <stdio.h>

enum { RANGES_NAMED_MAX = 40, MEMBERS_NAMED_MAX = 8 };

void backup_absence_record(struct backup_index *index, const struct backup_attempt *attempt) {
    uint32_t partitions = cluster_map_contents(index->map)->partition_count;
    index->absent.count = index->at_risk.count = 0;
    for (uint32_t i = 0; i < attempt->absent.count; i++)
        *LIST_ADD(&index->absent) = attempt->absent.items[i];
    for (uint32_t i = 0; attempt->risk.count > 0 && i < partitions; i++) {
        if (attempt->risk.partitions[i])
            *LIST_ADD(&index->at_risk) = i;
    }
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

void backup_absence_explain(const struct backup_risk *risk, const struct backup_index *index) {
    const struct map_contents *map = cluster_map_contents(index->map);
    explain_members(risk, map);
    if (risk->least_w != 0)
        (void)transfer_say("clients have asked for less than their keyspace's quorum, down to W %u",
                           risk->least_w);
    for (uint32_t i = 0; i < map->keyspace_count; i++) {
        if ((risk->keyspaces >> i & 1) == 0)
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
