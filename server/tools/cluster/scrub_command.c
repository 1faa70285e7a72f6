#include "server/tools/cluster/scrub_command.h"

#include "engine/base/memory.h"
#include "server/client/cluster_options.h"
#include "server/client/socket_driver.h"
#include "server/options/options.h"
#include "server/procedures/core/change_client.h"
#include "server/procedures/view/cluster_view.h"
#include "server/subcommand.h"

#include <inttypes.h>
#include <poll.h>
#include <stdio.h>

static const char USAGE[] =
    "usage: dunlin cluster scrub [NODE ...] [--wait [TIME]] [OPTIONS]\n"
    "\n"
    "Has these nodes, or all, check their Merkle trees and their files now. They go on\n"
    "serving, read at most limits.scrub_rate, and repair what they find.\n"
    "\n" OPTIONS_HERE "\n"
    "exit code:\n"
    "  0  all have begun. With --wait: all have finished, and found no damage\n"
    "  1  a node does not answer, cannot scrub, or has restarted meanwhile\n"
    "  2  wrong usage\n"
    "  3  the time of --wait is over, and the scrub goes on\n"
    "  4  with --wait: a node has found damage, whether or not it could repair it\n"
    "\n"
    "examples:\n"
    "  dunlin cluster scrub --address 10.0.0.1:7000\n"
    "  dunlin cluster scrub n2 --wait 2h\n";

enum { EXIT_GOES_ON = 3, EXIT_DAMAGED = 4, PAUSE_MILLISECONDS = 250, PATIENCE_SECONDS = 30 };

enum scrub_phase {
    SCRUB_UNWANTED,
    SCRUB_WANTED,
    SCRUB_RUNNING,
    SCRUB_DONE,
    SCRUB_DAMAGED,
    SCRUB_FAILED
};

static enum scrub_phase fail(const struct node_view *node, const char *why) {
    (void)fprintf(stderr, "dunlin: %s: %s\n", node->name, why);
    return SCRUB_FAILED;
}

static redisReply *ask(const struct node_view *node, const char *command,
                       struct client_problem *problem) {
    const struct client_options options = {.address = node->address,
                                           .answer_seconds = PATIENCE_SECONDS};
    return client_ask_once(&options, problem, command);
}

static enum scrub_phase begin(const struct node_view *node, const struct node_info *info) {
    struct client_problem problem;
    if (!node->answers || node->state == STATE_OTHER_CLUSTER)
        return fail(node, node->problem);
    if (info->scrubs.text == NULL)
        return fail(node, "its program is too old to scrub");
    redisReply *reply = ask(node, "CLUSTER SCRUB", &problem);
    if (reply == NULL)
        return fail(node, problem.sentence);
    freeReplyObject(reply);
    printf("%s: the scrub has begun\n", node->name);
    return SCRUB_RUNNING;
}

static enum scrub_phase judge(const struct node_view *node, const struct node_info *before,
                              const struct node_info *now) {
    if (now->blocks_bad.number > 0) {
        printf("%s: the scrub waits for blocks that the disk cannot read\n", node->name);
        return SCRUB_DAMAGED;
    }
    if (now->partitions_to_scrub.number > 0)
        return SCRUB_RUNNING;
    /* A restart ends a scrub, and resets the counters. */
    if (now->scrubs.number <= before->scrubs.number ||
        now->tree_mismatches.number < before->tree_mismatches.number)
        return fail(node, "it has restarted: scrub it again");
    uint64_t trees = now->tree_mismatches.number - before->tree_mismatches.number;
    uint64_t found = now->damages_found.number - before->damages_found.number;
    uint64_t left =
        now->damages.number + now->blocks_unreadable.number + now->partitions_with_losses.number;
    printf("%s: the scrub has finished; wrong Merkle trees: %" PRIu64 "; corrupt blocks: %" PRIu64
           "%s\n",
           node->name, trees, found, left > 0 ? "; some damage is not repaired yet" : "");
    return trees + found + left > 0 ? SCRUB_DAMAGED : SCRUB_DONE;
}

static enum scrub_phase advance(enum scrub_phase phase, const struct node_view *node,
                                const struct node_info *before) {
    if (phase != SCRUB_RUNNING)
        return phase == SCRUB_WANTED ? begin(node, before) : phase;
    struct client_problem problem;
    struct node_info now = {0};
    phase = node_info_take(&now, ask(node, "INFO", &problem)) ? judge(node, before, &now)
                                                              : fail(node, problem.sentence);
    node_info_deinit(&now);
    return phase;
}

static int run(const struct cluster_view *view, const struct cluster_options *options,
               enum scrub_phase *phases) {
    uint64_t until = change_milliseconds_now() + options->patience.nanoseconds / 1000000;
    for (;; (void)poll(NULL, 0, PAUSE_MILLISECONDS)) {
        bool is_running = false, has_failed = false, is_damaged = false;
        for (uint32_t place = 0; place < view->node_count; place++) {
            uint32_t i = view->by_name[place];
            phases[i] = advance(phases[i], &view->nodes[i], &view->answers[i].info);
            is_running |= phases[i] == SCRUB_RUNNING;
            has_failed |= phases[i] == SCRUB_FAILED;
            is_damaged |= phases[i] == SCRUB_DAMAGED;
        }
        (void)fflush(stdout);
        if (!options->waits || !is_running)
            return has_failed ? EXIT_FAILED : is_damaged ? EXIT_DAMAGED : EXIT_DONE;
        if (options->patience.nanoseconds > 0 && change_milliseconds_now() >= until) {
            puts("The scrub goes on: `dunlin cluster status` shows its progress.");
            return has_failed ? EXIT_FAILED : EXIT_GOES_ON;
        }
    }
}

static int choose_nodes(const struct cluster_view *view, struct operands names,
                        enum scrub_phase *phases) {
    for (uint32_t i = 0; i < view->node_count; i++)
        phases[i] = names.count == 0 ? SCRUB_WANTED : SCRUB_UNWANTED;
    for (int i = 0; i < names.count; i++) {
        uint32_t node = cluster_view_find(view, names.items[i]);
        if (node == view->node_count)
            return options_refuse("the cluster has no member '%s'", names.items[i]);
        phases[node] = SCRUB_WANTED;
    }
    return EXIT_DONE;
}

int run_cluster_scrub(int argc, char **argv) {
    struct cluster_options options = {0};
    const struct option_row rows[] = {
        ACCESS_OPTIONS(&options.access,
                       "; may be given several times: the first that answers is taken"),
        cluster_wait_option(&options,
                            "until all have finished, but no longer than TIME, such as 2h"),
        OPTIONS_END,
    };
    struct operands names = options_read("dunlin cluster scrub", USAGE, rows, argc, argv);
    cluster_options_settle(&options);
    struct cluster_view view;
    DRIVE_VOID(cluster_view_take(tool, &view, options.access.addresses, options.access.count));
    int code = EXIT_FAILED;
    if (view.state == CLUSTER_UNREACHABLE) {
        (void)fprintf(stderr, "dunlin: %s\n", view.problem);
    } else {
        enum scrub_phase *phases = memory_allocate_zeroed(view.node_count, sizeof *phases);
        code = choose_nodes(&view, names, phases);
        if (code == EXIT_DONE)
            code = run(&view, &options, phases);
        memory_release(phases);
    }
    cluster_view_free(&view);
    return code;
}
