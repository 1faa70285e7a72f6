#include "server/tools/cluster/upgrade_command.h"

#include "engine/base/hash.h"
#include "engine/base/min_max.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/peer_message.h"
#include "server/client/change_client.h"
#include "server/options/options.h"
#include "server/subcommand.h"
#include "server/text/json_values.h"
#include "server/tools/cluster/upgrade_notice.h"
#include "server/tools/cluster/view/cluster_options.h"
#include "server/tools/cluster/view/cluster_versions.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

static const char USAGE[] =
    "usage: dunlin cluster upgrade [--check] [--keep-dw KEYSPACE] [--wait [TIME]] [OPTIONS]\n"
    "\n"
    "Raises the cluster's version, once every member runs a program that speaks a newer one.\n"
    "That switches the new features on. Until then any node can go back to the older program;\n"
    "afterwards none can. All members must be up.\n"
    "\n"
    "It first prints what changes, and what that costs. Keyspaces with dw=0 get dw=w, so that a\n"
    "power cut loses no acknowledged write. Use --check to read that before you decide.\n"
    "\n" OPTIONS_HERE "\n"
    "exit code:\n"
    "  0  it is raised, could be (--check), or is the newest already\n"
    "  1  no node answers, or the members have not agreed\n"
    "  2  wrong usage\n"
    "  3  some members are down or run an older program: nothing has changed\n"
    "\n"
    "examples:\n"
    "  dunlin cluster upgrade --check\n"
    "  dunlin cluster upgrade --keep-dw default\n"
    "  dunlin cluster upgrade --address 10.0.0.1:7000 --wait 5m\n";

enum { EXIT_NOT_READY = 3, PAUSE_MILLISECONDS = 200, SPREAD_MILLISECONDS = 10000 };

enum outcome { OUTCOME_NEWEST, OUTCOME_READY, OUTCOME_RAISED, OUTCOME_NOT_READY, OUTCOME_FAILED };
static const char *const OUTCOME_NAMES[] = {"newest", "ready", "raised", "not ready", "failed"};

/* The names of the keyspaces that keep `dw: 0`. */
struct kept_keyspaces {
    struct bytes names[MAP_KEYSPACES_MAX];
    uint32_t count;
};

struct upgrade {
    struct change_client client;
    struct cluster_view view;
    uint32_t before; /* the version that the map had */
    uint32_t target; /* the newest that this program and some member speak */
    bool went_by_files;
    const struct kept_keyspaces *kept;
    struct upgrade_notice notice;
    enum outcome outcome;
};

/* Members that are given up, and newcomers that never came, are not waited for. */
static bool is_obstacle(const struct upgrade *upgrade, uint32_t node) {
    const struct cluster_map *map = upgrade->client.map;
    uint32_t spoken = cluster_versions_spoken(&upgrade->view.answers[node]);
    uint16_t place = cluster_map_find(map, hash64(bytes_of_text(upgrade->view.nodes[node].name)));
    if (place == MAP_MEMBER_NONE)
        return false;
    const struct map_member *member = &cluster_map_contents(map)->members[place];
    bool is_away = member->standing == STANDING_LOST || map_member_is_absent(member);
    return spoken < upgrade->target && !(spoken == 0 && is_away);
}

static enum outcome fail(struct upgrade *upgrade, const char *sentence) {
    struct client_problem *problem = &upgrade->client.node.problem;
    (void)snprintf(problem->sentence, sizeof problem->sentence, "%.*s",
                   (int)sizeof problem->sentence - 1, sentence);
    return OUTCOME_FAILED;
}

static void ask_all(struct upgrade *upgrade) {
    const struct cluster_access *access = upgrade->client.access;
    cluster_view_free(&upgrade->view);
    cluster_view_take(&upgrade->view, access->addresses, access->count);
}

static bool have_same_keyspaces(const struct map_contents *left, const struct map_contents *right) {
    bool are_same = left->keyspace_count == right->keyspace_count;
    for (uint32_t i = 0; are_same && i < left->keyspace_count; i++) {
        struct keyspace_config one = left->keyspaces[i], other = right->keyspaces[i];
        one.new_clusters_only = other.new_clusters_only;
        are_same = keyspace_compare(&one, &other) == 0 && keyspace_configs_are_equal(&one, &other);
    }
    return are_same;
}

/* The first change of the map would give all members the keyspaces of the node that was asked.
 * Returns the name of one whose file has others, or null. */
static const char *find_other_keyspaces(const struct upgrade *upgrade) {
    const char *name = NULL;
    for (uint32_t i = 0; name == NULL && i < upgrade->view.node_count; i++) {
        const struct node_view *node = &upgrade->view.nodes[i];
        struct change_client member = {
            .access = &(struct cluster_access){.addresses = {node->address}, .count = 1}};
        if (upgrade->view.answers[i].kind == NODE_ANSWERED && change_client_read(&member) &&
            cluster_map_contents(member.map)->version == 1 &&
            !have_same_keyspaces(cluster_map_contents(upgrade->client.map),
                                 cluster_map_contents(member.map)))
            name = node->name;
        change_client_close(&member);
    }
    return name;
}

static enum outcome check(struct upgrade *upgrade) {
    if (!change_client_read(&upgrade->client))
        return OUTCOME_FAILED;
    /* The map of a migrated cluster still names its old version. */
    upgrade->before = upgrade->target =
        max_u32(cluster_map_protocol(upgrade->client.map), PEER_PROTOCOL_OLDEST);
    upgrade->went_by_files = cluster_map_contents(upgrade->client.map)->version == 1;
    ask_all(upgrade);
    if (upgrade->view.state == CLUSTER_UNREACHABLE)
        return fail(upgrade, upgrade->view.problem);
    for (uint32_t i = 0; i < upgrade->view.node_count; i++) {
        uint32_t spoken = cluster_versions_spoken(&upgrade->view.answers[i]);
        upgrade->target = spoken > upgrade->target ? spoken : upgrade->target;
    }
    if (upgrade->target > PEER_PROTOCOL_VERSION)
        return fail(upgrade, "some members run a newer program than this one: use that program");
    if (upgrade->target == upgrade->before)
        return OUTCOME_NEWEST;
    for (uint32_t i = 0; i < upgrade->view.node_count; i++) {
        if (is_obstacle(upgrade, i))
            return OUTCOME_NOT_READY;
    }
    const char *other = upgrade->went_by_files ? find_other_keyspaces(upgrade) : NULL;
    if (other == NULL)
        return OUTCOME_READY;
    char sentence[sizeof upgrade->client.node.problem.sentence];
    (void)snprintf(sentence, sizeof sentence,
                   "%s has other `keyspaces` in its file than the node that was asked. Give all "
                   "members the same, and restart those that you have corrected",
                   other);
    return fail(upgrade, sentence);
}

static enum outcome await_members(struct upgrade *upgrade, const struct cluster_options *options) {
    uint64_t until = change_milliseconds_now() + options->patience.nanoseconds / 1000000;
    bool is_timed = options->patience.nanoseconds > 0;
    enum outcome outcome = check(upgrade);
    while (options->waits && outcome == OUTCOME_NOT_READY &&
           !(is_timed && change_milliseconds_now() >= until)) {
        (void)poll(NULL, 0, PAUSE_MILLISECONDS);
        outcome = check(upgrade);
    }
    return outcome;
}

static struct cluster_map *raise_map(const struct cluster_map *map, const void *wanted,
                                     struct buffer *problem) {
    const struct upgrade *upgrade = wanted;
    if (cluster_map_protocol(map) >= upgrade->target)
        return NULL;
    return cluster_map_upgrade(map, upgrade->target, upgrade->kept->names, upgrade->kept->count,
                               problem);
}

static enum outcome write_notice(struct upgrade *upgrade) {
    struct buffer problem = {0};
    bool is_written =
        upgrade_notice_write(&upgrade->notice, cluster_map_contents(upgrade->client.map),
                             upgrade->kept->names, upgrade->kept->count, &problem);
    buffer_put_u8(&problem, 0);
    enum outcome outcome = is_written ? OUTCOME_READY : fail(upgrade, (const char *)problem.data);
    buffer_deinit(&problem);
    return outcome;
}

static bool changes_keyspaces(const struct upgrade *upgrade) {
    return upgrade->client.map != NULL &&
           cluster_map_contents(upgrade->client.map)->next_keyspace_count > 0;
}

static bool has_spread(const struct upgrade *upgrade) {
    for (uint32_t i = 0; i < upgrade->view.node_count; i++) {
        const struct node_answer *answer = &upgrade->view.answers[i];
        if (answer->kind == NODE_ANSWERED &&
            info_number(answer->info, "cluster_version") < upgrade->target)
            return false;
    }
    return true;
}

/* Whoever runs next may use the new features through any node. In a large cluster the change of the
 * keyspaces ends later. */
static enum outcome raise_version(struct upgrade *upgrade) {
    if (!change_client_edit(&upgrade->client, raise_map, upgrade))
        return OUTCOME_FAILED;
    uint64_t until = change_milliseconds_now() + SPREAD_MILLISECONDS;
    while (change_client_read(&upgrade->client) && changes_keyspaces(upgrade) &&
           change_milliseconds_now() < until)
        (void)poll(NULL, 0, PAUSE_MILLISECONDS);
    until = change_milliseconds_now() + SPREAD_MILLISECONDS;
    for (ask_all(upgrade); !has_spread(upgrade) && change_milliseconds_now() < until;
         ask_all(upgrade))
        (void)poll(NULL, 0, PAUSE_MILLISECONDS);
    return OUTCOME_RAISED;
}

/* --- output ----------------------------------------------------------------------------------- */

static void print_obstacles(const struct upgrade *upgrade) {
    for (uint32_t place = 0; place < upgrade->view.node_count; place++) {
        uint32_t i = upgrade->view.by_name[place];
        const struct node_view *node = &upgrade->view.nodes[i];
        uint32_t spoken = cluster_versions_spoken(&upgrade->view.answers[i]);
        if (!is_obstacle(upgrade, i))
            continue;
        if (spoken == 0)
            printf("%s does not answer (%s): start it with the new program, or remove it\n",
                   node->name, node_state_name(node->state));
        else
            printf("%s runs a program that speaks only %u: restart it with the new one\n",
                   node->name, spoken);
    }
}

/* What a new cluster has, and an upgrade does not add. */
static void print_what_stays(void) {
    puts("An upgrade gives nobody a new right. If scripts are off and you want them, put\n"
         "`scripts: true` into every node's file, and restart the nodes one by one.");
}

static void print_text(const struct upgrade *upgrade) {
    switch (upgrade->outcome) {
    case OUTCOME_NEWEST:
        printf("The cluster is at version %u, the newest that its running nodes speak.\n",
               upgrade->before);
        return;
    case OUTCOME_READY:
        printf("The cluster is at version %u, and can be raised to %u.\n", upgrade->before,
               upgrade->target);
        break;
    case OUTCOME_RAISED:
        printf("The cluster is at version %u now. No node can go back to an older program.\n",
               upgrade->target);
        if (changes_keyspaces(upgrade))
            puts("Writes keep the new settings already. Reads follow when the replicas have "
                 "compared\ntheir keys: `dunlin cluster status` shows that.");
        print_obstacles(upgrade);
        break;
    case OUTCOME_NOT_READY:
        printf("The cluster stays at version %u: not every member is ready for %u.\n",
               upgrade->before, upgrade->target);
        print_obstacles(upgrade);
        return;
    case OUTCOME_FAILED:
        (void)fprintf(stderr, "dunlin: %s\n", upgrade->client.node.problem.sentence);
        return;
    }
    if (upgrade->went_by_files)
        puts("This is the first change of its map: afterwards members and keyspaces are changed "
             "with\n`dunlin cluster`, and no longer in the nodes' files.");
    print_what_stays();
}

static void print_json(const struct upgrade *upgrade) {
    json_t *nodes = json_array();
    for (uint32_t place = 0; place < upgrade->view.node_count; place++) {
        uint32_t i = upgrade->view.by_name[place];
        uint32_t spoken = cluster_versions_spoken(&upgrade->view.answers[i]);
        json_add(nodes,
                 JSON_OBJECT_OF({"name", json_of_text(upgrade->view.nodes[i].name)},
                                {"cluster_version_supported", json_of_known(spoken != 0, spoken)},
                                {"ready", json_boolean(!is_obstacle(upgrade, i))}));
    }
    const char *problem =
        upgrade->outcome == OUTCOME_FAILED ? upgrade->client.node.problem.sentence : "";
    uint32_t version = upgrade->outcome == OUTCOME_RAISED ? upgrade->target : upgrade->before;
    json_print(
        JSON_OBJECT_OF({"state", json_of_text(OUTCOME_NAMES[upgrade->outcome])},
                       {"problem", json_of_text(problem)},
                       {"cluster_version", json_of_known(upgrade->before != 0, version)},
                       {"target_version", json_of_known(upgrade->target != 0, upgrade->target)},
                       {"changes", upgrade_notice_json(&upgrade->notice)}, {"nodes", nodes}));
}

/* --- the command line ------------------------------------------------------------------------- */

static int run(const struct cluster_options *options, const struct kept_keyspaces *kept,
               bool only_checks) {
    struct upgrade upgrade = {.client = {.access = &options->access}, .kept = kept};
    upgrade.outcome = await_members(&upgrade, options);
    if (upgrade.outcome == OUTCOME_READY)
        upgrade.outcome = write_notice(&upgrade);
    if (upgrade.outcome == OUTCOME_READY && !options->json)
        upgrade_notice_print(&upgrade.notice);
    if (upgrade.outcome == OUTCOME_READY && !only_checks)
        upgrade.outcome = raise_version(&upgrade);
    (options->json ? print_json : print_text)(&upgrade);
    upgrade_notice_deinit(&upgrade.notice);
    cluster_view_free(&upgrade.view);
    change_client_close(&upgrade.client);
    if (upgrade.outcome == OUTCOME_NOT_READY)
        return EXIT_NOT_READY;
    return upgrade.outcome == OUTCOME_FAILED ? EXIT_FAILED : EXIT_DONE;
}

static bool take_kept(const struct option_value *value) {
    struct kept_keyspaces *kept = value->to;
    if (kept->count == MAP_KEYSPACES_MAX)
        return option_wants(value, "at most 32 keyspaces");
    kept->names[kept->count++] = bytes_of_text(value->text);
    return true;
}

int run_cluster_upgrade(int argc, char **argv) {
    struct cluster_options options = {0};
    struct kept_keyspaces kept = {0};
    bool only_checks = false;
    const struct option_row rows[] = {
        ACCESS_OPTIONS(&options.access,
                       "; may be given several times: the first that answers is taken"),
        option_flag("--check", &only_checks,
                    "only tells whether it could be raised, and what would change"),
        option_repeatable(
            option_call("--keep-dw KEYSPACE", take_kept, &kept,
                        "this keyspace keeps dw=0, as a cache may; can be given several times")),
        cluster_wait_option(&options,
                            "until all members are ready, but no longer than TIME, such as 5m"),
        option_flag("--json", &options.json, "one JSON object on standard output"),
        OPTIONS_END,
    };
    struct operands words = options_read("dunlin cluster upgrade", USAGE, rows, argc, argv);
    if (words.count > 0)
        return options_refuse("'%s' was not expected", words.items[0]);
    cluster_options_settle(&options);
    return run(&options, &kept, only_checks);
}
