/* retry: paces the retries of a request that a cluster could not serve.
 *
 *     AWAIT(goes_on = retry_after(tool, &my->retry, client->problem.sentence));
 */
#ifndef DUNLIN_SERVER_RETRY_H
#define DUNLIN_SERVER_RETRY_H

#include "server/procedures/core/tool.h"

/* The zero value has not failed. */
struct retry {
    uint64_t since, pause_milliseconds;
};

/* Pauses and returns true, unless the error is final or has lasted a minute. */
bool retry_after(struct tool *tool, struct retry *retry, const char *error);

#endif
