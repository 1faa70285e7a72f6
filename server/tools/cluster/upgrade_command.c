#include "server/tools/cluster/upgrade_command.h"

#include "server/client/cluster_options.h"
#include "server/client/socket_driver.h"
#include "server/options/options.h"
#include "server/procedures/upgrade_run.h"
#include "server/procedures/view/cluster_versions.h"
#include "server/subcommand.h"
#include "server/text/json_values.h"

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

enum { EXIT_NOT_READY = 3 };

static const char *const OUTCOME_NAMES[] = {"newest", "ready", "raised", "not ready", "failed"};

/* --- output ----------------------------------------------------------------------------------- */

static void print_obstacles(const struct upgrade *upgrade) {
    for (uint32_t place = 0; place < upgrade->view.node_count; place++) {
        uint32_t i = upgrade->view.by_name[place];
        const struct node_view *node = &upgrade->view.nodes[i];
        uint32_t spoken = cluster_versions_spoken(&upgrade->view.answers[i]);
        if (!upgrade_waits_for(upgrade, i))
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
    case UPGRADE_NEWEST:
        printf("The cluster is at version %u, the newest that its running nodes speak.\n",
               upgrade->before);
        return;
    case UPGRADE_READY:
        printf("The cluster is at version %u, and can be raised to %u.\n", upgrade->before,
               upgrade->target);
        break;
    case UPGRADE_RAISED:
        printf("The cluster is at version %u now. No node can go back to an older program.\n",
               upgrade->target);
        if (upgrade_changes_keyspaces(upgrade))
            puts("Writes keep the new settings already. Reads follow when the replicas have "
                 "compared\ntheir keys: `dunlin cluster status` shows that.");
        print_obstacles(upgrade);
        break;
    case UPGRADE_NOT_READY:
        printf("The cluster stays at version %u: not every member is ready for %u.\n",
               upgrade->before, upgrade->target);
        print_obstacles(upgrade);
        return;
    case UPGRADE_FAILED:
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
                                {"ready", json_boolean(!upgrade_waits_for(upgrade, i))}));
    }
    const char *problem =
        upgrade->outcome == UPGRADE_FAILED ? upgrade->client.node.problem.sentence : "";
    uint32_t version = upgrade->outcome == UPGRADE_RAISED ? upgrade->target : upgrade->before;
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
    DRIVE_VOID(upgrade_run(tool, &upgrade, options, only_checks));
    (options->json ? print_json : print_text)(&upgrade);
    upgrade_deinit(&upgrade);
    if (upgrade.outcome == UPGRADE_NOT_READY)
        return EXIT_NOT_READY;
    return upgrade.outcome == UPGRADE_FAILED ? EXIT_FAILED : EXIT_DONE;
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
