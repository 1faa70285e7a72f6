/* resolver: the addresses of named hosts, looked up in threads of their own, so that a name server
 * that does not answer holds up neither the loop nor the work on files.
 *
 *     resolver_ask("db2", 8000, tag) --> a thread: getaddrinfo("db2") --> answer(tag, address)
 *                |                                        '-- too late: kept for the next question
 *                '-- after RESOLVER_PATIENCE: answer(tag, the address that was found last, or none)
 *
 * Each question is answered once, never within resolver_ask(). One thread at a time looks up a
 * name. What was found is kept: a cluster whose name server is gone finds its members where they
 * were.
 *
 *     struct resolver *resolver = resolver_create(&loop, on_resolved, host);
 *     resolver_ask(resolver, "db2", 8000, link.value);
 *     resolver_destroy(resolver);     // open questions stay without an answer
 */
#ifndef DUNLIN_SERVER_RESOLVER_H
#define DUNLIN_SERVER_RESOLVER_H

#include "server/client/address.h"

enum {
    RESOLVER_PATIENCE_MILLISECONDS = 1000,
    RESOLVER_LOOKUPS_MAX = 64, /* threads that wait for a name server at once */
};

struct resolver_answer {
    uint64_t tag;
    const char *host;
    const struct address_list *addresses; /* empty: none is known */
    uint32_t first;                       /* for resolver_prefer() */
    const char *problem;                  /* of the last look-up; null: it went well */
    bool is_news;                         /* the last answer about this name was another one */
};

typedef void resolver_callback(void *context, const struct resolver_answer *answer);

struct resolver;

struct resolver *resolver_create(uv_loop_t *loop, resolver_callback *callback, void *context);
/* A numeric address needs no looking up: see address_parse(). */
void resolver_ask(struct resolver *resolver, const char *host, int port, uint64_t tag);
/* Each answer begins with the next result, so that one that swallows packets does not hide the
 * others. After a connection to the i-th of an answer, `first` + i makes the next begin there. */
void resolver_prefer(struct resolver *resolver, const char *host, uint32_t first);
/* The loop must turn once more, to close what the resolver had in it. Threads that still wait for a
 * name server are left to end by themselves. */
void resolver_destroy(struct resolver *resolver);

#endif
