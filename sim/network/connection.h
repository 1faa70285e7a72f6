/* connection: two ends and the two byte streams between them.
 *
 *     ends[0] connected                          ends[1] accepted
 *     host, link  ----------- streams[0] ----------->  host, link
 *                 <---------- streams[1] ------------
 *
 * An end is `attached` while the host's operating system carries bytes for it, and `known` while
 * the program may still hear of it. A connection that has died is detached at once. Its program,
 * when it is busy or paused, hears of the last bytes and of the end later.
 *
 *     end      connecting      open        died           closed by the program   process gone
 *     attached      x           x           -                     -                    -
 *     known         x           x           x (until told)        -                    -
 */
#ifndef DUNLIN_SIM_CONNECTION_H
#define DUNLIN_SIM_CONNECTION_H

#include "sim/network/byte_stream.h"

struct link_end {
    struct connection *connection;
    uint32_t side;
    uint32_t host;
    struct link_id link;
    bool attached;
    bool known;
    bool closes_after_send;   /* its sending side */
    bool input_has_ended;     /* the other end has closed, and this one may still send */
    struct instant active_at; /* when bytes last came or were sent */
};

struct connection {
    /* All connections of the network, oldest first. These two come first because the pool links
     * free objects there: the ends of a connection that is gone must still lead to its
     * generation. */
    struct connection *next, *previous;
    struct link_end ends[2];
    struct byte_stream streams[2];
    enum link_role role;
    /* raised when the memory is used again: old happenings and deliveries pass */
    uint32_t generation;
    bool opened; /* the accept has reached the end that connected */
};

#endif
