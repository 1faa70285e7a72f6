#include "server/procedures/change/change_print.h"

#include "server/plan/amounts.h"
#include "server/plan/change_keyspace.h"
#include "server/text/json_values.h"

#include <stdio.h>
#include <string.h>

enum { CELL_SIZE = 16, NAME_WIDTH_MAX = 24, SOURCES_NAMED_MAX = 8 };
/* Of more members than fill a page, only so many get a row, and a line about their sources. */
enum { PAGE_MEMBERS = 64, ROWS_MAX = 32, SOURCE_LINES_MAX = 8 };

static bool is_source(const struct change_plan *plan, const struct plan_member *row,
                      uint32_t place) {
    return row->gets_from[place] && !plan->members[place].is_down;
}

/* --- for people ------------------------------------------------------------------------------- */

void change_print_lines(FILE *file, const struct buffer *text, const char *before) {
    const char *line = (const char *)text->data;
    size_t left = text->size;
    while (left > 0) {
        const char *end = memchr(line, '\n', left);
        size_t size = end == NULL ? left : (size_t)(end - line) + 1;
        fprintf(file, "%s%.*s", before, (int)size, line);
        line += size;
        left -= size;
    }
}

static void print_changes(FILE *file, const struct change_plan *plan) {
    struct buffer changes = {0};
    change_plan_describe(plan->now, &changes);
    if (changes.size > 0)
        fputs("planned:\n", file);
    change_print_lines(file, &changes, "  ");
    buffer_clear(&changes);
    change_keyspace_describe_changes(plan->now, &changes);
    if (changes.size > 0)
        fputs("under way:\n", file);
    change_print_lines(file, &changes, "  ");
    buffer_deinit(&changes);
}

/* "keyspace cart: 75 % of its keys get a new replica (768 copies, 256 into another data centre)" */
static void print_keyspace(FILE *file, const struct change_plan *plan,
                           const struct plan_keyspace *row) {
    struct buffer name = {0};
    change_keyspace_append_name(&name, row->keyspace);
    fprintf(file, "  %.*s: %.3g %% of its keys get a new replica (%u copies", (int)name.size,
            (const char *)name.data, 100.0 * row->partitions / plan->now->partition_count,
            row->to_get);
    if (row->crossing > 0)
        fprintf(file, ", %u into another data centre", row->crossing);
    fputs(")\n", file);
    buffer_deinit(&name);
}

static void print_moves(FILE *file, const struct change_plan *plan) {
    bool is_planned = plan->now->staged_count > 0;
    if (plan->compares && plan->to_get > 0)
        fprintf(file,
                "%u copies are made; then all nodes compare what they hold, and keyspaces change\n",
                plan->to_get);
    else if (plan->compares)
        fputs("no partition gets another replica: all nodes compare what they hold, and keyspaces "
              "change\n",
              file);
    else if (plan->moving == 0)
        fputs(is_planned ? "no partition moves\n" : "nothing is planned, and no partition moves\n",
              file);
    else
        fprintf(file, "%s%u of %u partitions %s; %u copies are made\n",
                is_planned ? "" : "nothing is planned; ", plan->moving, plan->now->partition_count,
                is_planned ? "will move" : "move", plan->to_get);
    for (uint32_t i = 0; i < plan->keyspace_count; i++)
        print_keyspace(file, plan, &plan->keyspaces[i]);
}

static void write_share(const struct change_plan *plan, uint32_t copies, uint32_t all,
                        char cell[CELL_SIZE]) {
    if (copies == 0)
        strcpy(cell, "-");
    else
        snprintf(cell, CELL_SIZE, "%.*f %%", share_decimals(plan->member_count),
                 100.0 * copies / all);
}

static void print_member(FILE *file, const struct change_plan *plan, const struct plan_member *row,
                         int width) {
    char now[CELL_SIZE], then[CELL_SIZE], to_get[CELL_SIZE] = "-";
    const char *goes = row->leaves ? "  leaves" : row->is_new ? "  joins" : "";
    write_share(plan, row->copies_now, plan->copies_now, now);
    write_share(plan, row->copies_then, plan->copies_then, then);
    if (row->to_get > 0)
        snprintf(to_get, sizeof to_get, "%u", row->to_get);
    fprintf(file, "%-*.*s  %6u  %8s  %8s  %6s%s%s\n", width, (int)row->member->name.size,
            (const char *)row->member->name.data, row->member->weight, now, then, to_get, goes,
            row->is_down ? "  down" : "");
}

/* "n4 gets about 1.5 GiB from n1, n2, n3" */
static void print_sources(FILE *file, const struct change_plan *plan,
                          const struct plan_member *row) {
    uint32_t count = 0;
    fprintf(file, "  %.*s gets %s%s", (int)row->member->name.size,
            (const char *)row->member->name.data, plan->copy_bytes > 0 ? "about " : "its copies",
            plan->copy_bytes > 0 ? amount_of_bytes(plan->copy_bytes * row->to_get).text : "");
    for (uint32_t i = 0; i < plan->member_count; i++) {
        struct bytes name = plan->members[i].member->name;
        if (is_source(plan, row, i) && count++ < SOURCES_NAMED_MAX)
            fprintf(file, "%s%.*s", count == 1 ? " from " : ", ", (int)name.size,
                    (const char *)name.data);
    }
    if (count > SOURCES_NAMED_MAX)
        fprintf(file, " and %u more", count - SOURCES_NAMED_MAX);
    if (row->free_bytes > 0)
        fprintf(file, "; it has %s free\n", amount_of_bytes(row->free_bytes).text);
    else
        fputs("; its free space is not known here\n", file);
}

/* Whether the operator has changed the member, so that its share is not like the others'. */
static bool is_changed(const struct plan_member *row) {
    return row->is_new || row->leaves || row->is_changed;
}

/* Those that change, then those that are down; and one line for the rest. */
static void print_some_members(FILE *file, const struct change_plan *plan, int width) {
    uint32_t rows = 0, others = 0, to_get = 0, down = 0, least = UINT32_MAX, most = 0;
    for (uint32_t i = 0; i < 2 * plan->member_count; i++) {
        const struct plan_member *row = &plan->members[i % plan->member_count];
        if (is_changed(row) != (i < plan->member_count))
            continue;
        if ((is_changed(row) || row->is_down) && rows < ROWS_MAX) {
            print_member(file, plan, row, width);
            rows++;
            continue;
        }
        others++;
        to_get += row->to_get;
        down += row->is_down;
        least = row->copies_then < least ? row->copies_then : least;
        most = row->copies_then > most ? row->copies_then : most;
    }
    int decimals = share_decimals(plan->member_count);
    fprintf(file,
            "%u other nodes (%u down) will have %.*f to %.*f %%, and get %u copies; --json lists "
            "them\n",
            others, down, decimals, 100.0 * least / plan->copies_then, decimals,
            100.0 * most / plan->copies_then, to_get);
}

static void print_all_sources(FILE *file, const struct change_plan *plan) {
    uint32_t count = 0, most = plan->member_count > PAGE_MEMBERS ? SOURCE_LINES_MAX : UINT32_MAX;
    uint64_t copies = 0;
    for (uint32_t i = 0; i < 2 * plan->member_count; i++) {
        const struct plan_member *row = &plan->members[i % plan->member_count];
        bool comes_first = most == UINT32_MAX || is_changed(row);
        if (row->to_get == 0 || comes_first != (i < plan->member_count))
            continue;
        if (count++ < most)
            print_sources(file, plan, row);
        else
            copies += row->to_get;
    }
    if (count > most)
        fprintf(file, "  %u more nodes get %s%s\n", count - most,
                plan->copy_bytes > 0 ? "together about " : "their copies",
                plan->copy_bytes > 0 ? amount_of_bytes(plan->copy_bytes * copies).text : "");
}

void change_print_plan(FILE *file, const struct change_plan *plan) {
    int width = 4;
    for (uint32_t i = 0; i < plan->member_count; i++) {
        int size = (int)plan->members[i].member->name.size;
        width = size > width ? size : width;
    }
    width = width > NAME_WIDTH_MAX ? NAME_WIDTH_MAX : width;
    print_changes(file, plan);
    fprintf(file, "%s%-*s  %6s  %8s  %8s  %6s\n", plan->now->staged_count > 0 ? "\n" : "", width,
            "node", "weight", "share", "then", "to get");
    if (plan->member_count > PAGE_MEMBERS)
        print_some_members(file, plan, width);
    for (uint32_t i = 0; plan->member_count <= PAGE_MEMBERS && i < plan->member_count; i++)
        print_member(file, plan, &plan->members[i], width);
    fputs("\n", file);
    print_moves(file, plan);
    print_all_sources(file, plan);
    change_print_lines(file, &plan->warnings, "warning: ");
}

void change_print_summary(FILE *file, const struct change_plan *plan) {
    print_changes(file, plan);
    print_moves(file, plan);
    change_print_lines(file, &plan->warnings, "warning: ");
}

/* --- for programs ----------------------------------------------------------------------------- */

static json_t *describe_member(const struct change_plan *plan, const struct plan_member *row) {
    json_t *sources = json_array();
    for (uint32_t i = 0; i < plan->member_count; i++) {
        if (is_source(plan, row, i))
            json_add(sources, json_of_bytes(plan->members[i].member->name));
    }
    bool is_size_known = plan->copy_bytes > 0 || row->to_get == 0;
    return JSON_OBJECT_OF(
        {"name", json_of_bytes(row->member->name)}, {"weight", json_of_count(row->member->weight)},
        {"share", json_of_decimal(100.0 * row->copies_now / plan->copies_now, 2)},
        {"share_then", json_of_decimal(100.0 * row->copies_then / plan->copies_then, 2)},
        {"copies_to_get", json_of_count(row->to_get)}, {"joins", json_boolean(row->is_new)},
        {"leaves", json_boolean(row->leaves)}, {"down", json_boolean(row->is_down)},
        {"bytes_to_get", json_of_known(is_size_known, plan->copy_bytes * row->to_get)},
        {"free_bytes", json_of_known(row->free_bytes > 0, row->free_bytes)}, {"from", sources});
}

static json_t *describe_keyspaces(const struct change_plan *plan) {
    json_t *keyspaces = json_array();
    for (const struct plan_keyspace *row = plan->keyspaces;
         row < plan->keyspaces + plan->keyspace_count; row++)
        json_add(keyspaces,
                 JSON_OBJECT_OF({"name", json_of_bytes(row->keyspace->name)},
                                {"partitions_to_move", json_of_count(row->partitions)},
                                {"copies_to_make", json_of_count(row->to_get)},
                                {"copies_into_other_datacentres", json_of_count(row->crossing)}));
    return keyspaces;
}

void change_print_json(FILE *file, const struct change_plan *plan) {
    struct buffer changes = {0};
    change_plan_describe(plan->now, &changes);
    json_t *nodes = json_array();
    for (uint32_t i = 0; i < plan->member_count; i++)
        json_add(nodes, describe_member(plan, &plan->members[i]));
    json_write(file, JSON_OBJECT_OF({"version", json_of_count(plan->now->version)},
                                    {"partitions", json_of_count(plan->now->partition_count)},
                                    {"partitions_to_move", json_of_count(plan->moving)},
                                    {"copies_to_make", json_of_count(plan->to_get)},
                                    {"planned", json_of_lines(buffer_bytes(&changes))},
                                    {"warnings", json_of_lines(buffer_bytes(&plan->warnings))},
                                    {"keyspaces", describe_keyspaces(plan)}, {"nodes", nodes}));
    fputc('\n', file);
    buffer_deinit(&changes);
}
