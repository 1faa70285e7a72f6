#include "server/procedures/upgrade_notice.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "server/text/quoting.h"

#include <stdio.h>
#include <string.h>

static const char SYNCS[] =
    "With dw=w, a write is acknowledged once it is on disk, so a power cut loses none. A client\n"
    "that waits for each write then waits for a sync; concurrent writes share one. To leave a\n"
    "cache as it is, add --keep-dw KEYSPACE.";
static const char STRICT[] =
    "A strict keyspace gets what its guarantee needs: overlapping quorums, synced writes and no\n"
    "fallbacks. It refuses writes on the minority side of a partition.";
static const char CONDITIONAL_WRITES[] =
    "Conditional writes on ordinary keys (SET NX, XX and IFEQ, GETDEL, APPEND, scripts, hashes\n"
    "and sets) will need a majority of all replicas and a disk sync. Across regions that is a\n"
    "round trip between them, and a minority side refuses them. DEL takes one more round trip.";

static bool may_keep_dw(const struct map_contents *map, struct bytes name, struct buffer *problem) {
    uint32_t count;
    const struct keyspace_config *keyspaces = map_target_keyspaces(map, &count);
    uint32_t i = 0;
    while (i < count && !bytes_equal(keyspaces[i].name, name))
        i++;
    if (i < count && !keyspaces[i].strict)
        return true;
    append_format(problem, "--keep-dw: '%.*s' %s. Nothing has changed", (int)name.size,
                  (const char *)name.data,
                  i == count ? "is no keyspace" : "is strict, so it must sync its writes");
    return false;
}

/* "  keyspace orders: dw=0 becomes w, sloppy=true becomes false" */
static void describe_change(const struct keyspace_config *now, const struct keyspace_config *next,
                            struct buffer *to) {
    const char *gap = ": ";
    text_append(to, "  keyspace ");
    text_append_quoted(to, now->name, MAP_TEXT_MAX);
    for (uint32_t i = 0; i < KEYSPACE_TABLE.count; i++) {
        const struct setting_row *row = &KEYSPACE_TABLE.rows[i];
        if (setting_is_equal(row, now, next))
            continue;
        append_format(to, "%s%s=", gap, row->key);
        keyspace_append_value(to, row, now);
        text_append(to, " becomes ");
        keyspace_append_value(to, row, next);
        gap = ", ";
    }
    buffer_put_u8(to, 0);
}

static void add_paragraph(struct upgrade_notice *notice, const char *text) {
    buffer_append(&notice->paragraphs, bytes_of(text, strlen(text) + 1));
}

bool upgrade_notice_write(struct upgrade_notice *notice, const struct map_contents *map,
                          const struct bytes *keep_dw, uint32_t keep_count,
                          struct buffer *problem) {
    for (uint32_t i = 0; i < keep_count; i++) {
        if (!may_keep_dw(map, keep_dw[i], problem))
            return false;
    }
    uint32_t count;
    const struct keyspace_config *keyspaces = map_target_keyspaces(map, &count);
    bool syncs = false, corrects = false;
    for (uint32_t i = 0; i < count; i++) {
        struct keyspace_config next = map_keyspace_raised(&keyspaces[i], keep_dw, keep_count);
        if (keyspace_configs_are_equal(&keyspaces[i], &next))
            continue;
        describe_change(&keyspaces[i], &next, &notice->paragraphs);
        syncs |= next.dw != keyspaces[i].dw;
        corrects |= next.strict;
    }
    if (syncs)
        add_paragraph(notice, SYNCS);
    if (corrects)
        add_paragraph(notice, STRICT);
    add_paragraph(notice, CONDITIONAL_WRITES);
    return true;
}

/* Null after the last one. `at` begins as 0. */
static const char *next_paragraph(const struct upgrade_notice *notice, size_t *at) {
    if (*at == notice->paragraphs.size)
        return NULL;
    const char *paragraph = (const char *)notice->paragraphs.data + *at;
    *at += strlen(paragraph) + 1;
    return paragraph;
}

void upgrade_notice_print(FILE *file, const struct upgrade_notice *notice) {
    const char *paragraph;
    (void)fputs("Raising the version changes this:\n", file);
    for (size_t at = 0; (paragraph = next_paragraph(notice, &at)) != NULL;)
        (void)fprintf(file, "%s\n", paragraph);
    (void)fputc('\n', file);
    (void)fflush(file);
}

json_t *upgrade_notice_json(const struct upgrade_notice *notice) {
    const char *paragraph;
    json_t *list = json_array();
    for (size_t at = 0; (paragraph = next_paragraph(notice, &at)) != NULL;)
        json_add(list, json_of_text(paragraph + strspn(paragraph, " ")));
    return list;
}

void upgrade_notice_deinit(struct upgrade_notice *notice) {
    buffer_deinit(&notice->paragraphs);
}
