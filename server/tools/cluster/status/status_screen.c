#include "server/tools/cluster/status/status_screen.h"

#include "server/plan/amounts.h"
#include "server/plan/unused_centre.h"
#include "server/procedures/change/change_print.h"
#include "server/procedures/view/cluster_versions.h"
#include "server/tools/cluster/status/status_centres.h"
#include "server/tools/cluster/status/status_keyspaces.h"
#include "server/tools/cluster/status/status_waits.h"

#include <stdlib.h>
#include <string.h>

enum { NAME_WIDTH_MAX = 24, CELL_SIZE = 32, TO_DO_SIZE = 128, ROWS_AROUND_NODES = 4 };
enum {
    PAGE_NODES = 64,   /* rows, where there is no terminal */
    PAGE_UNWELL = 20,  /* the same, once they are too many for that */
    NAMES_SHOWN = 8,   /* of the nodes that are left out */
    REMARKS_SHOWN = 8, /* nodes whose remarks are */
};

static const char RED[] = "\033[31m", YELLOW[] = "\033[33m", PLAIN[] = "\033[0m";

/* A cell that has the width with and without colours. */
static void print_cell(const struct screen *screen, const char *text, int width,
                       const char *colour) {
    bool has_colour = screen->has_colours && colour != NULL;
    fprintf(screen->file, "%s%-*s%s", has_colour ? colour : "", width, text,
            has_colour ? PLAIN : "");
}

/* --- what may fail ---------------------------------------------------------------------------- */

static void write_allowance(const struct cluster_view *view, const struct tolerance *tolerance,
                            enum failure_unit unit, enum loss loss, char cell[CELL_SIZE]) {
    static const char *const NAMES[FAILURE_UNITS] = {"node", "host", "rack", "data centre"};
    uint32_t failures = tolerance->failures;
    if (failures == 0)
        snprintf(cell, CELL_SIZE, "%.3g %% %s",
                 100.0 * tolerance->partitions / view->partition_count,
                 loss == LOSES_COPIES ? "missing" : "stopped");
    else
        snprintf(cell, CELL_SIZE, "%u %s%s", failures - 1, NAMES[unit], failures == 2 ? "" : "s");
}

static void print_keyspace(const struct screen *screen, const struct cluster_view *view,
                           const struct keyspace_verdict *keyspace) {
    char name[NAME_WIDTH_MAX + 1];
    snprintf(name, sizeof name, "%.*s", (int)keyspace->config.name.size,
             (const char *)keyspace->config.name.data);
    if (keyspace->config.database != SCOPE_ALL_DATABASES)
        snprintf(name + strlen(name), sizeof name - strlen(name), " (db %d)",
                 (int)keyspace->config.database - SCOPE_DATABASE_0);
    bool is_partial[LOSSES];
    for (uint32_t loss = 0; loss < LOSSES; loss++)
        is_partial[loss] = status_centres_differ(view, keyspace, (enum loss)loss);
    for (uint32_t unit = 0; unit < FAILURE_UNITS; unit++) {
        if (!view->has_unit[unit])
            continue;
        fprintf(screen->file, "%-*s", NAME_WIDTH_MAX + 2, unit == FAILS_NODE ? name : "");
        for (uint32_t loss = 0; loss < LOSSES; loss++) {
            const struct tolerance *now = &keyspace->now[unit][loss];
            char cell[CELL_SIZE] = "partly stopped";
            if (!is_partial[loss])
                write_allowance(view, now, (enum failure_unit)unit, (enum loss)loss, cell);
            print_cell(screen, cell, loss + 1 == LOSSES ? 0 : 16,
                       now->failures == 0   ? RED
                       : now->failures == 1 ? YELLOW
                                            : NULL);
        }
        fputc('\n', screen->file);
    }
}

/* --- nodes ------------------------------------------------------------------------------------ */

static void add_to_do(char text[TO_DO_SIZE], const char *words, uint64_t count, const char *what) {
    size_t used = strlen(text);
    if (count > 0)
        snprintf(text + used, TO_DO_SIZE - used, "%s%s %llu %s%s", used > 0 ? ", " : "", words,
                 (unsigned long long)count, what, count == 1 ? "" : "s");
}

static void write_to_do(const struct node_view *node, char text[TO_DO_SIZE]) {
    text[0] = 0;
    add_to_do(text, "get", node->hints_due, "hint");
    add_to_do(text, "heal", node->damages, "damage");
    add_to_do(text, "get", node->not_held, "partition");
    uint32_t compared = node->to_compare > node->differing ? node->to_compare : node->differing;
    if (node->hints_due == 0 && node->not_held == 0) /* else they differ for that */
        add_to_do(text, "compare", compared, "partition");
}

static const char CENTRE_TITLE[] = "data centre";

/* 0: all nodes are in one data centre, so the column is left out. */
static int width_of_centres(const struct cluster_view *view) {
    size_t longest = strlen(CENTRE_TITLE);
    bool differ = false;
    for (uint32_t i = 0; i < view->node_count; i++) {
        size_t length = strlen(view->nodes[i].datacentre);
        longest = length > longest ? length : longest;
        differ |= strcmp(view->nodes[i].datacentre, view->nodes[0].datacentre) != 0;
    }
    return !differ ? 0 : longest < NAME_WIDTH_MAX ? (int)longest : NAME_WIDTH_MAX;
}

static void print_centre(FILE *file, const char *text, int width) {
    if (width > 0)
        fprintf(file, "%-*.*s  ", width, width, text);
}

static void print_node(const struct screen *screen, const struct cluster_view *view,
                       const struct node_view *node, int width, int centre_width, int state_width) {
    struct amount bytes = {"-"}, progress = {""};
    char hints[CELL_SIZE] = "-", to_do[TO_DO_SIZE];
    if (node->answers) {
        bytes = amount_of_bytes(node->bytes);
        snprintf(hints, sizeof hints, "%llu", (unsigned long long)node->hints_kept);
    }
    write_to_do(node, to_do);
    if (node->not_held > 0 || node->to_compare > 0)
        progress = amount_of_progress(node->filled_percent, node->seconds_left);
    fprintf(screen->file, "%-*.*s  ", width, width, node->name);
    print_centre(screen->file, node->datacentre[0] != 0 ? node->datacentre : "-", centre_width);
    print_cell(screen, node_state_name(node->state), state_width,
               node->state == STATE_UP ? NULL : RED);
    fprintf(screen->file, " %6.*f %%  %9s  %7s%s%s%s\n", share_decimals(view->node_count),
            node->share / 100.0, bytes.text, hints, to_do[0] == 0 ? "" : "  ", to_do,
            progress.text);
}

/* One line for all nodes that are well: how evenly they share the data. */
static void print_well_nodes(const struct screen *screen, const struct cluster_view *view,
                             uint32_t count) {
    uint64_t bytes[2] = {UINT64_MAX, 0}; /* the least and the most */
    uint32_t shares[2] = {UINT32_MAX, 0};
    for (uint32_t i = 0; i < view->node_count; i++) {
        const struct node_view *node = &view->nodes[i];
        if (!node_view_is_well(node))
            continue;
        bytes[0] = node->bytes < bytes[0] ? node->bytes : bytes[0];
        bytes[1] = node->bytes > bytes[1] ? node->bytes : bytes[1];
        shares[0] = node->share < shares[0] ? node->share : shares[0];
        shares[1] = node->share > shares[1] ? node->share : shares[1];
    }
    int decimals = share_decimals(view->node_count);
    fprintf(screen->file, "%u nodes are well, with shares of %.*f to %.*f %%, %s to %s\n", count,
            decimals, shares[0] / 100.0, decimals, shares[1] / 100.0,
            amount_of_bytes(bytes[0]).text, amount_of_bytes(bytes[1]).text);
}

/* "77 more are down: n24, n25 ...", of the nodes from this place on that are not well. */
static void print_left_out(FILE *file, const struct cluster_view *view, uint32_t first,
                           enum node_state state) {
    const char *names[NAMES_SHOWN];
    uint32_t count = 0;
    for (uint32_t i = first; i < view->node_count; i++) {
        const struct node_view *node = &view->nodes[view->by_name[i]];
        if (node->state == state && !node_view_is_well(node) && count++ < NAMES_SHOWN)
            names[count - 1] = node->name;
    }
    if (count == 0)
        return;
    fprintf(file, "%u more %s%s:", count, node_state_name(state),
            state == STATE_UP ? ", with something to do" : "");
    for (uint32_t i = 0; i < count && i < NAMES_SHOWN; i++)
        fprintf(file, " %s", names[i]);
    fputs(count > NAMES_SHOWN ? " ... (--all lists them)\n" : "\n", file);
}

static void print_nodes(const struct screen *screen, const struct cluster_view *view,
                        uint32_t rows) {
    uint32_t well = 0, longest = 4;
    int state_width = 10;
    for (uint32_t i = 0; i < view->node_count; i++) {
        uint32_t length = (uint32_t)strlen(view->nodes[i].name);
        int state = (int)strlen(node_state_name(view->nodes[i].state));
        state_width = state > state_width ? state : state_width;
        well += node_view_is_well(&view->nodes[i]);
        longest = length > longest ? length : longest;
    }
    int width = (int)(longest < NAME_WIDTH_MAX ? longest : NAME_WIDTH_MAX);
    bool folds = view->node_count > rows && well > 0;
    int centre_width = width_of_centres(view);
    if (!folds || well < view->node_count) {
        fprintf(screen->file, "%-*s  ", width, "node");
        print_centre(screen->file, CENTRE_TITLE, centre_width);
        fprintf(screen->file, "%-*s %8s  %9s  %7s  still to do\n", state_width, "state", "share",
                "bytes", "hints");
    }
    uint32_t place = 0;
    for (uint32_t left = rows; place < view->node_count && left > 0; place++) {
        const struct node_view *node = &view->nodes[view->by_name[place]];
        if (folds && node_view_is_well(node))
            continue;
        print_node(screen, view, node, width, centre_width, state_width);
        left--;
    }
    /* The gravest first. */
    for (uint32_t state = STATE_DOWN + 1; state-- > 0;)
        print_left_out(screen->file, view, place, (enum node_state)state);
    if (folds)
        print_well_nodes(screen, view, well);
}

/* Whether another node said the same before. */
static bool is_repeated(const struct cluster_view *view, uint32_t place) {
    const char *problem = view->nodes[view->by_name[place]].problem;
    for (uint32_t i = 0; i < place; i++) {
        if (strcmp(view->nodes[view->by_name[i]].problem, problem) == 0)
            return true;
    }
    return false;
}

static void print_warnings(FILE *file, const char *name, const struct node_answer *answer) {
    const struct node_info *info = &answer->info;
    if (answer->kind != NODE_ANSWERED)
        return;
    /* The verdict names such a clock, which is also why updates pass it over. */
    bool is_alone = info_word(info->clock_problem)[0] != 0;
    if (!is_alone && info_word(info->clock_warning)[0] != 0)
        fprintf(file, "%s: warning: %s\n", name, info->clock_warning.text);
    if (!is_alone && info->is_slow.number == 1)
        fprintf(file,
                "%s: warning: it is slow to answer other nodes or cannot write, so updates pass it "
                "over\n",
                name);
    if (answer->info.values_set_aside.number > 0)
        fprintf(file,
                "%s: warning: has taken old values for deleted: see `dunlin backup set-aside`\n",
                name);
    if ((info_word(info->placement_warning)[0] != 0) || (info_word(info->founding_warning)[0] != 0))
        return; /* which is the node's problem */
    if (info_is_zero(info->write_floor_valid))
        fprintf(
            file,
            "%s: is new, restored or damaged, and serves only keys whose replicas it has all met\n",
            name);
}

/* The lines about the moves may have the same reason. */
static void print_read_obstacle(FILE *file, const char *name, const struct node_answer *answer) {
    const char *reads = info_word(answer->info.reads_wait_for);
    if (answer->kind == NODE_ANSWERED && reads[0] != 0 &&
        strcmp(reads, info_word(answer->info.move_waits_for)) != 0)
        fprintf(file, "%s: %s\n", name, reads);
}

static void print_upkeep(FILE *file, const char *name, const struct node_info *info) {
    unsigned long long mismatches = info->tree_mismatches.number;
    unsigned long long left = info->partitions_to_scrub.number;
    unsigned long long checkpoints = info->checkpoints.number;
    if (checkpoints > 0)
        fprintf(file,
                "%s: keeps the disk space of %llu checkpoint%s: see `dunlin checkpoint list`\n",
                name, checkpoints, checkpoints == 1 ? "" : "s");
    if (mismatches > 0)
        fprintf(file,
                "%s: warning: has found %llu wrong Merkle tree%s since it started: check its "
                "memory and disk\n",
                name, mismatches, mismatches == 1 ? "" : "s");
    if (left > 0)
        fprintf(file, "%s: is scrubbing, with %llu partition%s left\n", name, left,
                left == 1 ? "" : "s");
}

static void print_repair(FILE *file, const char *name, const struct node_info *info) {
    unsigned long long trees = info->trees_to_repair.number;
    unsigned long long leaves = info->leaves_to_repair.number;
    unsigned long long timeouts = info->tree_timeouts.number;
    if (leaves > 0)
        fprintf(file, "%s: is repairing, with %llu Merkle tree%s and at least %llu %s left\n", name,
                trees, trees == 1 ? "" : "s", leaves, leaves == 1 ? "leaf" : "leaves");
    if (timeouts > 0)
        fprintf(file, "%s: has given up %llu stalled anti-entropy session%s since it started\n",
                name, timeouts, timeouts == 1 ? "" : "s");
}

static void print_missing_centre(FILE *file, const struct cluster_view *view,
                                 const struct node_view *node) {
    struct buffer line = {0};
    for (uint32_t i = 0; i < view->keyspace_count && line.size == 0; i++)
        unused_centre_warn_of_none(&view->keyspaces[i].config, 1, bytes_of_text(node->name),
                                   bytes_of_text(node->datacentre), &line);
    change_print_lines(file, &line, "warning: ");
    buffer_deinit(&line);
}

/* What a node says of itself, or why it does not answer. */
static void print_remarks(FILE *file, const struct cluster_view *view, uint32_t place) {
    const struct node_view *node = &view->nodes[view->by_name[place]];
    if (node->problem[0] != 0 && node->state != STATE_DOWN && !node->has_lone_clock &&
        !node->awaits_founding && !is_repeated(view, place))
        fprintf(file, "%s: %s\n", node->name, node->problem);
    print_missing_centre(file, view, node);
    print_warnings(file, node->name, &view->answers[view->by_name[place]]);
    print_upkeep(file, node->name, &view->answers[view->by_name[place]].info);
    print_repair(file, node->name, &view->answers[view->by_name[place]].info);
    print_read_obstacle(file, node->name, &view->answers[view->by_name[place]]);
}

/* In a large cluster hundreds may say the same. That keys are lost is never left out. */
static void print_problems(const struct screen *screen, const struct cluster_view *view) {
    uint32_t most =
        screen->shows_all || view->node_count <= PAGE_NODES ? UINT32_MAX : REMARKS_SHOWN;
    uint32_t count = 0;
    for (uint32_t i = 0; i < view->node_count; i++) {
        char *text = NULL;
        size_t size = 0;
        FILE *memory = open_memstream(&text, &size);
        CHECK(memory != NULL);
        print_remarks(memory, view, i);
        CHECK(fclose(memory) == 0);
        if (size > 0 && count++ < most)
            fputs(text, screen->file);
        free(text);
    }
    if (count > most)
        fprintf(screen->file, "%u more nodes have remarks (--all lists them)\n", count - most);
}

/* One line for the cluster, from the node that has waited longest. */
static void print_expiry(const struct screen *screen, const struct cluster_view *view) {
    const char *reason = "";
    uint64_t longest = 0;
    for (uint32_t i = 0; i < view->node_count; i++) {
        const struct node_answer *answer = &view->answers[i];
        if (answer->kind != NODE_ANSWERED || info_word(answer->info.expiry_waits_for)[0] == 0 ||
            answer->info.expiry_lag_seconds.number < longest)
            continue;
        longest = answer->info.expiry_lag_seconds.number;
        reason = answer->info.expiry_waits_for.text;
    }
    if (reason[0] != 0)
        fprintf(screen->file, "warning: expired keys have kept their space for %llu s: %s%s\n",
                (unsigned long long)longest, reason, status_waits_remedy(reason));
}

/* One line for the cluster, about the disk that will be full first. */
static void print_disk_forecast(const struct screen *screen, const struct cluster_view *view) {
    const struct node_view *first = cluster_view_first_full(view);
    if (first != NULL)
        fprintf(screen->file,
                "warning: until they are removed, the disks last about %s: %s is full first, and "
                "grows by %s a second\n",
                amount_of_seconds(first->disk_lasts_seconds).text, first->name,
                amount_of_bytes(first->disk_growth).text);
}

static void print_waits(const struct screen *screen, const struct cluster_view *view) {
    struct buffer waits = {0};
    status_waits_explain(view, &waits);
    change_print_lines(screen->file, &waits, "");
    buffer_deinit(&waits);
}

static uint32_t rows_for_nodes(const struct screen *screen, const struct cluster_view *view,
                               uint32_t used) {
    if (screen->shows_all)
        return UINT32_MAX;
    if (screen->rows == 0)
        return view->node_count <= PAGE_NODES ? PAGE_NODES : PAGE_UNWELL;
    return screen->rows > used ? screen->rows - used : 1;
}

void status_screen_print(const struct screen *screen, const struct cluster_view *view) {
    status_verdict_print(screen, view);
    if (view->state == CLUSTER_UNREACHABLE)
        return;
    if (view->cluster_id[0] != 0)
        fprintf(screen->file, "Cluster identity: %s\n", view->cluster_id);
    cluster_versions_print(screen->file, view);
    uint32_t used = ROWS_AROUND_NODES + 5 + status_keyspaces_print(screen->file, view);
    fprintf(screen->file, "\n%-*s%-16s%-16s%s\n", NAME_WIDTH_MAX + 2, "may still fail before",
            "reads stop", "writes stop", "data is lost");
    for (uint32_t i = 0; i < view->keyspace_count; i++) {
        print_keyspace(screen, view, &view->keyspaces[i]);
        for (uint32_t unit = 0; unit < FAILURE_UNITS; unit++)
            used += view->has_unit[unit];
    }
    fputc('\n', screen->file);
    print_nodes(screen, view, rows_for_nodes(screen, view, used));
    print_problems(screen, view);
    print_expiry(screen, view);
    print_disk_forecast(screen, view);
    print_waits(screen, view);
    change_print_lines(screen->file, &view->settings, "warning: ");
    if (view->moves_wait.size > 0)
        fprintf(screen->file, "\n%.*s", (int)view->moves_wait.size,
                (const char *)view->moves_wait.data);
}
