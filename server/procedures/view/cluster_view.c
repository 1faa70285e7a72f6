#include "server/procedures/view/cluster_view.h"

#include "engine/base/text.h"
#include "server/procedures/view/cluster_copies.h"
#include "server/procedures/view/cluster_versions.h"
#include "server/procedures/view/differing_settings.h"
#include "server/procedures/view/map_votes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LOOKS_MAX = 4, LOOK_AGAIN_MILLISECONDS = 1000 };

/* --- who belongs to it ------------------------------------------------------------------------ */

/* The members and their preference lists, as the first seed tells them that answers. */
static bool take_lists(struct tool *tool, struct cluster_view *view, const char *const *seeds,
                       uint32_t seed_count) {
    STEPS(uint32_t i;) {
        for (; my->i < seed_count; my->i++) {
            AWAIT(ask_nodes(tool, &seeds[my->i], 1, 0, &view->lists));
            snprintf(view->problem, sizeof view->problem, "%s", view->lists.problem.sentence);
            if (!cluster_versions_is_too_old(&view->lists, seeds[my->i], view->problem,
                                             sizeof view->problem) &&
                view->lists.kind == NODE_ANSWERED) {
                view->problem[0] = 0;
                view->seed = strdup(seeds[my->i]);
                CHECK(view->seed != NULL);
                return true;
            }
            node_answer_free(&view->lists);
        }
    }
    return false;
}

static int compare_names(const void *left, const void *right, void *context) {
    const struct node_view *nodes = context;
    return strverscmp(nodes[*(const uint32_t *)left].name, nodes[*(const uint32_t *)right].name);
}

/* Returns their addresses, in a list that the caller frees. */
static const char **list_members(struct cluster_view *view) {
    const redisReply *members = view->lists.members;
    view->node_count = (uint32_t)members->elements;
    view->partition_count = (uint32_t)view->lists.info.partitions.number;
    view->nodes = calloc(view->node_count, sizeof *view->nodes);
    view->by_name = calloc(view->node_count, sizeof *view->by_name);
    view->answers = calloc(view->node_count, sizeof *view->answers);
    const char **addresses = calloc(view->node_count, sizeof *addresses);
    CHECK(view->nodes != NULL && view->by_name != NULL && view->answers != NULL &&
          addresses != NULL);
    for (uint32_t i = 0; i < view->node_count; i++) {
        struct node_view *node = &view->nodes[i];
        node->name = map_text(members->element[i], "name");
        const char *address = map_text(members->element[i], "address");
        /* A node on a wildcard knows only its port. */
        node->address = addresses[i] = address[0] == ':' ? view->seed : address;
        node->rack = map_text(members->element[i], "rack");
        node->datacentre = map_text(members->element[i], "datacentre");
        view->by_name[i] = i;
    }
    qsort_r(view->by_name, view->node_count, sizeof *view->by_name, compare_names, view->nodes);
    return addresses;
}

/* --- who of them serves ----------------------------------------------------------------------- */

static uint64_t map_version(const struct node_answer *answer) {
    return answer->info.map_version.number;
}

static bool is_full_of_hints(const struct node_info *info) {
    return !copies_has_room_for_hints(info->hint_bytes.number, info->hint_bytes_max.number);
}

static bool is_short_of_memory(const struct node_info *info) {
    return strstr(info_word(info->not_ready_reason), "short of memory") != NULL;
}

static void take_figures(struct cluster_view *view, uint32_t member) {
    struct node_view *node = &view->nodes[member];
    const struct node_info *info = &view->answers[member].info;
    node->answers = true;
    /* Once a map says who the members are, nodes learn of a change one after the other. */
    bool has_map = map_version(&view->lists) > 1 || map_version(&view->answers[member]) > 1;
    const struct node_answer *answer = &view->answers[member];
    node->agrees = info->partitions.number == view->partition_count &&
                   (has_map || answer->is_brief || answer->members->elements == view->node_count);
    node->is_short_of_memory = is_short_of_memory(info);
    node->is_full_of_hints = is_full_of_hints(info);
    node->uptime_seconds = info->uptime_in_seconds.number;
    node->clients = info->connected_clients.number;
    node->keys = info->keys_held.number;
    node->bytes = node_info_stored_bytes(info);
    node->hints_kept = info->hints_pending.number;
    node->not_held = (uint32_t)info->partitions_not_held.number;
    node->to_compare = (uint32_t)info->partitions_to_compare.number;
    node->filled_percent = info->filled_percent.number;
    node->seconds_left = info->filled_in_seconds.number;
    node->damages = info->damages.number;
    node->damages_lost = info->damages_beyond_healing.number;
    node->partitions_with_holes = info->partitions_with_holes.number;
    node->partitions_with_losses = info->partitions_with_losses.number;
    node->blocks_unreadable = info->blocks_unreadable.number;
    node->blocks_bad = info->blocks_bad.number;
    node->disk_growth = info->disk_growth_bytes.number;
    node->disk_lasts_seconds = info->disk_lasts_seconds.number;
}

static bool is_outvoted(const struct node_info *info) {
    return info->settings_outvoted.number != 0;
}

/* As the node itself sees it. */
static enum node_state own_state(struct node_view *node, const struct node_info *info) {
    const char *store = info_word(info->store_state);
    const struct info_value *const problems[] = {&info->clock_problem, &info->settings_problem,
                                                 &info->placement_warning, &info->store_problem,
                                                 &info->founding_warning};
    node->problem[0] = 0;
    for (size_t i = 0; node->problem[0] == 0 && i < sizeof problems / sizeof *problems; i++) {
        snprintf(node->problem, sizeof node->problem, "%s", info_word(*problems[i]));
        node->has_lone_clock = problems[i] == &info->clock_problem && node->problem[0] != 0;
        node->awaits_founding = problems[i] == &info->founding_warning && node->problem[0] != 0;
    }
    if (node->problem[0] == 0 && node->is_short_of_memory)
        snprintf(node->problem, sizeof node->problem, "is short of memory, and refuses writes");
    if (!node->agrees || is_outvoted(info))
        return STATE_OTHER_SETTINGS;
    if (info->loading.number != 0)
        return STATE_STARTING;
    if (strcmp(store, "full") == 0)
        return STATE_DISK_FULL;
    return strcmp(store, "ok") == 0 || strcmp(store, "troubled") == 0 ? STATE_UP : STATE_DISK_FAILS;
}

static bool serves(const struct node_view *node) {
    return node->state == STATE_UP || node->state == STATE_DISK_FULL ||
           node->state == STATE_DISK_FAILS;
}

uint32_t cluster_view_find(const struct cluster_view *view, const char *name) {
    uint32_t low = 0, high = view->node_count;
    while (low < high) {
        uint32_t middle = (low + high) / 2;
        int order = strverscmp(view->nodes[view->by_name[middle]].name, name);
        if (order == 0)
            return view->by_name[middle];
        if (order < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return view->node_count;
}

/* While members change, a node may know others than the one that told the members. */
static void take_relations(struct cluster_view *view) {
    view->relations = calloc((size_t)view->node_count * view->node_count, sizeof *view->relations);
    CHECK(view->relations != NULL);
    for (uint32_t from = 0; from < view->node_count; from++) {
        const struct node_answer *answer = &view->answers[from];
        if (answer->kind != NODE_ANSWERED)
            continue;
        for (uint32_t to = 0; to < view->node_count; to++)
            cluster_view_told(view, from, to)->is_reached = answer->is_brief;
        for (size_t i = 0; i < answer->members->elements; i++) {
            const redisReply *row = answer->members->element[i];
            uint32_t to = cluster_view_find(view, map_text(row, "name"));
            if (to < view->node_count)
                *cluster_view_told(view, from, to) =
                    (struct relation){.is_reached = map_number(row, "reached") != 0,
                                      .hints = map_number(row, "hints")};
        }
    }
}

static bool reaches(const struct cluster_view *view, uint32_t from, uint32_t to) {
    return cluster_view_told(view, from, to)->is_reached;
}

static bool are_apart(const struct cluster_view *view, uint32_t one, uint32_t other) {
    return serves(&view->nodes[one]) && serves(&view->nodes[other]) &&
           !(reaches(view, one, other) && reaches(view, other, one));
}

/* Leaves out the node that reaches the fewest others, again and again, until all that are left
 * reach one another. */
static void leave_out_cut_off(struct cluster_view *view) {
    uint32_t *unreached = calloc(view->node_count, sizeof *unreached);
    CHECK(unreached != NULL);
    for (uint32_t i = 0; i < view->node_count; i++) {
        for (uint32_t j = 0; j < view->node_count; j++)
            unreached[i] += are_apart(view, i, j);
    }
    for (;;) {
        uint32_t worst = 0;
        for (uint32_t i = 1; i < view->node_count; i++)
            worst = unreached[i] > unreached[worst] ? i : worst;
        if (unreached[worst] == 0)
            break;
        for (uint32_t i = 0; i < view->node_count; i++)
            unreached[i] -= are_apart(view, i, worst);
        unreached[worst] = 0;
        view->nodes[worst].state = STATE_CUT_OFF;
    }
    free(unreached);
}

static bool is_reached_by_others(const struct cluster_view *view, uint32_t member) {
    for (uint32_t i = 0; i < view->node_count; i++) {
        if (serves(&view->nodes[i]) && reaches(view, i, member))
            return true;
    }
    return false;
}

static void read_cluster_id(const struct node_answer *answer, char id[CLUSTER_ID_SIZE]) {
    snprintf(id, CLUSTER_ID_SIZE, "%s",
             answer->kind == NODE_ANSWERED ? info_word(answer->info.cluster_id) : "");
}

/* The seed's, unless most members have another one. */
static void find_cluster_id(struct cluster_view *view) {
    read_cluster_id(&view->lists, view->cluster_id);
    for (uint32_t i = 0; i < view->node_count; i++) {
        char id[CLUSTER_ID_SIZE], other[CLUSTER_ID_SIZE];
        read_cluster_id(&view->answers[i], id);
        if (id[0] == 0 || strcmp(id, view->cluster_id) == 0)
            continue;
        uint32_t same = 0;
        for (uint32_t j = 0; j < view->node_count; j++) {
            read_cluster_id(&view->answers[j], other);
            same += strcmp(id, other) == 0;
        }
        if (view->cluster_id[0] == 0 || 2 * same > view->node_count)
            memcpy(view->cluster_id, id, sizeof id);
    }
}

static void check_cluster_id(struct cluster_view *view, uint32_t member) {
    struct node_view *node = &view->nodes[member];
    char id[CLUSTER_ID_SIZE];
    read_cluster_id(&view->answers[member], id);
    if (id[0] == 0 || strcmp(id, view->cluster_id) == 0)
        return;
    node->state = STATE_OTHER_CLUSTER;
    node->agrees = false;
    snprintf(node->problem, sizeof node->problem,
             "the node at %s has the data of cluster %s: correct the address, or start it with an "
             "empty directory",
             node->address, id);
}

static void judge_nodes(struct cluster_view *view) {
    find_cluster_id(view);
    for (uint32_t i = 0; i < view->node_count; i++) {
        struct node_view *node = &view->nodes[i];
        struct node_answer *answer = &view->answers[i];
        if (answer->kind == NODE_ANSWERED) {
            take_figures(view, i);
            node->state = own_state(node, &answer->info);
            check_cluster_id(view, i);
            node->has_disk_fault =
                node->state == STATE_DISK_FULL || node->state == STATE_DISK_FAILS;
            differing_settings_add(&view->settings, answer->settings);
            continue;
        }
        node->state = answer->kind == NODE_REFUSED ? STATE_REFUSES : STATE_DOWN;
        snprintf(node->problem, sizeof node->problem, "%s", answer->problem.sentence);
    }
    cluster_versions_judge(view);
    leave_out_cut_off(view);
    for (uint32_t i = 0; i < view->node_count; i++) {
        if (view->nodes[i].state == STATE_DOWN && is_reached_by_others(view, i))
            view->nodes[i].state = STATE_SILENT;
    }
}

/* --- keyspaces -------------------------------------------------------------------------------- */

static uint8_t greater(uint8_t left, uint64_t right) {
    return right > left ? (uint8_t)right : left;
}

static enum quorum_place stricter(enum quorum_place left, uint64_t right) {
    return right > left && right < QUORUM_PLACES ? (enum quorum_place)right : left;
}

/* Nodes may differ in quorums, and each uses its own: the most demanding ones count. */
static void add_keyspaces(struct cluster_view *view, const redisReply *keyspaces) {
    for (uint32_t i = 0; i < view->keyspace_count && i < keyspaces->elements; i++) {
        struct keyspace_config *config = &view->keyspaces[i].config;
        const redisReply *told = keyspaces->element[i];
        config->r = greater(config->r, map_number(told, "r"));
        config->w = greater(config->w, map_number(told, "w"));
        config->dw = greater(config->dw, map_number(told, "dw"));
        config->pr = greater(config->pr, map_number(told, "pr"));
        config->pw = greater(config->pw, map_number(told, "pw"));
        config->r_place = stricter(config->r_place, map_number(told, "r_place"));
        config->w_place = stricter(config->w_place, map_number(told, "w_place"));
        config->sloppy = config->sloppy && map_number(told, "sloppy") != 0;
        config->strict = config->strict || map_number(told, "strict") != 0;
        config->linearizable = config->linearizable || map_number(told, "linearizable") != 0;
        /* Quorums ask only whether there are any. */
        config->centres.count = config->centres.count > 0 || map_number(told, "datacentres") > 0;
    }
}

/* Under the first map each node goes by its file. The nodes themselves compare only the keyspaces
 * that both have. */
static void check_keyspace_count(struct cluster_view *view, uint32_t member) {
    const struct node_answer *answer = &view->answers[member];
    struct node_view *node = &view->nodes[member];
    if (node->problem[0] == 0 && map_version(answer) == 1 && map_version(&view->lists) == 1 &&
        answer->info.cluster_version.number != 0 && view->lists.info.cluster_version.number != 0 &&
        answer->keyspaces->elements != view->lists.keyspaces->elements)
        (void)snprintf(node->problem, sizeof node->problem,
                       "has other `keyspaces` in its file than the node that was asked");
}

static void take_keyspaces(struct cluster_view *view) {
    const redisReply *keyspaces = view->lists.keyspaces;
    for (uint32_t i = 0; i < keyspaces->elements && i < NODE_KEYSPACES_MAX; i++) {
        const redisReply *told = keyspaces->element[i];
        view->keyspaces[i].config = (struct keyspace_config){
            .name = bytes_of_text(map_text(told, "name")),
            .prefix = node_answer_scope(told).prefix,
            .database = node_answer_scope(told).database,
            .n = (uint8_t)map_number(told, "n"),
            .places = (uint16_t)map_number(told, "places"),
            .sloppy = true,
        };
        view->keyspace_count = i + 1;
    }
    add_keyspaces(view, keyspaces);
    for (uint32_t i = 0; i < view->node_count; i++) {
        if (!serves(&view->nodes[i]))
            continue;
        add_keyspaces(view, view->answers[i].keyspaces);
        check_keyspace_count(view, i);
    }
}

static void judge_keyspaces(struct cluster_view *view) {
    for (uint32_t i = 0; i < view->keyspace_count; i++) {
        for (enum failure_unit unit = 0; unit < FAILURE_UNITS; unit++) {
            if (view->has_unit[unit] || unit == view->unit)
                verdict_judge(&view->keyspaces[i], &view->copies, unit);
        }
    }
}

/* --- the whole -------------------------------------------------------------------------------- */

bool node_view_has_lost(const struct node_view *node) {
    return node->damages_lost + node->partitions_with_losses + node->blocks_bad > 0;
}

bool node_view_is_well(const struct node_view *node) {
    return node->state == STATE_UP && node->problem[0] == 0 && node->hints_due == 0 &&
           node->not_held == 0 && node->differing == 0 && node->damages == 0 &&
           node->partitions_with_holes == 0 && !node_view_has_lost(node);
}

const struct node_view *cluster_view_first_full(const struct cluster_view *view) {
    const struct node_view *first = NULL;
    for (uint32_t i = 0; i < view->node_count; i++) {
        const struct node_view *node = &view->nodes[i];
        if (node->disk_growth > 0 &&
            (first == NULL || node->disk_lasts_seconds < first->disk_lasts_seconds))
            first = node;
    }
    return first;
}

const struct keyspace_config *cluster_view_short_of_hosts(const struct cluster_view *view) {
    for (uint32_t i = 0; view->node_count > 1 && i < view->keyspace_count; i++) {
        if (view->keyspaces[i].config.n > view->copies.ring.list_size)
            return &view->keyspaces[i].config;
    }
    return NULL;
}

static enum cluster_state judge(const struct cluster_view *view) {
    enum cluster_state state = view->map_is_stuck || cluster_view_short_of_hosts(view) != NULL
                                   ? CLUSTER_DEGRADED
                                   : CLUSTER_HEALTHY;
    for (uint32_t i = 0; i < view->node_count; i++) {
        if (!node_view_is_well(&view->nodes[i]))
            state = CLUSTER_DEGRADED;
    }
    for (uint32_t i = 0; i < view->keyspace_count; i++) {
        if (verdict_is_at_risk(&view->keyspaces[i], view->unit))
            state = CLUSTER_AT_RISK;
    }
    return view->map_awaits_voter ? CLUSTER_AT_RISK : state;
}

/* A node with the newest map, when that is newer than the seed's; else null. What such a node says
 * does not fit the seed's members and lists. */
static const struct node_view *find_newer_map(const struct cluster_view *view) {
    const struct node_view *found = NULL;
    uint64_t newest = map_version(&view->lists);
    for (uint32_t i = 0; i < view->node_count; i++) {
        if (view->nodes[i].agrees && map_version(&view->answers[i]) > newest) {
            newest = map_version(&view->answers[i]);
            found = &view->nodes[i];
        }
    }
    return found;
}

/* The address of another node, when the seed has an old map or other settings than most; else
 * null. */
static char *better_seed(const struct cluster_view *view) {
    const struct node_view *newer = find_newer_map(view);
    if (newer != NULL)
        return strdup(newer->address);
    for (uint32_t i = 0; i < view->node_count && is_outvoted(&view->lists.info); i++) {
        if (view->answers[i].kind == NODE_ANSWERED && !is_outvoted(&view->answers[i].info))
            return strdup(view->nodes[i].address);
    }
    return NULL;
}

static bool take_nodes(struct tool *tool, struct cluster_view *view, const char *const *seeds,
                       uint32_t seed_count) {
    bool has_lists;
    STEPS(const char **addresses;) {
        *view = (struct cluster_view){.state = CLUSTER_UNREACHABLE};
        AWAIT(has_lists = take_lists(tool, view, seeds, seed_count));
        if (!has_lists)
            return false;
        my->addresses = list_members(view);
        AWAIT(ask_nodes(tool, my->addresses, view->node_count, view->node_count, view->answers));
    }
    free(my->addresses);
    take_relations(view);
    judge_nodes(view);
    return true;
}

static void take_once(struct tool *tool, struct cluster_view *view, const char *const *seeds,
                      uint32_t seed_count) {
    bool is_taken;
    VOID_STEPS(char *seed;) {
        AWAIT(is_taken = take_nodes(tool, view, seeds, seed_count));
        my->seed = is_taken ? better_seed(view) : NULL;
        if (my->seed != NULL) {
            cluster_view_free(view);
            AWAIT(is_taken = take_nodes(tool, view, (const char *const *)&my->seed, 1));
            free(my->seed);
            view->is_changing = !is_taken; /* it may have left just now */
        }
    }
    if (!is_taken)
        return;
    take_keyspaces(view);
    if (find_newer_map(view) != NULL || !cluster_copies_take(view)) {
        cluster_view_free(view);
        view->state = CLUSTER_UNREACHABLE;
        view->is_changing = true;
        snprintf(view->problem, sizeof view->problem, "the members change just now: ask again");
        return;
    }
    for (enum failure_unit unit = 0; unit < FAILURE_UNITS; unit++)
        view->has_unit[unit] = copies_have_unit(&view->copies, unit);
    judge_keyspaces(view);
    map_votes_judge(view);
    view->state = judge(view);
}

/* Nothing is wrong but that copies differ. */
static bool only_differs(const struct cluster_view *view) {
    bool differs = false;
    for (uint32_t i = 0; i < view->node_count; i++) {
        struct node_view node = view->nodes[i];
        differs = differs || node.differing > 0;
        node.differing = 0;
        if (!node_view_is_well(&node))
            return false;
    }
    return differs;
}

/* Owners remove tombstones one after the other. For a moment their copies differ, which means
 * nothing. Nor do members change for longer than a moment. */
void cluster_view_take(struct tool *tool, struct cluster_view *view, const char *const *seeds,
                       uint32_t seed_count) {
    VOID_STEPS(uint32_t looks;) {
        AWAIT(take_once(tool, view, seeds, seed_count));
        for (; my->looks < LOOKS_MAX && (only_differs(view) || view->is_changing); my->looks++) {
            cluster_view_free(view);
            AWAIT(tool_pause(tool, LOOK_AGAIN_MILLISECONDS));
            AWAIT(take_once(tool, view, seeds, seed_count));
        }
    }
}

/* The replicas of a key are on different hosts, so the settings allow as many of those to fail. */
void cluster_view_judge_hosts(struct cluster_view *view) {
    if (view->state == CLUSTER_UNREACHABLE)
        return;
    view->unit = FAILS_HOST;
    judge_keyspaces(view);
    view->state = judge(view);
}

void cluster_view_free(struct cluster_view *view) {
    for (uint32_t i = 0; i < view->node_count; i++)
        node_answer_free(&view->answers[i]);
    node_answer_free(&view->lists);
    copies_deinit(&view->copies);
    buffer_deinit(&view->moves_wait);
    buffer_deinit(&view->settings);
    free(view->seed);
    free(view->nodes);
    free(view->by_name);
    free(view->answers);
    free(view->relations);
    *view = (struct cluster_view){0};
}

bool cluster_may_lose_a_node(const struct cluster_view *view) {
    for (uint32_t i = 0; i < view->node_count; i++) {
        if (view->nodes[i].has_lone_clock)
            return false;
    }
    return !view->map_is_stuck &&
           (view->state == CLUSTER_HEALTHY || view->state == CLUSTER_DEGRADED);
}

/* --- names ------------------------------------------------------------------------------------ */

const char *cluster_state_name(enum cluster_state state) {
#define STATE_TEXT(name, text, code) [name] = text,
    static const char *const NAMES[] = {CLUSTER_STATES(STATE_TEXT)};
    return NAMES[state];
}

int cluster_state_exit_code(enum cluster_state state) {
#define STATE_CODE(name, text, code) [name] = code,
    static const int CODES[] = {CLUSTER_STATES(STATE_CODE)};
    return CODES[state];
}

const char *node_state_name(enum node_state state) {
#define NODE_STATE_TEXT(name, text) [name] = text,
    static const char *const NAMES[] = {NODE_STATES(NODE_STATE_TEXT)};
    return NAMES[state];
}

const char *cluster_unit_name(const struct cluster_view *view, enum failure_unit unit,
                              uint32_t number) {
    static const char *const FIELDS[FAILURE_UNITS] = {"name", "host", "rack", "datacentre"};
    return map_text(view->lists.members->element[number], FIELDS[unit]);
}
