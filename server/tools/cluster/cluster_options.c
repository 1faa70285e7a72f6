#include "server/tools/cluster/cluster_options.h"

#include <getopt.h>

bool cluster_options_take(struct cluster_options *options, int option, int argc, char **argv) {
    struct cluster_access *access = &options->access;
    switch (option) {
    case OPTION_ADDRESS:
        if (access->count == CLUSTER_ADDRESSES_MAX)
            return false;
        access->addresses[access->count++] = optarg;
        return true;
    case OPTION_JSON:
        options->json = true;
        return true;
    case OPTION_WAIT:
        options->waits = true;
        return client_take_patience(argc, argv, &options->patience);
    default:
        return connect_options_take(option);
    }
}

void cluster_options_settle(struct cluster_options *options) {
    if (options->access.count == 0)
        options->access.addresses[options->access.count++] = CLIENT_DEFAULT_ADDRESS;
}
