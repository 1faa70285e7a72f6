#include "server/procedures/change/change_force.h"

#include "engine/base/hash.h"
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "server/procedures/change/change_force_accept.h"
#include "server/subcommand.h"

#include <stdio.h>

/* Without --wait: how long nodes may take to fetch what is left, before they accept a loss. */
enum { ACCEPT_SECONDS = 60 };

struct force {
    const struct change_options *options;
    char **names;
    int count;
    struct named_losses *named; /* by the last attempt */
};

static bool complain(struct buffer *problem, struct bytes name, const char *why) {
    text_append(problem, "nothing is forced, because ");
    text_append_quoted(problem, name, MAP_NAME_MAX);
    text_append(problem, why);
    return false;
}

/* Who is given up already may be named again: the command can be repeated. */
static bool mark_lost(const struct cluster_map *map, const struct force *force,
                      struct map_fate *fates, struct buffer *problem) {
    for (int i = 0; i < force->count; i++) {
        struct bytes name = bytes_of_text(force->names[i]);
        uint16_t place = cluster_map_find(map, hash64(name));
        if (place != MAP_MEMBER_NONE)
            fates[place].is_lost = true;
        else if (!cluster_map_is_banned(map, hash64(name)))
            return complain(problem, name, " is no member");
    }
    return true;
}

static bool is_in(const struct map_member *member, const char *datacentre) {
    return datacentre != NULL && bytes_equal(member->datacentre, bytes_of_text(datacentre));
}

static bool lacks_centre(const struct map_contents *map, const char *datacentre) {
    bool lacks = datacentre != NULL;
    for (uint32_t i = 0; i < map->member_count; i++)
        lacks &= !is_in(&map->members[i], datacentre);
    return lacks;
}

/* The map forgets a data centre with its last member. So an unknown one can be that of a repeated
 * command, but only after a forced map, and when all members answer with nothing left to force. */
static bool check_centre(const struct map_contents *map, const char *datacentre, bool is_settled,
                         struct buffer *problem) {
    if (!lacks_centre(map, datacentre) || (is_settled && map->version > MAP_FORCED_LEAP))
        return true;
    buffer_clear(problem);
    return complain(problem, bytes_of_text(datacentre), " is the data centre of no member");
}

static bool mark_centres(const struct map_contents *map, const struct change_options *options,
                         struct map_fate *fates, struct buffer *problem) {
    const char *lost = options->request.datacentre;
    bool has_heir = options->heir == NULL;
    for (uint32_t i = 0; i < map->member_count; i++) {
        const struct map_member *member = &map->members[i];
        fates[i].is_lost |= is_in(member, lost);
        fates[i].is_heir =
            is_in(member, options->heir) && !fates[i].is_lost && !map_member_leaves(member);
        has_heir |= fates[i].is_heir;
    }
    return has_heir || complain(problem, bytes_of_text(options->heir),
                                " is the data centre of no member that stays");
}

/* Members that are given up while they run could go on with a map of their own. */
static bool ask_member(struct tool *tool, const struct map_member *member, struct map_fate *fate,
                       struct buffer *problem) {
    STEPS(struct node_info info;) {
        AWAIT(node_info_take(&my->info, change_member_ask(tool, member, "INFO")));
    }
    bool answers = my->info.reply != NULL, is_ready = answers && my->info.loading.number == 0;
    fate->life = my->info.map_life.number;
    node_info_deinit(&my->info);
    if (fate->is_lost)
        return !answers ||
               complain(problem, member->name, " answers: stop it first, or leave its name out");
    return is_ready || complain(problem, member->name,
                                " does not answer, or is starting. All nodes that stay must "
                                "agree: start it, or name it too when it is lost for good");
}

/* The map names the disks that the members had before this look. If one is replaced afterwards, its
 * node does not agree. */
static bool has_consent(struct tool *tool, const struct force *force,
                        const struct map_contents *map, const struct map_fate *fates,
                        struct buffer *problem) {
    const struct change_options *options = force->options;
    bool gives_up = false, is_shown = true;
    for (uint32_t i = 0; i < map->member_count; i++)
        gives_up |= fates[i].is_lost || map->members[i].standing == STANDING_LOST;
    STEPS() {
        named_losses_clear(force->named);
        if (gives_up)
            AWAIT(is_shown = change_force_losses_show(tool, &options->common.access, map, fates,
                                                      force->named, problem));
    }
    if (!is_shown)
        return false;
    if (force->named->any && !options->accepts_loss)
        text_append(problem, "nothing is forced: bring a lost node back with its disk, or add "
                             "--accept-loss");
    return !force->named->any || options->accepts_loss;
}

/* The map is forced already, but the command that did so may have ended before it accepted the
 * loss. Given-up members stay in the map until the move ends, so the loss can be shown again. */
static void resume(struct tool *tool, const struct force *force, const struct map_contents *map,
                   const struct map_fate *fates, struct buffer *problem) {
    const char *datacentre = force->options->request.datacentre;
    VOID_STEPS() {
        if (lacks_centre(map, datacentre))
            (void)tool_say(tool, "nothing is left to force: no member is in %s, and all answer",
                           datacentre);
        else
            (void)tool_say(tool, "nothing is left to force");
        if (force->options->accepts_loss)
            AWAIT((void)has_consent(tool, force, map, fates, problem));
        else
            named_losses_clear(force->named);
    }
}

/* engine/cluster/map/lost_centres.h says when a plain n comes to name data centres. */
static void tell_of_plain_keyspaces(FILE *file, const struct map_contents *now,
                                    const struct map_contents *then) {
    uint32_t before_count, count;
    const struct keyspace_config *before = map_target_keyspaces(now, &before_count);
    const struct keyspace_config *after = map_target_keyspaces(then, &count);
    for (const struct keyspace_config *next = after; next < after + count; next++) {
        if (next->centres.count == 0 ||
            map_keyspace_at(before, before_count, keyspace_scope(next))->centres.count > 0)
            continue;
        struct buffer centres = {0};
        centres_append(&centres, &next->centres);
        (void)fprintf(file,
                      "The n of keyspace %.*s becomes %.*s, because keyspaces would have too many "
                      "different n. You can change it once the move has ended.\n",
                      (int)next->name.size, (const char *)next->name.data, (int)centres.size,
                      (const char *)centres.data);
        buffer_deinit(&centres);
    }
    (void)fflush(file);
}

/* A node that joins lacks data, and one that leaves cannot be kept. */
static bool leaves_one_serving(const struct map_contents *map, const struct map_fate *fates,
                               struct buffer *problem) {
    for (uint32_t i = 0; i < map->member_count; i++) {
        if (!fates[i].is_lost && map->members[i].standing == STANDING_SERVING)
            return true;
    }
    text_append(problem, "nothing is forced, because only nodes that join or leave would be left. "
                         "Start a lost node again, if need be on an empty disk, and give up the "
                         "others by name; or restore a backup into a new cluster");
    return false;
}

/* A `change_waiting_edit`, whose `wanted` is a struct force. */
static struct cluster_map *edit(struct tool *tool, const struct cluster_map *map,
                                const void *wanted, struct buffer *problem) {
    const struct force *force = wanted;
    const struct map_contents *now = cluster_map_contents(map);
    bool may_go_on = true;
    STEPS(struct map_fate fates[MAP_MEMBERS_MAX]; uint32_t i; bool changes;
          struct cluster_map * next;) {
        if (!mark_lost(map, force, my->fates, problem) ||
            !mark_centres(now, force->options, my->fates, problem) ||
            !leaves_one_serving(now, my->fates, problem))
            return NULL;
        for (; my->i < now->member_count; my->i++) {
            if (now->members[my->i].standing == STANDING_LOST)
                continue;
            AWAIT(may_go_on = ask_member(tool, &now->members[my->i], &my->fates[my->i], problem));
            if (!may_go_on)
                break;
            my->changes |=
                my->fates[my->i].is_lost || my->fates[my->i].life != now->members[my->i].life;
        }
        if (!check_centre(now, force->options->request.datacentre, may_go_on && !my->changes,
                          problem) ||
            !may_go_on)
            return NULL;
        if (!my->changes) {
            AWAIT(resume(tool, force, now, my->fates, problem));
            return NULL;
        }
        my->next = cluster_map_force(map, my->fates, problem);
        if (my->next == NULL)
            return NULL;
        tell_of_plain_keyspaces(tool->out, now, cluster_map_contents(my->next));
        AWAIT(may_go_on = has_consent(tool, force, now, my->fates, problem));
    }
    if (may_go_on)
        return my->next;
    cluster_map_destroy(my->next);
    return NULL;
}

/* Takes the time of the acceptance from the patience of --wait. */
static void accept_named(struct tool *tool, struct change_options *options,
                         const struct named_losses *named) {
    struct cluster_options *common = &options->common;
    VOID_STEPS(uint64_t began;) {
        my->began = tool->now;
        AWAIT(change_force_accept(
            tool, &common->access, named, cluster_map_contents(options->client.map)->version,
            common->waits ? common->patience : duration_of_seconds(ACCEPT_SECONDS)));
    }
    uint64_t used = duration_of_milliseconds(tool->now - my->began).nanoseconds;
    if (common->patience.nanoseconds > 0)
        common->patience.nanoseconds -= min_u64(used, common->patience.nanoseconds - 1);
}

int change_force(struct tool *tool, struct change_options *options, char **names, int count) {
    struct change_client *client = &options->client;
    int code = EXIT_FAILED;
    STEPS(struct named_losses named; struct force force; bool is_forced;) {
        my->force = (struct force){options, names, count, &my->named};
        AWAIT(my->is_forced = change_client_edit_waiting(tool, client, edit, &my->force));
        (void)tool_say(tool, "%s",
                       my->is_forced
                           ? "all nodes that stay have agreed, and the map can change again"
                           : client->node.problem.sentence);
        if (my->is_forced && my->named.any && options->accepts_loss)
            AWAIT(accept_named(tool, options, &my->named));
        named_losses_clear(&my->named);
        if (my->is_forced)
            AWAIT(code = change_run_wait(tool, options));
    }
    return code;
}
