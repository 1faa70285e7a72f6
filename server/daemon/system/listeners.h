/* listeners: listening sockets for "host:port". */
#ifndef DUNLIN_SERVER_LISTENERS_H
#define DUNLIN_SERVER_LISTENERS_H

#include "server/client/address.h"

struct listeners {
    int descriptors[ADDRESS_RESULTS_MAX]; /* non-blocking */
    uint32_t count;
};

/* Listens on every result of the name that is an address of this machine, because others may try
 * any of them. On false nothing is open, and `problem` has a sentence. */
MUST_USE bool listeners_open(struct listeners *listeners, const char *address,
                             struct buffer *problem);
void listeners_close(struct listeners *listeners);
/* Whether accept() failed for lack of descriptors or memory, so that trying at once would spin. */
bool listeners_must_pause(int error);

#endif
