/* http_server: answers GET and HEAD with libmicrohttpd, inside a libuv loop.
 *
 * Nothing blocks, and no client can take much from the loop's other work:
 *
 *     connections   one request each. Beyond HTTP_CONNECTIONS_MAX the oldest is closed, so that
 *                   idle clients cannot lock a probe out
 *     memory        HTTP_REQUEST_BYTES and one reply for each connection
 *     time          a connection that is silent for HTTP_IDLE_SECONDS is closed. After a turn that
 *                   took much processor time, the server rests nine times as long
 *
 *     struct http_server *server = http_server_open("127.0.0.1:7900", answer, context, &problem);
 *     http_server_start(server, loop);
 *     http_server_stop(server);       // once that loop has run again, it may start in another one
 *     http_server_close(server);
 */
#ifndef DUNLIN_SERVER_HTTP_SERVER_H
#define DUNLIN_SERVER_HTTP_SERVER_H

#include "server/client/address.h"

enum {
    HTTP_CONNECTIONS_MAX = 16,
    HTTP_REQUEST_BYTES = 32 << 10,
    HTTP_IDLE_SECONDS = 10,
    /* Includes the listeners, the connections that are being closed, and the library's own. */
    HTTP_DESCRIPTORS = HTTP_CONNECTIONS_MAX + 2 * ADDRESS_RESULTS_MAX + 1,
};

struct http_reply {
    unsigned status;
    const char *content_type;
    struct bytes body; /* borrowed until the next call */
};

/* `turn` counts the server's turns: requests of one turn may share what is costly to make. */
typedef struct http_reply http_answer(void *context, const char *path, uint64_t turn);

/* Returns null, with a sentence, if the server cannot listen. */
struct http_server *http_server_open(const char *address, http_answer *answer, void *context,
                                     struct buffer *problem);
void http_server_start(struct http_server *server, uv_loop_t *loop);
void http_server_stop(struct http_server *server);
void http_server_close(struct http_server *server);

#endif
