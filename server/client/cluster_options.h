/* cluster_options: the options that commands for a whole cluster have in common. */
#ifndef DUNLIN_SERVER_CLUSTER_OPTIONS_H
#define DUNLIN_SERVER_CLUSTER_OPTIONS_H

#include "server/client/client.h"

/* --address, which may be repeated, with the login and TLS. `more` ends its help. */
#define ACCESS_OPTIONS(access, more)                                                               \
    cluster_address_option(access, ADDRESS_HELP more), connect_options()
struct option_row cluster_address_option(struct cluster_access *access, const char *help);
struct option_row cluster_wait_option(struct cluster_options *options, const char *help);
/* Adds the default address if no --address was given. */
void cluster_options_settle(struct cluster_options *options);

#endif
