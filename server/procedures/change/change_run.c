#include "server/procedures/change/change_run.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "server/plan/change_keyspace.h"
#include "server/plan/change_sizes.h"
#include "server/procedures/change/change_blockers.h"
#include "server/procedures/change/change_force_losses.h"
#include "server/procedures/change/change_host.h"
#include "server/procedures/change/change_print.h"
#include "server/procedures/change/change_wait.h"
#include "server/procedures/view/differing_settings.h"
#include "server/subcommand.h"
#include "server/text/quoting.h"

#include <stdio.h>
#include <string.h>

enum { PAUSE_MILLISECONDS = 300, HAND_OVER_MILLISECONDS = 60000 };

static int refuse(const struct tool *tool, const char *sentence) {
    (void)tool_say(tool, "%s", sentence);
    return EXIT_FAILED;
}

static int fail(const struct tool *tool, const struct change_options *options) {
    return refuse(tool, options->client.node.problem.sentence);
}

static void mark_down_nodes(struct tool *tool, struct change_client *client,
                            struct change_plan *plan) {
    redisReply *members;
    VOID_STEPS() {
        AWAIT(members = tool_ask(tool, &client->node, "CLUSTER MEMBERS"));
    }
    for (uint32_t i = 0; i < plan->member_count; i++) {
        const redisReply *row = map_named(members, plan->members[i].member->name);
        plan->members[i].is_down = plan->members[i].member->standing == STANDING_LOST ||
                                   (row != NULL && strcmp(map_text(row, "status"), "alive") != 0);
    }
    freeReplyObject(members);
}

static void warn_of_settings(struct tool *tool, struct change_plan *plan) {
    VOID_STEPS(redisReply * answers[PLAN_MEMBERS_MAX];) {
        AWAIT(change_plan_ask(tool, plan, DIFFERING_SETTINGS_QUESTION, my->answers));
    }
    struct buffer lines = {0};
    for (uint32_t i = 0; i < plan->member_count; i++) {
        differing_settings_add(&lines, my->answers[i]);
        freeReplyObject(my->answers[i]);
    }
    buffer_append(&plan->warnings, buffer_bytes(&lines));
    buffer_deinit(&lines);
}

/* False when the plan has become impossible; then `problem` in the client says why. */
static bool show(struct tool *tool, struct change_options *options,
                 void (*print)(FILE *, const struct change_plan *)) {
    struct change_client *client = &options->client;
    STEPS(struct change_plan plan; struct buffer problem;) {
        if (!change_plan_make(&my->plan, client->map, &my->problem)) {
            snprintf(client->node.problem.sentence, sizeof client->node.problem.sentence,
                     "the plan cannot be committed (%.*s): `dunlin cluster cancel` drops it",
                     (int)my->problem.size, (const char *)my->problem.data);
            buffer_deinit(&my->problem);
            return false;
        }
        AWAIT(mark_down_nodes(tool, client, &my->plan));
        AWAIT(change_blockers_ask(tool, client, cluster_map_contents(my->plan.then),
                                  &my->plan.warnings));
        AWAIT(change_sizes_ask(tool, &my->plan));
        for (uint32_t i = 0; i < my->plan.member_count; i++)
            change_sizes_warn(&my->plan, &my->plan.members[i], &my->plan.warnings);
        AWAIT(warn_of_settings(tool, &my->plan));
    }
    (options->common.json ? change_print_json : print)(tool->out, &my->plan);
    fflush(tool->out); /* before the progress, also in a pipe */
    change_plan_free(&my->plan);
    buffer_deinit(&my->problem);
    return true;
}

int change_run_wait(struct tool *tool, struct change_options *options) {
    if (!options->common.waits)
        return EXIT_DONE;
    bool have_moved;
    STEPS() {
        AWAIT(have_moved = change_wait(tool, &options->client, options->common.patience));
    }
    (void)tool_say(tool, "%s",
                   have_moved ? "all partitions have moved"
                              : options->client.node.problem.sentence);
    return have_moved ? EXIT_DONE : EXIT_STILL_MOVES;
}

/* While nodes hand over, which takes a second, nothing can be committed. */
static bool await_hand_over(struct tool *tool, struct change_client *client) {
    bool has_map = true;
    STEPS(uint64_t until;) {
        my->until = tool->now + HAND_OVER_MILLISECONDS;
        while (has_map && !cluster_map_may_commit(client->map) && tool->now < my->until) {
            AWAIT(tool_pause(tool, PAUSE_MILLISECONDS));
            AWAIT(has_map = change_client_read(tool, client));
        }
    }
    return has_map;
}

/* The members are asked last, so that their word is fresh. */
static bool try_commit(struct tool *tool, struct change_options *options,
                       struct change_decision *decision) {
    struct change_client *client = &options->client;
    bool is_done;
    STEPS(struct change_give_up give_up;) {
        AWAIT(is_done = await_hand_over(tool, client));
        if (!is_done)
            return false;
        AWAIT(change_give_up_ask(tool, &my->give_up, client, options->verdict_time,
                                 &decision->survey));
        is_done = decision->plan.size == 0 && my->give_up.due.count == 0;
        if (!is_done)
            AWAIT(is_done = change_client_edit(tool, client, change_commit, decision));
    }
    if (is_done && decision->plan.size > 0)
        (void)tool_say(tool, "committed");
    if (is_done)
        change_give_up_tell(tool, &my->give_up, client->map);
    change_give_up_deinit(&my->give_up);
    give_up_survey_deinit(&decision->survey);
    return is_done;
}

/* Without a plan, it can only give up nodes that leave already. */
static bool commit(struct tool *tool, struct change_options *options) {
    const struct change_client *client = &options->client;
    bool is_done;
    STEPS(struct change_decision decision;) {
        change_plan_describe(cluster_map_contents(client->map), &my->decision.plan);
        do {
            AWAIT(is_done = try_commit(tool, options, &my->decision));
            /* The hand-over may have begun after the last look. */
        } while (!is_done && !cluster_map_may_commit(client->map) &&
                 cluster_map_contents(client->map)->staged_count > 0 && client->node.link != NULL);
    }
    buffer_deinit(&my->decision.plan);
    return is_done;
}

/* Nobody would wait for what only that node has, and after --now a warning would come too late.
 * `first` is what the operator must do before `remove`. */
static bool refuses_to_give_up(struct tool *tool, const struct change_options *options,
                               struct bytes name, const char *first) {
    const struct cluster_map *map = options->client.map;
    uint16_t member = cluster_map_find(map, hash64(name));
    bool answers = false;
    STEPS() {
        if (member != MAP_MEMBER_NONE)
            AWAIT(answers =
                      change_member_answers(tool, &cluster_map_contents(map)->members[member]));
    }
    if (!answers)
        return false;
    struct buffer text = {0}, word = {0};
    buffer_append(&text, name);
    buffer_append(&text, bytes_of("", 1));
    append_shell_word(&word, (const char *)text.data);
    (void)tool_say(tool,
                   "%s answers, so it is not lost: %s`dunlin cluster remove %.*s` lets it hand "
                   "its data over. To give it up all the same, stop it first",
                   (const char *)text.data, first, (int)word.size, (const char *)word.data);
    buffer_deinit(&text);
    buffer_deinit(&word);
    return true;
}

/* A node may have come back since it was planned to give it up, and have taken hints and writes. */
static bool refuses_plan(struct tool *tool, const struct change_options *options) {
    const struct map_contents *map = cluster_map_contents(options->client.map);
    bool refuses = false;
    STEPS(uint32_t i;) {
        for (; !refuses && my->i < map->staged_count; my->i++) {
            if (map->staged[my->i].kind == MAP_GIVE_UP)
                AWAIT(refuses = refuses_to_give_up(tool, options, map->staged[my->i].name,
                                                   "after `dunlin cluster cancel`, "));
        }
    }
    return refuses;
}

/* Nodes that are given up one by one can take a whole quorum along, as a forced map can. */
static bool refuses_loss(const struct tool *tool, const struct change_options *options) {
    const struct map_contents *map = cluster_map_contents(options->client.map);
    struct map_fate fates[MAP_MEMBERS_MAX] = {0};
    bool gives_up = false;
    for (uint32_t i = 0; i < map->staged_count; i++) {
        uint16_t member = map->staged[i].kind != MAP_GIVE_UP
                              ? MAP_MEMBER_NONE
                              : cluster_map_find(options->client.map, hash64(map->staged[i].name));
        if (member != MAP_MEMBER_NONE)
            gives_up = fates[member].is_lost = true;
    }
    if (!gives_up || !change_force_losses_show_quorums(tool, map, fates) || options->accepts_loss)
        return false;
    fputs("dunlin: nobody is given up. Bring a lost node back with its disk and run `dunlin "
          "cluster cancel`, or run `dunlin cluster commit --accept-loss`\n",
          tool->err);
    return true;
}

static bool any_leaves(const struct map_contents *map) {
    for (uint32_t i = 0; i < map->member_count; i++) {
        if (map->members[i].standing == STANDING_LEAVING)
            return true;
    }
    return false;
}

static int refuse_needless_commit(struct tool *tool, struct change_options *options) {
    struct change_client *client = &options->client;
    STEPS(struct buffer blockers;) {
        AWAIT(change_blockers_ask(tool, client, cluster_map_contents(client->map), &my->blockers));
    }
    change_print_lines(tool->err, &my->blockers, "");
    buffer_deinit(&my->blockers);
    return refuse(tool, "nothing is planned: `dunlin cluster --help` tells how to plan a change");
}

/* A node may have died since its removal was committed. */
static int commit_again(struct tool *tool, struct change_options *options) {
    struct change_client *client = &options->client;
    bool is_done = true;
    int code;
    STEPS(uint64_t version;) {
        my->version = cluster_map_contents(client->map)->version;
        if (any_leaves(cluster_map_contents(client->map)))
            AWAIT(is_done = commit(tool, options));
        if (!is_done)
            return fail(tool, options);
        if (options->common.waits || cluster_map_contents(client->map)->version > my->version)
            AWAIT(code = change_run_wait(tool, options));
        else
            AWAIT(code = refuse_needless_commit(tool, options));
    }
    return code;
}

int change_run_commit(struct tool *tool, struct change_options *options) {
    bool refuses, is_done;
    int code;
    STEPS() {
        if (cluster_map_contents(options->client.map)->staged_count == 0) {
            AWAIT(code = commit_again(tool, options));
            return code;
        }
        AWAIT(refuses = refuses_plan(tool, options));
        if (refuses || refuses_loss(tool, options))
            return EXIT_FAILED;
        AWAIT(is_done = show(tool, options, change_print_plan));
        if (is_done)
            AWAIT(is_done = commit(tool, options));
        if (!is_done)
            return fail(tool, options);
        AWAIT(code = change_run_wait(tool, options));
    }
    return code;
}

int change_run_plan(struct tool *tool, struct change_options *options) {
    bool is_done;
    STEPS() {
        AWAIT(is_done = show(tool, options, change_print_plan));
    }
    return is_done ? EXIT_DONE : fail(tool, options);
}

int change_run_cancel(struct tool *tool, struct change_options *options) {
    bool is_done;
    STEPS() {
        AWAIT(is_done = change_client_edit(tool, &options->client, change_cancel, NULL));
        if (is_done)
            AWAIT(is_done = show(tool, options, change_print_summary));
    }
    return is_done ? EXIT_DONE : fail(tool, options);
}

static bool is_about_member(const struct map_change *change, const struct change_request *request) {
    struct bytes name = change->kind == MAP_ADD ? change->member.name : change->name;
    return bytes_equal(name, bytes_of_text(request->name)) ||
           (request->newcomer != NULL && bytes_equal(name, bytes_of_text(request->newcomer)));
}

/* Changes that are planned, and that this request is not about. */
static uint32_t count_others(const struct change_options *options) {
    const struct map_contents *map = cluster_map_contents(options->client.map);
    const struct change_request *request = &options->request;
    uint32_t count = 0;
    for (uint32_t i = 0; i < map->staged_count; i++) {
        const struct map_change *change = &map->staged[i];
        count += request->kind == MAP_KEYSPACE
                     ? !change_keyspace_concerns(cluster_map_contents(options->client.map), change,
                                                 request->name)
                 : options->is_by_host ? !change_host_concerns(options->client.map, change, request)
                                       : !is_about_member(change, request);
    }
    return count;
}

static bool names_one_that_answers(struct tool *tool, const struct change_options *options) {
    const struct map_contents *map = cluster_map_contents(options->client.map);
    bool refuses = false;
    STEPS(const struct map_member *member;) {
        for (my->member = map->members; !refuses && my->member < map->members + map->member_count;
             my->member++) {
            if (bytes_equal(options->is_by_host ? my->member->host : my->member->name,
                            bytes_of_text(options->request.name)))
                AWAIT(refuses = refuses_to_give_up(tool, options, my->member->name, ""));
        }
    }
    return refuses;
}

static change_edit *edit_of(const struct change_options *options) {
    return options->is_by_host ? change_host_stage : change_stage;
}

/* Whether the request needs no edit, although the plan has nothing of it. */
static bool is_committed(const struct change_options *options) {
    const struct cluster_map *map = options->client.map;
    if (count_others(options) < cluster_map_contents(map)->staged_count)
        return false;
    struct buffer problem = {0};
    struct cluster_map *next = edit_of(options)(map, &options->request, &problem);
    bool is = next == NULL && problem.size == 0;
    cluster_map_destroy(next);
    buffer_deinit(&problem);
    return is;
}

/* A leaving node may have died since the commit. What others have planned stays planned. */
static int repeat(struct tool *tool, struct change_options *options) {
    const struct map_contents *map = cluster_map_contents(options->client.map);
    bool is_done = true;
    int code;
    STEPS() {
        (void)tool_say(tool, "this change is committed already");
        if (options->now && map->staged_count == 0 && any_leaves(map))
            AWAIT(is_done = commit(tool, options));
        if (!is_done)
            return fail(tool, options);
        AWAIT((void)show(tool, options, change_print_summary));
        AWAIT(code = change_run_wait(tool, options));
    }
    return code;
}

/* False after a message. */
static bool plan_request(struct tool *tool, struct change_options *options) {
    bool refuses = false, is_done;
    STEPS() {
        if (options->request.kind == MAP_GIVE_UP)
            AWAIT(refuses = names_one_that_answers(tool, options));
        if (refuses)
            return false;
        if (options->now && count_others(options) > 0)
            return tool_say(tool, "nothing has changed, because --now would commit other changes "
                                  "that are planned, too: `dunlin cluster plan` shows them. Commit "
                                  "or cancel them first, or leave --now out");
        AWAIT(is_done =
                  change_client_edit(tool, &options->client, edit_of(options), &options->request));
    }
    return is_done || tool_say(tool, "%s", options->client.node.problem.sentence);
}

int change_run_stage(struct tool *tool, struct change_options *options) {
    bool is_done = true;
    int code;
    STEPS() {
        if (!is_committed(options))
            AWAIT(is_done = plan_request(tool, options));
        if (!is_done)
            return EXIT_FAILED;
        /* The commit of a command that was killed can arrive while this one plans. */
        if (is_committed(options)) {
            AWAIT(code = repeat(tool, options));
            return code;
        }
        if (options->now && count_others(options) > 0)
            return refuse(tool, "planned, but not committed, because another operator has planned "
                                "a change, too: `dunlin cluster plan` shows both, `dunlin cluster "
                                "commit` begins them");
        if (options->now) {
            AWAIT(code = change_run_commit(tool, options));
            return code;
        }
        AWAIT(is_done = show(tool, options, change_print_summary));
    }
    if (is_done && !options->common.json)
        fputs("`dunlin cluster plan` shows more, `dunlin cluster commit` begins it\n", tool->out);
    return is_done ? EXIT_DONE : fail(tool, options);
}
