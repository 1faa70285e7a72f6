#include "server/tools/cluster/change/change_command.h"

#include "engine/base/text.h"
#include "server/client/address.h"
#include "server/options/options.h"
#include "server/plan/change_keyspace.h"
#include "server/subcommand.h"
#include "server/tools/cluster/change/change_force.h"
#include "server/tools/cluster/change/change_run.h"

#include <stdio.h>
#include <string.h>

static const char USAGE[] =
    "usage: dunlin cluster add NAME [--peers HOST:PORT --clients HOST:PORT] [OPTIONS]\n"
    "       dunlin cluster remove NAME [OPTIONS]\n"
    "       dunlin cluster give-up NAME [OPTIONS]\n"
    "       dunlin cluster give-up [NAME ...] --force [OPTIONS]\n"
    "       dunlin cluster replace OLD NEW [--peers HOST:PORT --clients HOST:PORT] [OPTIONS]\n"
    "       dunlin cluster weight NAME N [OPTIONS]\n"
    "       dunlin cluster place NAME [--host NAME] [--rack NAME] [--datacentre NAME] [OPTIONS]\n"
    "       dunlin cluster keyspace [NAME] SETTING=VALUE ... [OPTIONS]\n"
    "       dunlin cluster plan | commit | cancel [OPTIONS]\n"
    "\n"
    "Changes the nodes of a cluster while it serves. All but the last line only plan; `plan`\n"
    "shows what would move, `commit` begins it, `cancel` drops it. A removed node stops by\n"
    "itself once the others have its data, and its name never comes back. The commit gives a dead\n"
    "one up, unless it may have the only copy of something: then the others wait for it until\n"
    "you give it up. If a node dies while it leaves, repeat `remove`.\n"
    "\n" OPTIONS_HERE "\n"
    "exit code:\n"
    "  0  done\n"
    "  1  refused, or no node answers: a sentence says why, and what to do\n"
    "  2  wrong usage\n"
    "  3  committed, but partitions still moved when the TIME of --wait was over\n"
    "\n"
    "examples:\n"
    "  dunlin serve --node n4 --join 10.0.0.1:7000 --dir /var/lib/dunlin/n4 \\\n"
    "      --listen 10.0.0.4:7000 --listen-peers 10.0.0.4:8000 --password-file pw &\n"
    "  dunlin cluster plan --address 10.0.0.1:7000 --password-file pw\n"
    "  dunlin cluster commit --wait --address 10.0.0.1:7000 --password-file pw\n"
    "  dunlin cluster replace n1 n5 --peers 10.0.0.5:8000 --clients 10.0.0.5:7000\n"
    "  dunlin cluster replace --by-host h3 h4 --now --wait\n"
    "  dunlin cluster remove n2 --now --wait 10m\n"
    "  dunlin cluster keyspace n=5 r=3 w=3         # of all keys that no other keyspace has\n"
    "  dunlin cluster keyspace carts prefix=cart: n=3 strict=true\n";

/* --- commands --------------------------------------------------------------------------------- */

enum {
    WORDS_ANY = -1, /* one or more */
    /* What a command takes beside --address, --json and the login. */
    TAKES_PLACE = 1,
    TAKES_NEWCOMER = 2,
    TAKES_NOW = 4,
    TAKES_WAIT = 8,
    TAKES_ALL = 15, /* of the above */
    TAKES_FORCE = 16,
    TAKES_HOSTS = 32,
};

static const struct command {
    const char *name;
    int words; /* that follow it */
    unsigned takes;
    enum map_change_kind kind;
    int (*run)(struct change_options *options);
} COMMANDS[] = {
    {"add", 1, TAKES_ALL, MAP_ADD, change_run_stage},
    {"remove", 1, TAKES_NOW | TAKES_WAIT | TAKES_HOSTS, MAP_REMOVE, change_run_stage},
    {"give-up", 1, TAKES_NOW | TAKES_WAIT | TAKES_FORCE | TAKES_HOSTS, MAP_GIVE_UP,
     change_run_stage},
    {"replace", 2, TAKES_ALL | TAKES_HOSTS, MAP_REPLACE, change_run_stage},
    {"weight", 2, TAKES_NOW | TAKES_WAIT, MAP_WEIGHT, change_run_stage},
    {"place", 1, TAKES_PLACE | TAKES_NOW | TAKES_WAIT | TAKES_HOSTS, MAP_PLACE, change_run_stage},
    {"keyspace", WORDS_ANY, TAKES_NOW | TAKES_WAIT, MAP_KEYSPACE, change_run_stage},
    {"plan", 0, 0, MAP_ADD, change_run_plan},
    {"commit", 0, TAKES_WAIT, MAP_ADD, change_run_commit},
    {"cancel", 0, 0, MAP_ADD, change_run_cancel},
};

static const struct command *find_command(const char *name) {
    for (size_t i = 0; i < sizeof COMMANDS / sizeof *COMMANDS; i++) {
        if (strcmp(COMMANDS[i].name, name) == 0)
            return &COMMANDS[i];
    }
    return NULL;
}

bool is_cluster_change(const char *name) {
    return find_command(name) != NULL;
}

/* --- options ---------------------------------------------------------------------------------- */

static struct operands read_options(struct change_options *options, int argc, char **argv) {
    struct change_request *request = &options->request;
    int weight = 0;
    const struct option_row rows[] = {
        option_flag("--now", &options->now, "commits at once, if nothing else is planned"),
        option_flag("--by-host", &options->is_by_host,
                    "of `replace`, `remove`, `give-up` and `place`: the names are those of hosts, "
                    "and stand for all their nodes. Start a new host's nodes first"),
        option_flag("--force", &options->forces,
                    "the last resort, when most nodes or their disks are lost for good: gives "
                    "these up at once, lets new disks vote, and drops the plan. All other nodes "
                    "must answer. What only the lost ones had is lost"),
        cluster_wait_option(&options->common,
                            "after a commit: until all partitions have moved, but no longer than "
                            "TIME. The moves go on without this command, too"),
        option_text("--peers HOST:PORT", &request->peers,
                    "where the new node listens for other nodes. Not needed when it has been "
                    "started with `dunlin serve --join`"),
        option_text("--clients HOST:PORT", &request->clients, "the same for clients"),
        option_int("--weight N", &weight, 1, MAP_WEIGHT_MAX,
                   "of a new node: its share, from 1 to 64 (default 1)"),
        option_text("--host NAME", &request->host,
                    "where it stands: copies of a key are spread over hosts,"),
        option_text("--rack NAME", &request->rack, "... over racks,"),
        option_text("--datacentre NAME", &request->datacentre, "... and over data centres"),
        ACCESS_OPTIONS(&options->common.access, "; may be given several times"),
        option_flag("--json", &options->common.json,
                    "the plan as one JSON object on standard output"),
        OPTIONS_END,
    };
    struct operands words = options_read("dunlin cluster add", USAGE, rows, argc, argv);
    request->weight = (uint32_t)weight;
    return words;
}

static unsigned options_used(const struct change_options *options) {
    const struct change_request *request = &options->request;
    bool places = request->host != NULL || request->rack != NULL || request->datacentre != NULL;
    bool adds = request->peers != NULL || request->clients != NULL || request->weight != 0;
    return (places ? TAKES_PLACE : 0U) | (adds ? TAKES_NEWCOMER : 0U) |
           (options->now ? TAKES_NOW : 0U) | (options->common.waits ? TAKES_WAIT : 0U) |
           (options->forces ? TAKES_FORCE : 0U) | (options->is_by_host ? TAKES_HOSTS : 0U);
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
    if (command->kind == MAP_PLACE && (options_used(options) & TAKES_PLACE) == 0)
        return refuse_usage("needs --host, --rack or --datacentre", command->name);
    if (options->common.waits && !options->now && command->run == change_run_stage)
        return refuse_usage("only plans: --wait needs --now", command->name);
    cluster_options_settle(&options->common);
    options->client.access = &options->common.access;
    int code = EXIT_FAILED;
    if (change_client_read(&options->client))
        code = options->forces ? change_force(options, words, count) : command->run(options);
    else
        fprintf(stderr, "dunlin: %s\n", options->client.node.problem.sentence);
    change_client_close(&options->client);
    return code;
}

int run_cluster_change(int argc, char **argv) {
    struct change_options options = {0};
    struct operands operands = read_options(&options, argc, argv);
    const struct command *command = operands.count > 0 ? find_command(operands.items[0]) : NULL;
    if (command == NULL)
        return options_refuse("say what is to change");
    int words = operands.count - 1;
    bool takes_any = options.forces && command->kind == MAP_GIVE_UP;
    if (!takes_any && (command->words == WORDS_ANY ? words == 0 : words != command->words))
        return refuse_usage(command->words == WORDS_ANY ? "needs a setting, for instance n=5"
                            : command->words == 0       ? "takes no name"
                            : command->words == 1       ? "takes the name of one node"
                                                        : "takes two words after it",
                            command->name);
    if ((options_used(&options) & ~command->takes) != 0)
        return refuse_usage("does not take one of these options", command->name);
    if (options.is_by_host && (options.request.host != NULL ||
                               (options_used(&options) & (TAKES_NEWCOMER | TAKES_FORCE)) != 0))
        return options_refuse("--by-host does not go with --peers, --clients, --weight, --host or "
                              "--force");
    options.now |= options.forces;
    return run(&options, command, operands.items + 1, words);
}
