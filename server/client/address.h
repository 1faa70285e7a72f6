/* address: "host:port" as people write it, and as sockets want it. */
#ifndef DUNLIN_SERVER_ADDRESS_H
#define DUNLIN_SERVER_ADDRESS_H

#include "engine/base/bytes.h"

#include <uv.h>

enum { ADDRESS_TEXT_SIZE = 280, ADDRESS_RESULTS_MAX = 8 };
enum { ADDRESS_NUMERIC_SIZE = INET6_ADDRSTRLEN + 6 }; /* with a port */

/* The distinct results of one lookup, in the order in which to try them. */
struct address_list {
    struct sockaddr_storage items[ADDRESS_RESULTS_MAX];
    uint32_t count;
};

/* Waits for the name server. Returns null, or what went wrong. */
const char *address_look_up(const char *host, int port, struct address_list *list);
void address_set_port(struct sockaddr_storage *address, int port);
/* Writes the numeric host, without the port. */
void address_host_text(const struct sockaddr_storage *address, char host[INET6_ADDRSTRLEN]);

/* Blocks on the name server, so use it only at start-up (see resolver.h). "[::1]:7000" is IPv6. On
 * failure appends a sentence to `problem`. */
MUST_USE bool address_resolve(const char *text, struct address_list *list, struct buffer *problem);
/* Parses a numeric address. Returns false for a host name. */
MUST_USE bool address_parse(const char *host, int port, struct sockaddr_storage *address);
/* Splits "host:port"; false when there is no port or it is not a number up to 65535. */
MUST_USE bool address_split(const char *text, char host[ADDRESS_TEXT_SIZE], int *port);
/* True when the host part is a loopback address or "localhost". */
bool address_is_loopback(const char *text);
/* Writes "host:port" with a numeric host. */
void address_text(const struct sockaddr_storage *address, char text[ADDRESS_NUMERIC_SIZE]);

#endif
