#include "server/tools/cluster/probe_command.h"

#include "engine/base/text.h"
#include "server/subcommand.h"
#include "server/tools/cluster/cluster_probe.h"

#include <getopt.h>

static const char USAGE[] =
    "usage: dunlin cluster probe FILE [OPTIONS]\n"
    "\n"
    "Has the members measure how long messages between them and synced writes take, and writes\n"
    "FILE. dunlin-sim tradeoff --measured FILE then says what N, R and W cost in this cluster.\n"
    "\n"
    "  --address HOST:PORT  of any node's client port (default " CLIENT_DEFAULT_ADDRESS
    ")\n" CONNECT_USAGE
    "  --seconds S          for how long (default: from 20 to 120, until it is known to 5 % "
    "within\n"
    "                       which time 99 % of all answers come)\n"
    "  --rate R             questions a second to all members together (default 500): about as "
    "many\n"
    "                       as there are requests\n"
    "\n"
    "exit code: 0 done, 1 a member cannot be asked or FILE not written, 2 wrong usage\n"
    "\n"
    "example:\n"
    "  dunlin cluster probe measured.yaml --address 10.0.0.2:7000\n";

/* A member whose process stands still must not hold up the others. */
enum { ANSWER_SECONDS = 3 };

enum { SECONDS_AT_ONCE = 20, SECONDS_MAX = 120 };
#define ERROR_MAX 0.05

enum option_name { OPTION_ADDRESS = 256, OPTION_SECONDS, OPTION_RATE, OPTION_HELP };

static const struct option OPTIONS[] = {
    {"address", required_argument, NULL, OPTION_ADDRESS},
    CONNECT_OPTIONS,
    {"seconds", required_argument, NULL, OPTION_SECONDS},
    {"rate", required_argument, NULL, OPTION_RATE},
    {"help", no_argument, NULL, OPTION_HELP},
    {NULL, 0, NULL, 0},
};

static int refuse(const char *why) {
    fprintf(stderr, "dunlin: %s; `dunlin cluster probe --help` tells more\n", why);
    return EXIT_USAGE;
}

/* From 1 to a million. */
static bool parse_number(const char *text, uint64_t *number) {
    return text_parse_u64(bytes_of_text(text), number) && *number > 0 && *number <= 1000000;
}

static bool run_until_certain(struct cluster_probe *probe, double rate) {
    for (uint32_t seconds = 0; seconds < SECONDS_MAX; seconds += SECONDS_AT_ONCE) {
        if (seconds > 0)
            fprintf(stderr, "99 %% known to %.0f %% after %u s\n", 100 * cluster_probe_error(probe),
                    seconds);
        if (!cluster_probe_run(probe, rate, SECONDS_AT_ONCE))
            return false;
        if (cluster_probe_error(probe) <= ERROR_MAX)
            break;
    }
    return true;
}

/* 0 seconds: until it is certain. */
static int measure(const struct client_options *options, const char *path, uint64_t rate,
                   uint64_t seconds) {
    struct cluster_probe *probe = cluster_probe_create(options);
    if (probe == NULL)
        return EXIT_FAILED;
    bool done = seconds > 0 ? cluster_probe_run(probe, (double)rate, (double)seconds)
                            : run_until_certain(probe, (double)rate);
    done = done && cluster_probe_write(probe, path);
    cluster_probe_destroy(probe);
    return done ? EXIT_DONE : EXIT_FAILED;
}

int run_cluster_probe(int argc, char **argv) {
    struct client_options options = {.answer_seconds = ANSWER_SECONDS};
    uint64_t seconds = 0, rate = 500;
    int option;
    while ((option = getopt_long(argc, argv, "", OPTIONS, NULL)) != -1) {
        switch (option) {
        case OPTION_ADDRESS:
            options.address = optarg;
            break;
        case OPTION_SECONDS:
        case OPTION_RATE:
            if (!parse_number(optarg, option == OPTION_RATE ? &rate : &seconds))
                return refuse("--seconds and --rate take a number from 1 to 1000000");
            break;
        case OPTION_HELP:
            fputs(USAGE, stdout);
            return EXIT_DONE;
        default:
            if (connect_options_take(option))
                break;
            return refuse("that option is not known or lacks its value");
        }
    }
    if (argc - optind != 1)
        return refuse("say where to write: `dunlin cluster probe FILE`");
    return measure(&options, argv[optind], rate, seconds);
}
