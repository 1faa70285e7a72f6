#include "server/procedures/upgrade_run.h"

#include "engine/base/hash.h"
#include "engine/base/min_max.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/peer_message.h"
#include "server/procedures/view/cluster_versions.h"

enum { PAUSE_MILLISECONDS = 200, SPREAD_MILLISECONDS = 10000 };

/* Members that are given up, and newcomers that never came, are not waited for. */
bool upgrade_waits_for(const struct upgrade *upgrade, uint32_t node) {
    const struct cluster_map *map = upgrade->client.map;
    uint32_t spoken = cluster_versions_spoken(&upgrade->view.answers[node]);
    uint16_t place = cluster_map_find(map, hash64(bytes_of_text(upgrade->view.nodes[node].name)));
    if (place == MAP_MEMBER_NONE)
        return false;
    const struct map_member *member = &cluster_map_contents(map)->members[place];
    bool is_away = member->standing == STANDING_LOST || map_member_is_absent(member);
    return spoken < upgrade->target && !(spoken == 0 && is_away);
}

static enum upgrade_outcome fail(struct upgrade *upgrade, const char *sentence) {
    struct client_problem *problem = &upgrade->client.node.problem;
    (void)snprintf(problem->sentence, sizeof problem->sentence, "%.*s",
                   (int)sizeof problem->sentence - 1, sentence);
    return UPGRADE_FAILED;
}

static void ask_all(struct tool *tool, struct upgrade *upgrade) {
    const struct cluster_access *access = upgrade->client.access;
    VOID_STEPS() {
        cluster_view_free(&upgrade->view);
        AWAIT(cluster_view_take(tool, &upgrade->view, access->addresses, access->count));
    }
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
static const char *find_other_keyspaces(struct tool *tool, const struct upgrade *upgrade) {
    const struct cluster_view *view = &upgrade->view;
    const char *name = NULL;
    bool has_map;
    STEPS(uint32_t i; struct cluster_access access; struct change_client member;) {
        for (; name == NULL && my->i < view->node_count; my->i++) {
            if (view->answers[my->i].kind != NODE_ANSWERED)
                continue;
            my->access =
                (struct cluster_access){.addresses = {view->nodes[my->i].address}, .count = 1};
            my->member = (struct change_client){.access = &my->access};
            AWAIT(has_map = change_client_read(tool, &my->member));
            if (has_map && cluster_map_contents(my->member.map)->version == 1 &&
                !have_same_keyspaces(cluster_map_contents(upgrade->client.map),
                                     cluster_map_contents(my->member.map)))
                name = view->nodes[my->i].name;
            change_client_close(&my->member);
        }
    }
    return name;
}

static enum upgrade_outcome judge_versions(struct upgrade *upgrade) {
    if (upgrade->view.state == CLUSTER_UNREACHABLE)
        return fail(upgrade, upgrade->view.problem);
    for (uint32_t i = 0; i < upgrade->view.node_count; i++) {
        uint32_t spoken = cluster_versions_spoken(&upgrade->view.answers[i]);
        upgrade->target = spoken > upgrade->target ? spoken : upgrade->target;
    }
    if (upgrade->target > PEER_PROTOCOL_VERSION)
        return fail(upgrade, "some members run a newer program than this one: use that program");
    if (upgrade->target == upgrade->before)
        return UPGRADE_NEWEST;
    for (uint32_t i = 0; i < upgrade->view.node_count; i++) {
        if (upgrade_waits_for(upgrade, i))
            return UPGRADE_NOT_READY;
    }
    return UPGRADE_READY;
}

static enum upgrade_outcome check(struct tool *tool, struct upgrade *upgrade) {
    enum upgrade_outcome outcome;
    const char *other;
    bool has_map;
    STEPS() {
        AWAIT(has_map = change_client_read(tool, &upgrade->client));
        if (!has_map)
            return UPGRADE_FAILED;
        /* The map of a migrated cluster still names its old version. */
        upgrade->before = upgrade->target =
            max_u32(cluster_map_protocol(upgrade->client.map), PEER_PROTOCOL_OLDEST);
        upgrade->went_by_files = cluster_map_contents(upgrade->client.map)->version == 1;
        AWAIT(ask_all(tool, upgrade));
        outcome = judge_versions(upgrade);
        if (outcome != UPGRADE_READY || !upgrade->went_by_files)
            return outcome;
        AWAIT(other = find_other_keyspaces(tool, upgrade));
    }
    if (other == NULL)
        return UPGRADE_READY;
    char sentence[sizeof upgrade->client.node.problem.sentence];
    (void)snprintf(sentence, sizeof sentence,
                   "%s has other `keyspaces` in its file than the node that was asked. Give all "
                   "members the same, and restart those that you have corrected",
                   other);
    return fail(upgrade, sentence);
}

static enum upgrade_outcome await_members(struct tool *tool, struct upgrade *upgrade,
                                          const struct cluster_options *options) {
    bool is_timed = options->patience.nanoseconds > 0;
    enum upgrade_outcome outcome;
    STEPS(uint64_t until;) {
        my->until = tool->now + options->patience.nanoseconds / 1000000;
        AWAIT(outcome = check(tool, upgrade));
        while (options->waits && outcome == UPGRADE_NOT_READY &&
               !(is_timed && tool->now >= my->until)) {
            AWAIT(tool_pause(tool, PAUSE_MILLISECONDS));
            AWAIT(outcome = check(tool, upgrade));
        }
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

static enum upgrade_outcome write_notice(struct upgrade *upgrade) {
    struct buffer problem = {0};
    bool is_written =
        upgrade_notice_write(&upgrade->notice, cluster_map_contents(upgrade->client.map),
                             upgrade->kept->names, upgrade->kept->count, &problem);
    buffer_put_u8(&problem, 0);
    enum upgrade_outcome outcome =
        is_written ? UPGRADE_READY : fail(upgrade, (const char *)problem.data);
    buffer_deinit(&problem);
    return outcome;
}

bool upgrade_changes_keyspaces(const struct upgrade *upgrade) {
    return upgrade->client.map != NULL &&
           cluster_map_contents(upgrade->client.map)->next_keyspace_count > 0;
}

static bool has_spread(const struct upgrade *upgrade) {
    for (uint32_t i = 0; i < upgrade->view.node_count; i++) {
        const struct node_answer *answer = &upgrade->view.answers[i];
        if (answer->kind == NODE_ANSWERED && answer->info.cluster_version.number < upgrade->target)
            return false;
    }
    return true;
}

/* Whoever runs next may use the new features through any node. In a large cluster the change of the
 * keyspaces ends later. */
static enum upgrade_outcome raise_version(struct tool *tool, struct upgrade *upgrade) {
    bool is_done;
    STEPS(uint64_t until;) {
        AWAIT(is_done = change_client_edit(tool, &upgrade->client, raise_map, upgrade));
        if (!is_done)
            return UPGRADE_FAILED;
        for (my->until = tool->now + SPREAD_MILLISECONDS;;) {
            AWAIT(is_done = change_client_read(tool, &upgrade->client));
            if (!is_done || !upgrade_changes_keyspaces(upgrade) || tool->now >= my->until)
                break;
            AWAIT(tool_pause(tool, PAUSE_MILLISECONDS));
        }
        for (my->until = tool->now + SPREAD_MILLISECONDS;;) {
            AWAIT(ask_all(tool, upgrade));
            if (has_spread(upgrade) || tool->now >= my->until)
                break;
            AWAIT(tool_pause(tool, PAUSE_MILLISECONDS));
        }
    }
    return UPGRADE_RAISED;
}

void upgrade_run(struct tool *tool, struct upgrade *upgrade, const struct cluster_options *options,
                 bool only_checks) {
    VOID_STEPS() {
        AWAIT(upgrade->outcome = await_members(tool, upgrade, options));
        if (upgrade->outcome == UPGRADE_READY)
            upgrade->outcome = write_notice(upgrade);
        if (upgrade->outcome == UPGRADE_READY && !options->json)
            upgrade_notice_print(tool->out, &upgrade->notice);
        if (upgrade->outcome == UPGRADE_READY && !only_checks)
            AWAIT(upgrade->outcome = raise_version(tool, upgrade));
    }
}

void upgrade_deinit(struct upgrade *upgrade) {
    upgrade_notice_deinit(&upgrade->notice);
    cluster_view_free(&upgrade->view);
    change_client_close(&upgrade->client);
}
