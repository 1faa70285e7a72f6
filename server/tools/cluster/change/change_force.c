#include "server/tools/cluster/change/change_force.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "server/subcommand.h"
#include "server/tools/cluster/change/change_wait.h"

#include <stdio.h>

struct force {
    char **names;
    int count;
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

/* Members that are given up while they run could go on with a map of their own. */
static bool ask_member(const struct map_member *member, struct map_fate *fate,
                       struct buffer *problem) {
    redisReply *info = change_member_ask(member, "INFO");
    bool answers = info != NULL, is_ready = answers && info_number(info, "loading") == 0;
    fate->life = info_number(info, "map_life");
    freeReplyObject(info);
    if (fate->is_lost)
        return !answers ||
               complain(problem, member->name, " answers: stop it first, or leave its name out");
    return is_ready || complain(problem, member->name,
                                " does not answer, or is starting. All nodes that stay must "
                                "agree: start it, or name it too when it is lost for good");
}

static struct cluster_map *edit(const struct cluster_map *map, const void *wanted,
                                struct buffer *problem) {
    const struct force *force = wanted;
    const struct map_contents *now = cluster_map_contents(map);
    struct map_fate fates[MAP_MEMBERS_MAX] = {{0}};
    if (!mark_lost(map, force, fates, problem))
        return NULL;
    bool changes = false;
    for (uint32_t i = 0; i < now->member_count; i++) {
        const struct map_member *member = &now->members[i];
        if (member->standing == STANDING_LOST)
            continue;
        if (!ask_member(member, &fates[i], problem))
            return NULL;
        changes |= fates[i].is_lost || fates[i].life != member->life;
    }
    return changes ? cluster_map_force(map, fates, problem) : NULL;
}

int change_force(struct change_options *options, char **names, int count) {
    struct change_client *client = &options->client;
    const struct force force = {names, count};
    if (!change_client_edit(client, edit, &force)) {
        fprintf(stderr, "dunlin: %s\n", client->node.problem.sentence);
        return EXIT_FAILED;
    }
    fputs("dunlin: all nodes that stay have agreed, and the map can change again\n", stderr);
    if (!options->common.waits)
        return EXIT_DONE;
    bool have_moved = change_wait(client, options->common.patience);
    fprintf(stderr, "dunlin: %s\n",
            have_moved ? "all partitions have moved" : client->node.problem.sentence);
    return have_moved ? EXIT_DONE : EXIT_STILL_MOVES;
}
