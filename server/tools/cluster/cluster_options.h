/* cluster_options: what the commands of `dunlin cluster` have in common: --address, --json,
 * --wait, and those of connect_options.h.
 *
 *     static const struct option OPTIONS[] = {
 *         CLUSTER_OPTIONS,
 *         {"now", no_argument, NULL, OPTION_NOW},             // from CLUSTER_OPTIONS_END on
 *         {NULL, 0, NULL, 0},
 *     };
 */
#ifndef DUNLIN_SERVER_CLUSTER_OPTIONS_H
#define DUNLIN_SERVER_CLUSTER_OPTIONS_H

#include "server/tools/client.h"

struct cluster_options {
    struct cluster_access access;
    bool json, waits;
    struct duration patience; /* of --wait; 0: any */
};

enum {
    OPTION_ADDRESS = 256,
    OPTION_JSON,
    OPTION_WAIT,
    OPTION_HELP,
    CLUSTER_OPTIONS_END,
};

#define CLUSTER_OPTIONS                                                                            \
    {"address", required_argument, NULL, OPTION_ADDRESS}, CONNECT_OPTIONS,                         \
        {"json", no_argument, NULL, OPTION_JSON}, {"wait", optional_argument, NULL, OPTION_WAIT},  \
    {                                                                                              \
        "help", no_argument, NULL, OPTION_HELP                                                     \
    }

/* Takes what getopt_long() has found; false when it is none of these, or its value is wrong. */
bool cluster_options_take(struct cluster_options *options, int option, int argc, char **argv);
/* Without --address the default one is asked. */
void cluster_options_settle(struct cluster_options *options);

#endif
