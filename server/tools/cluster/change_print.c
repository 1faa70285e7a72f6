#include "server/tools/cluster/change_print.h"

#include "server/tools/client.h"
#include "server/tools/cluster/amounts.h"
#include "server/tools/cluster/change_keyspace.h"

#include <stdio.h>
#include <string.h>

enum { CELL_SIZE = 16, NAME_WIDTH_MAX = 24, SOURCES_NAMED_MAX = 8 };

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

static void print_changes(const struct change_plan *plan) {
    struct buffer changes = {0};
    change_plan_describe(plan->now, &changes);
    if (changes.size > 0)
        puts("planned:");
    change_print_lines(stdout, &changes, "  ");
    buffer_clear(&changes);
    change_keyspace_describe_changes(plan->now, &changes);
    if (changes.size > 0)
        puts("under way:");
    change_print_lines(stdout, &changes, "  ");
    buffer_deinit(&changes);
}

static void print_moves(const struct change_plan *plan) {
    bool is_planned = plan->now->staged_count > 0;
    if (plan->compares && plan->to_get > 0)
        printf("%u copies are made; then all nodes compare what they hold, and keyspaces change\n",
               plan->to_get);
    else if (plan->compares)
        puts("no partition gets another owner: all nodes compare what they hold, and keyspaces "
             "change");
    else if (plan->moving == 0)
        puts(is_planned ? "no partition moves" : "nothing is planned, and no partition moves");
    else
        printf("%s%u of %u partitions %s; %u copies are made\n",
               is_planned ? "" : "nothing is planned; ", plan->moving, plan->now->partition_count,
               is_planned ? "will move" : "move", plan->to_get);
}

static void write_share(uint32_t copies, uint32_t all, char cell[CELL_SIZE]) {
    if (copies == 0)
        strcpy(cell, "-");
    else
        snprintf(cell, CELL_SIZE, "%.1f %%", 100.0 * copies / all);
}

static void print_member(const struct change_plan *plan, const struct plan_member *row, int width) {
    char now[CELL_SIZE], then[CELL_SIZE], to_get[CELL_SIZE] = "-";
    const char *goes = row->leaves ? "  leaves" : row->is_new ? "  joins" : "";
    write_share(row->copies_now, plan->copies_now, now);
    write_share(row->copies_then, plan->copies_then, then);
    if (row->to_get > 0)
        snprintf(to_get, sizeof to_get, "%u", row->to_get);
    printf("%-*.*s  %6u  %8s  %8s  %6s%s%s\n", width, (int)row->member->name.size,
           (const char *)row->member->name.data, row->member->weight, now, then, to_get, goes,
           row->is_down ? "  down" : "");
}

/* "n4 gets about 1.5 GiB from n1, n2, n3" */
static void print_sources(const struct change_plan *plan, const struct plan_member *row) {
    uint32_t count = 0;
    printf("  %.*s gets %s%s", (int)row->member->name.size, (const char *)row->member->name.data,
           plan->copy_bytes > 0 ? "about " : "its copies",
           plan->copy_bytes > 0 ? amount_of_bytes(plan->copy_bytes * row->to_get).text : "");
    for (uint32_t i = 0; i < plan->member_count; i++) {
        struct bytes name = plan->members[i].member->name;
        if (is_source(plan, row, i) && count++ < SOURCES_NAMED_MAX)
            printf("%s%.*s", count == 1 ? " from " : ", ", (int)name.size, (const char *)name.data);
    }
    if (count > SOURCES_NAMED_MAX)
        printf(" and %u more", count - SOURCES_NAMED_MAX);
    if (row->free_bytes > 0)
        printf("; it has %s free\n", amount_of_bytes(row->free_bytes).text);
    else
        puts("; its free space is not known here");
}

void change_print_plan(const struct change_plan *plan) {
    int width = 4;
    for (uint32_t i = 0; i < plan->member_count; i++) {
        int size = (int)plan->members[i].member->name.size;
        width = size > width ? size : width;
    }
    width = width > NAME_WIDTH_MAX ? NAME_WIDTH_MAX : width;
    print_changes(plan);
    printf("%s%-*s  %6s  %8s  %8s  %6s\n", plan->now->staged_count > 0 ? "\n" : "", width, "node",
           "weight", "share", "then", "to get");
    for (uint32_t i = 0; i < plan->member_count; i++)
        print_member(plan, &plan->members[i], width);
    puts("");
    print_moves(plan);
    for (uint32_t i = 0; i < plan->member_count; i++) {
        if (plan->members[i].to_get > 0)
            print_sources(plan, &plan->members[i]);
    }
    change_print_lines(stdout, &plan->warnings, "warning: ");
}

void change_print_summary(const struct change_plan *plan) {
    print_changes(plan);
    print_moves(plan);
    change_print_lines(stdout, &plan->warnings, "warning: ");
}

/* --- for programs ----------------------------------------------------------------------------- */

void change_print_json_lines(const char *name, const struct buffer *lines) {
    const char *line = (const char *)lines->data;
    size_t left = lines->size;
    printf(",\"%s\":[", name);
    while (left > 0) {
        const char *end = memchr(line, '\n', left);
        size_t size = end == NULL ? left : (size_t)(end - line);
        client_print_json(line, size);
        line += size + 1;
        left -= size < left ? size + 1 : size;
        fputs(left > 0 ? "," : "", stdout);
    }
    fputs("]", stdout);
}

static double share_of(uint32_t copies, uint32_t all) {
    return 100.0 * copies / all;
}

static void print_sizes(const struct change_plan *plan, const struct plan_member *row) {
    client_print_json_figure("bytes_to_get", plan->copy_bytes > 0 || row->to_get == 0,
                             plan->copy_bytes * row->to_get);
    client_print_json_figure("free_bytes", row->free_bytes > 0, row->free_bytes);
    fputs(",\"from\":[", stdout);
    for (uint32_t i = 0, count = 0; i < plan->member_count; i++) {
        struct bytes name = plan->members[i].member->name;
        if (!is_source(plan, row, i))
            continue;
        fputs(count++ > 0 ? "," : "", stdout);
        client_print_json((const char *)name.data, name.size);
    }
    fputs("]", stdout);
}

void change_print_json(const struct change_plan *plan) {
    struct buffer changes = {0};
    change_plan_describe(plan->now, &changes);
    printf("{\"version\":%llu,\"partitions\":%u,\"partitions_to_move\":%u,\"copies_to_make\":%u",
           (unsigned long long)plan->now->version, plan->now->partition_count, plan->moving,
           plan->to_get);
    change_print_json_lines("planned", &changes);
    change_print_json_lines("warnings", &plan->warnings);
    fputs(",\"nodes\":[", stdout);
    for (uint32_t i = 0; i < plan->member_count; i++) {
        const struct plan_member *row = &plan->members[i];
        fputs(i > 0 ? ",{\"name\":" : "{\"name\":", stdout);
        client_print_json((const char *)row->member->name.data, row->member->name.size);
        printf(",\"weight\":%u,\"share\":%.2f,\"share_then\":%.2f,\"copies_to_get\":%u"
               ",\"joins\":%s,\"leaves\":%s,\"down\":%s",
               row->member->weight, share_of(row->copies_now, plan->copies_now),
               share_of(row->copies_then, plan->copies_then), row->to_get,
               row->is_new ? "true" : "false", row->leaves ? "true" : "false",
               row->is_down ? "true" : "false");
        print_sizes(plan, row);
        putchar('}');
    }
    puts("]}");
    buffer_deinit(&changes);
}
