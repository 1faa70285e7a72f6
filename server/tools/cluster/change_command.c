#include "server/tools/cluster/change_command.h"

#include "engine/base/text.h"
#include "server/client/address.h"
#include "server/client/cluster_options.h"
#include "server/client/socket_driver.h"
#include "server/options/options.h"
#include "server/plan/change_keyspace.h"
#include "server/procedures/change/change_force.h"
#include "server/procedures/change/change_run.h"
#include "server/subcommand.h"

#include <stdio.h>
#include <string.h>

#define PLAN_CODES                                                                                 \
    "\nexit code:\n"                                                                               \
    "  0  done\n"                                                                                  \
    "  1  refused, or no node answers: a sentence says why, and what to do\n"                      \
    "  2  wrong usage\n"
#define COMMIT_CODES                                                                               \
    PLAN_CODES "  3  committed, but partitions still moved when the TIME of --wait was over\n"

static const char ADD_HELP[] =
    "usage: dunlin cluster add NAME [--peers HOST:PORT --clients HOST:PORT] [OPTIONS]\n"
    "\n"
    "Plans to add a node. One that you start with `dunlin serve --join` plans this itself.\n"
    "\n" OPTIONS_HERE COMMIT_CODES "\n"
    "examples:\n"
    "  dunlin cluster add n6 --peers 10.0.0.6:8000 --clients 10.0.0.6:7000\n";

static const char REMOVE_HELP[] =
    "usage: dunlin cluster remove NAME [OPTIONS]\n"
    "\n"
    "Plans to remove a node. It stops by itself once the others have its data, and its name\n"
    "never comes back. The commit gives a dead one up, unless it may have the only copy of\n"
    "something: then the others wait for it until you give it up. If a node dies while it\n"
    "leaves, repeat `remove`.\n"
    "\n" OPTIONS_HERE COMMIT_CODES "\n"
    "examples:\n"
    "  dunlin cluster remove n5 --now --wait 10m\n";

static const char GIVE_UP_HELP[] =
    "usage: dunlin cluster give-up NAME [OPTIONS]\n"
    "       dunlin cluster give-up [NAME ...] --force [OPTIONS]\n"
    "       dunlin cluster give-up --datacentre NAME --force [OPTIONS]\n"
    "\n"
    "Plans to stop waiting for a dead node. Whatever only that node had is lost.\n"
    "\n"
    "With --force it first names the keyspaces that may lose acknowledged writes. If there are\n"
    "any, it changes nothing without --accept-loss. A data centre that has no node left is taken\n"
    "out of every keyspace. Make sure that its nodes are off, and not just cut off.\n"
    "\n" OPTIONS_HERE COMMIT_CODES "\n"
    "examples:\n"
    "  dunlin cluster give-up n4 --now --wait\n";

static const char REPLACE_HELP[] =
    "usage: dunlin cluster replace OLD NEW [--peers HOST:PORT --clients HOST:PORT] [OPTIONS]\n"
    "\n"
    "Plans to put a new node in the place of OLD, which may be dead.\n"
    "\n" OPTIONS_HERE COMMIT_CODES "\n"
    "examples:\n"
    "  dunlin cluster replace n1 n6 --peers 10.0.0.6:8000 --clients 10.0.0.6:7000\n";

static const char WEIGHT_HELP[] =
    "usage: dunlin cluster weight NAME N [OPTIONS]\n"
    "\n"
    "Plans to change a node's weight, from 1 to 64. Its share of the data follows its weight.\n"
    "\n" OPTIONS_HERE COMMIT_CODES "\n"
    "examples:\n"
    "  dunlin cluster weight n2 2\n";

static const char PLACE_HELP[] =
    "usage: dunlin cluster place NAME [--host NAME] [--rack NAME] [--datacentre NAME] [OPTIONS]\n"
    "\n"
    "Plans to record where a node stands. The replicas of a key are spread over hosts, racks and\n"
    "data centres.\n"
    "\n" OPTIONS_HERE COMMIT_CODES "\n"
    "examples:\n"
    "  dunlin cluster place n2 --rack r2\n";

static const char KEYSPACE_HELP[] =
    "usage: dunlin cluster keyspace [NAME] SETTING=VALUE ... [OPTIONS]\n"
    "\n"
    "Plans to change a keyspace, or to create one. A new one needs a prefix or a database.\n"
    "Without a NAME it changes the default keyspace, which has all other keys.\n"
    "\n"
    "The main settings (`dunlin settings` explains all):\n"
    "  prefix=TEXT, database=NUMBER  which keys it has\n"
    "  n=3                           replicas of each key\n"
    "  n=east:3,west:2, home=east    replicas in each data centre, and where updates run\n"
    "  r=2, w=2                      replicas that a read and a write wait for\n"
    "  dw=0                          for a cache: writes do not wait for the disk. Default: dw=w\n"
    "  strict=true                   reads see every acknowledged write, whatever fails\n"
    "  sloppy=false                  no fallbacks for replicas that cannot be reached\n"
    "  siblings=error                GET refuses concurrent values, instead of choosing one\n"
    "  linearizable=true             for WATCH, and exact reads and counters\n"
    "  survives_flush=true           FLUSHDB and FLUSHALL leave its keys alone\n"
    "\n" OPTIONS_HERE COMMIT_CODES "\n"
    "examples:\n"
    "  dunlin cluster keyspace n=5 r=3 w=3\n"
    "  dunlin cluster keyspace locks prefix=lock: linearizable=true --now --wait\n";

static const char PLAN_HELP[] = "usage: dunlin cluster plan [OPTIONS]\n"
                                "\n"
                                "Shows the planned changes, and how much data they would move.\n"
                                "\n" OPTIONS_HERE PLAN_CODES "\n"
                                "examples:\n"
                                "  dunlin cluster plan --address 10.0.0.1:7000\n";

static const char COMMIT_HELP[] =
    "usage: dunlin cluster commit [--wait [TIME]] [OPTIONS]\n"
    "\n"
    "Begins the planned changes. The cluster serves while partitions move.\n"
    "\n" OPTIONS_HERE COMMIT_CODES "\n"
    "examples:\n"
    "  dunlin cluster commit --wait\n";

static const char CANCEL_HELP[] = "usage: dunlin cluster cancel [OPTIONS]\n"
                                  "\n"
                                  "Drops the changes that are planned and not yet committed.\n"
                                  "\n" OPTIONS_HERE PLAN_CODES "\n"
                                  "examples:\n"
                                  "  dunlin cluster cancel\n";

/* --- commands --------------------------------------------------------------------------------- */

enum { WORDS_ANY = -1 }; /* one or more */

static const struct command {
    const char *name, *help;
    int words; /* that follow it */
    enum map_change_kind kind;
    int (*run)(struct tool *tool, struct change_options *options);
} COMMANDS[] = {
    {"add", ADD_HELP, 1, MAP_ADD, change_run_stage},
    {"remove", REMOVE_HELP, 1, MAP_REMOVE, change_run_stage},
    {"give-up", GIVE_UP_HELP, 1, MAP_GIVE_UP, change_run_stage},
    {"replace", REPLACE_HELP, 2, MAP_REPLACE, change_run_stage},
    {"weight", WEIGHT_HELP, 2, MAP_WEIGHT, change_run_stage},
    {"place", PLACE_HELP, 1, MAP_PLACE, change_run_stage},
    {"keyspace", KEYSPACE_HELP, WORDS_ANY, MAP_KEYSPACE, change_run_stage},
    {"plan", PLAN_HELP, 0, MAP_ADD, change_run_plan},
    {"commit", COMMIT_HELP, 0, MAP_ADD, change_run_commit},
    {"cancel", CANCEL_HELP, 0, MAP_ADD, change_run_cancel},
};

static const struct command *find_command(const char *name) {
    for (size_t i = 0; i < sizeof COMMANDS / sizeof *COMMANDS; i++) {
        if (strcmp(COMMANDS[i].name, name) == 0)
            return &COMMANDS[i];
    }
    return NULL;
}

/* --- options ---------------------------------------------------------------------------------- */

#define PLANNERS "add remove replace give-up weight place keyspace"

static struct operands read_options(struct change_options *options, const struct command *command,
                                    int argc, char **argv) {
    struct change_request *request = &options->request;
    int weight = 0;
    const struct option_row rows[] = {
        option_of(PLANNERS, option_flag("--now", &options->now,
                                        "commits at once, if nothing else is planned")),
        option_of("remove replace give-up place",
                  option_flag("--by-host", &options->is_by_host,
                              "the names are those of hosts, and stand for all their nodes. Start "
                              "a new host's nodes first")),
        option_of("give-up",
                  option_flag("--force", &options->forces,
                              "the last resort, when most nodes or their disks are lost for good: "
                              "gives these up at once, lets new disks vote, and drops the plan. "
                              "All other nodes must answer. What only the lost ones had is lost")),
        option_of("give-up commit",
                  option_flag("--accept-loss", &options->accepts_loss,
                              "gives nodes up although writes may be lost with them")),
        option_of("give-up",
                  option_text("--move-to NAME", &options->heir,
                              "with --force: the data centre for keyspaces that have no other one "
                              "left. They begin there empty")),
        option_of(
            PLANNERS " commit",
            cluster_wait_option(&options->common,
                                "after a commit: until all partitions have moved, but no longer "
                                "than TIME. The moves go on without this command, too")),
        option_of("add replace",
                  option_text("--peers HOST:PORT", &request->peers,
                              "where the new node listens for other nodes. Not needed when it has "
                              "been started with `dunlin serve --join`")),
        option_of("add replace",
                  option_text("--clients HOST:PORT", &request->clients, "the same for clients")),
        option_of("add replace", option_int("--weight N", &weight, 1, MAP_WEIGHT_MAX,
                                            "the new node's share, from 1 to 64 (default 1)")),
        option_of("add replace place",
                  option_text("--host NAME", &request->host, "the node's machine")),
        option_of("add replace place", option_text("--rack NAME", &request->rack, "its rack")),
        option_of("add replace place give-up",
                  option_text("--datacentre NAME", &request->datacentre,
                              command->kind == MAP_GIVE_UP
                                  ? "with --force: gives up all nodes of this data centre"
                                  : "its data centre")),
        ACCESS_OPTIONS(&options->common.access, "; may be given several times"),
        option_flag("--json", &options->common.json,
                    "the plan as one JSON object on standard output"),
        OPTIONS_END,
    };
    char name[OPTIONS_COMMAND_SIZE];
    snprintf(name, sizeof name, "dunlin cluster %s", command->name);
    struct operands words = options_read(name, command->help, rows, argc, argv);
    request->weight = (uint32_t)weight;
    return words;
}

static bool take_weight(struct change_options *options, const char *text) {
    uint64_t weight;
    if (!text_parse_u64(bytes_of_text(text), &weight) || weight < 1 || weight > MAP_WEIGHT_MAX) {
        fprintf(stderr, "dunlin: '%s' is no weight: give a number from 1 to %d\n", text,
                MAP_WEIGHT_MAX);
        return false;
    }
    options->request.weight = (uint32_t)weight;
    return true;
}

/* --- the whole -------------------------------------------------------------------------------- */

static int refuse_usage(const char *sentence, const char *name) {
    return options_refuse("`dunlin cluster %s` %s", name, sentence);
}

static bool is_address(const char *text) {
    char host[ADDRESS_TEXT_SIZE];
    int port;
    bool is = text == NULL || address_split(text, host, &port);
    if (!is)
        fprintf(stderr, "dunlin: '%s' is not an address: write HOST:PORT\n", text);
    return is;
}

/* A name may stand before the settings. */
static void take_keyspace(struct change_request *request, char **words, int count) {
    bool is_named = !change_keyspace_is_setting(words[0]);
    request->name = is_named ? words[0] : NULL;
    request->settings = words + is_named;
    request->setting_count = count - is_named;
}

static int run(struct change_options *options, const struct command *command, char **words,
               int count) {
    struct change_request *request = &options->request;
    request->kind = command->kind;
    request->name = count > 0 ? words[0] : NULL;
    if (command->kind == MAP_KEYSPACE)
        take_keyspace(request, words, count);
    if (command->kind == MAP_KEYSPACE && request->setting_count == 0)
        return refuse_usage("needs a setting, for instance n=5", command->name);
    request->newcomer = command->kind == MAP_REPLACE ? words[1] : NULL;
    if (command->kind == MAP_WEIGHT && !take_weight(options, words[1]))
        return EXIT_USAGE;
    if (!is_address(request->peers) || !is_address(request->clients))
        return EXIT_USAGE;
    if (command->kind == MAP_PLACE && request->host == NULL && request->rack == NULL &&
        request->datacentre == NULL)
        return refuse_usage("needs --host, --rack or --datacentre", command->name);
    if (options->common.waits && !options->now && command->run == change_run_stage)
        return refuse_usage("only plans: --wait needs --now", command->name);
    cluster_options_settle(&options->common);
    options->client.access = &options->common.access;
    int code = EXIT_FAILED;
    if (DRIVE(change_client_read(tool, &options->client)))
        code = options->forces ? DRIVE(change_force(tool, options, words, count))
                               : DRIVE(command->run(tool, options));
    else
        fprintf(stderr, "dunlin: %s\n", options->client.node.problem.sentence);
    change_client_close(&options->client);
    return code;
}

int run_cluster_change(int argc, char **argv) {
    struct change_options options = {.verdict_time = duration_of_seconds(CHANGE_VERDICT_SECONDS)};
    const struct change_request *request = &options.request;
    const struct command *command = find_command(argv[0]);
    CHECK(command != NULL);
    struct operands operands = read_options(&options, command, argc, argv);
    int words = operands.count;
    bool takes_any =
        (options.forces || request->datacentre != NULL) && command->kind == MAP_GIVE_UP;
    if (!takes_any && (command->words == WORDS_ANY ? words == 0 : words != command->words))
        return refuse_usage(command->words == WORDS_ANY ? "needs a setting, for instance n=5"
                            : command->words == 0       ? "takes no name"
                            : command->words == 1       ? "takes the name of one node"
                                                        : "takes two words after it",
                            command->name);
    if (options.is_by_host && (request->host != NULL || request->peers != NULL ||
                               request->clients != NULL || request->weight != 0 || options.forces))
        return options_refuse("--by-host does not go with --peers, --clients, --weight, --host or "
                              "--force");
    if (command->kind == MAP_GIVE_UP && !options.forces &&
        (options.heir != NULL || request->datacentre != NULL))
        return options_refuse("--datacentre and --move-to need --force");
    options.now |= options.forces;
    return run(&options, command, operands.items, words);
}
