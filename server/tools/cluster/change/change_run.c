#include "server/tools/cluster/change/change_run.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "server/plan/change_keyspace.h"
#include "server/plan/change_sizes.h"
#include "server/subcommand.h"
#include "server/text/quoting.h"
#include "server/tools/cluster/change/change_blockers.h"
#include "server/tools/cluster/change/change_force_losses.h"
#include "server/tools/cluster/change/change_give_up.h"
#include "server/tools/cluster/change/change_host.h"
#include "server/tools/cluster/change/change_print.h"
#include "server/tools/cluster/change/change_wait.h"
#include "server/tools/cluster/view/differing_settings.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

enum { PAUSE_MILLISECONDS = 300, HAND_OVER_MILLISECONDS = 60000 };

static int fail(const struct change_options *options) {
    fprintf(stderr, "dunlin: %s\n", options->client.node.problem.sentence);
    return EXIT_FAILED;
}

static void mark_down_nodes(struct change_client *client, struct change_plan *plan) {
    redisReply *members = client_ask(&client->node, "CLUSTER MEMBERS");
    for (uint32_t i = 0; i < plan->member_count; i++) {
        const redisReply *row = map_named(members, plan->members[i].member->name);
        plan->members[i].is_down = row != NULL && strcmp(map_text(row, "status"), "alive") != 0;
    }
    freeReplyObject(members);
}

static void warn_of_settings(struct change_plan *plan) {
    struct buffer lines = {0};
    redisReply *answers[PLAN_MEMBERS_MAX];
    change_plan_ask(plan, DIFFERING_SETTINGS_QUESTION, answers);
    for (uint32_t i = 0; i < plan->member_count; i++) {
        differing_settings_add(&lines, answers[i]);
        freeReplyObject(answers[i]);
    }
    buffer_append(&plan->warnings, buffer_bytes(&lines));
    buffer_deinit(&lines);
}

/* False when the plan has become impossible; then `problem` in the client says why. */
static bool show(struct change_options *options, void (*print)(const struct change_plan *)) {
    struct change_plan plan;
    struct buffer problem = {0};
    bool is_sound = change_plan_make(&plan, options->client.map, &problem);
    if (is_sound) {
        mark_down_nodes(&options->client, &plan);
        change_blockers_ask(&options->client, cluster_map_contents(plan.then), &plan.warnings);
        change_sizes_ask(&plan);
        for (uint32_t i = 0; i < plan.member_count; i++)
            change_sizes_warn(&plan, &plan.members[i], &plan.warnings);
        warn_of_settings(&plan);
        (options->common.json ? change_print_json : print)(&plan);
        fflush(stdout); /* before the progress, also in a pipe */
        change_plan_free(&plan);
    }
    snprintf(options->client.node.problem.sentence, sizeof options->client.node.problem.sentence,
             "the plan cannot be committed (%.*s): `dunlin cluster cancel` drops it",
             (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    return is_sound;
}

static int wait_for_moves(struct change_options *options) {
    if (!options->common.waits)
        return EXIT_DONE;
    if (change_wait(&options->client, options->common.patience)) {
        fputs("dunlin: all partitions have moved\n", stderr);
        return EXIT_DONE;
    }
    (void)fail(options);
    return EXIT_STILL_MOVES;
}

/* While nodes hand over, which takes a second, nothing can be committed. */
static bool await_hand_over(struct change_client *client) {
    uint64_t until = change_milliseconds_now() + HAND_OVER_MILLISECONDS;
    while (!cluster_map_may_commit(client->map) && change_milliseconds_now() < until) {
        poll(NULL, 0, PAUSE_MILLISECONDS);
        if (!change_client_read(client))
            return false;
    }
    return true;
}

/* The members are asked last, so that their word is fresh. */
static bool try_commit(struct change_client *client, struct change_decision *decision) {
    if (!await_hand_over(client))
        return false;
    struct change_give_up give_up;
    change_give_up_ask(&give_up, client, &decision->survey);
    bool is_needless = decision->plan.size == 0 && give_up.due.count == 0;
    bool is_done = is_needless || change_client_edit(client, change_commit, decision);
    if (is_done && decision->plan.size > 0)
        fputs("dunlin: committed\n", stderr);
    if (is_done)
        change_give_up_tell(&give_up, client->map);
    change_give_up_deinit(&give_up);
    give_up_survey_deinit(&decision->survey);
    return is_done;
}

/* Without a plan, it can only give up nodes that leave already. */
static bool commit(struct change_options *options) {
    struct change_decision decision = {0};
    change_plan_describe(cluster_map_contents(options->client.map), &decision.plan);
    bool is_done;
    do {
        is_done = try_commit(&options->client, &decision);
        /* The hand-over may have begun after the last look. */
    } while (!is_done && !cluster_map_may_commit(options->client.map) &&
             cluster_map_contents(options->client.map)->staged_count > 0 &&
             options->client.node.connection != NULL);
    buffer_deinit(&decision.plan);
    return is_done;
}

/* Nobody would wait for what only that node has, and after --now a warning would come too late.
 * `first` is what the operator must do before `remove`. */
static bool refuses_to_give_up(const struct change_options *options, struct bytes name,
                               const char *first) {
    const struct cluster_map *map = options->client.map;
    uint16_t member = cluster_map_find(map, hash64(name));
    if (member == MAP_MEMBER_NONE ||
        !change_member_answers(&cluster_map_contents(map)->members[member]))
        return false;
    struct buffer text = {0}, word = {0};
    buffer_append(&text, name);
    buffer_append(&text, bytes_of("", 1));
    append_shell_word(&word, (const char *)text.data);
    fprintf(stderr,
            "dunlin: %s answers, so it is not lost: %s`dunlin cluster remove %.*s` lets it hand "
            "its data over. To give it up all the same, stop it first\n",
            (const char *)text.data, first, (int)word.size, (const char *)word.data);
    buffer_deinit(&text);
    buffer_deinit(&word);
    return true;
}

/* A node may have come back since it was planned to give it up, and have taken hints and writes. */
static bool refuses_plan(const struct change_options *options) {
    const struct map_contents *map = cluster_map_contents(options->client.map);
    for (uint32_t i = 0; i < map->staged_count; i++) {
        if (map->staged[i].kind == MAP_GIVE_UP &&
            refuses_to_give_up(options, map->staged[i].name, "after `dunlin cluster cancel`, "))
            return true;
    }
    return false;
}

/* Nodes that are given up one by one can take a whole quorum along, as a forced map can. */
static bool refuses_loss(const struct change_options *options) {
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
    if (!gives_up || !change_force_losses_show_quorums(map, fates) || options->accepts_loss)
        return false;
    fputs("dunlin: nobody is given up. Bring a lost node back with its disk and run `dunlin "
          "cluster cancel`, or run `dunlin cluster commit --accept-loss`\n",
          stderr);
    return true;
}

static bool any_leaves(const struct map_contents *map) {
    for (uint32_t i = 0; i < map->member_count; i++) {
        if (map->members[i].standing == STANDING_LEAVING)
            return true;
    }
    return false;
}

/* A node may have died since its removal was committed. */
static int commit_again(struct change_options *options) {
    uint64_t version = cluster_map_contents(options->client.map)->version;
    if (any_leaves(cluster_map_contents(options->client.map)) && !commit(options))
        return fail(options);
    if (options->common.waits || cluster_map_contents(options->client.map)->version > version)
        return wait_for_moves(options);
    struct buffer blockers = {0};
    change_blockers_ask(&options->client, cluster_map_contents(options->client.map), &blockers);
    change_print_lines(stderr, &blockers, "");
    buffer_deinit(&blockers);
    if (options->request.name != NULL && options->request.kind != MAP_KEYSPACE &&
        change_has_begun_to_leave(options->client.map, options->request.name))
        fprintf(stderr, "dunlin: nothing has changed: %s leaves already\n", options->request.name);
    else
        fputs("dunlin: nothing is planned: `dunlin cluster --help` tells how to plan a change\n",
              stderr);
    return EXIT_FAILED;
}

int change_run_commit(struct change_options *options) {
    if (cluster_map_contents(options->client.map)->staged_count == 0)
        return commit_again(options);
    if (refuses_plan(options) || refuses_loss(options))
        return EXIT_FAILED;
    if (!show(options, change_print_plan) || !commit(options))
        return fail(options);
    return wait_for_moves(options);
}

int change_run_plan(struct change_options *options) {
    return show(options, change_print_plan) ? EXIT_DONE : fail(options);
}

int change_run_cancel(struct change_options *options) {
    if (!change_client_edit(&options->client, change_cancel, NULL))
        return fail(options);
    return show(options, change_print_summary) ? EXIT_DONE : fail(options);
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

static bool names_one_that_answers(const struct change_options *options) {
    const struct map_contents *map = cluster_map_contents(options->client.map);
    for (uint32_t i = 0; i < map->member_count; i++) {
        const struct map_member *member = &map->members[i];
        if (bytes_equal(options->is_by_host ? member->host : member->name,
                        bytes_of_text(options->request.name)) &&
            refuses_to_give_up(options, member->name, ""))
            return true;
    }
    return false;
}

int change_run_stage(struct change_options *options) {
    if (options->request.kind == MAP_GIVE_UP && names_one_that_answers(options))
        return EXIT_FAILED;
    if (options->now && count_others(options) > 0) {
        fputs("dunlin: nothing has changed, because --now would commit other changes that are "
              "planned, too: `dunlin cluster plan` shows them. Commit or cancel them first, or "
              "leave --now out\n",
              stderr);
        return EXIT_FAILED;
    }
    change_edit *stage = options->is_by_host ? change_host_stage : change_stage;
    if (!change_client_edit(&options->client, stage, &options->request))
        return fail(options);
    if (options->now && count_others(options) > 0) {
        fputs("dunlin: planned, but not committed, because another operator has planned a change, "
              "too: `dunlin cluster plan` shows both, `dunlin cluster commit` begins them\n",
              stderr);
        return EXIT_FAILED;
    }
    if (options->now)
        return change_run_commit(options);
    if (!show(options, change_print_summary))
        return fail(options);
    if (!options->common.json)
        puts("`dunlin cluster plan` shows more, `dunlin cluster commit` begins it");
    return EXIT_DONE;
}
