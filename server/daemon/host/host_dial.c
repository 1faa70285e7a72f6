/* Links that the node dials: the address first, by the resolver when it is a name, then the
 * connection. */
#include "server/client/address.h"
#include "server/daemon/host/host_internal.h"
#include "server/log/notes.h"

#include "engine/base/text.h"

#include <stdlib.h>

static void on_connected(uv_connect_t *connect, int status);

static bool begin_connect(struct host_link *link, const struct sockaddr_storage *address) {
    link->connect.data = link;
    return uv_tcp_connect(&link->connect, &link->socket, (const struct sockaddr *)address,
                          on_connected) == 0;
}

/* A socket is good for one attempt, so each further one gets a new link under the same id. */
static void try_next(struct host_link *link) {
    struct host_attempts *attempts = link->attempts;
    while (attempts != NULL && attempts->tried < attempts->addresses.count &&
           !link->close_after_output) {
        if (attempts->tried > 0) {
            link->attempts = NULL;
            host_forget_link(link);
            link = host_create_link(link->host, link->id);
            link->attempts = attempts;
        }
        if (begin_connect(link, &attempts->addresses.items[attempts->tried++]))
            return;
    }
    host_lose_link(link);
}

static void on_connected(uv_connect_t *connect, int status) {
    struct host_link *link = connect->data;
    if (link->is_closed || status == UV_ECANCELED)
        return;
    if (status < 0) {
        try_next(link);
        return;
    }
    if (link->attempts != NULL)
        resolver_prefer(link->host->resolver, link->attempts->host,
                        link->attempts->first + link->attempts->tried - 1);
    host_begin_link(link);
    if (host_tls_dial(link))
        return;
    struct event event = {.kind = EVENT_LINK_OPENED, .link = link->id};
    host_step(link->host, &event);
}

static void note_news(const struct resolver_answer *answer) {
    struct buffer sentence = {0};
    text_append(&sentence, "the address of ");
    text_append(&sentence, answer->host);
    if (answer->problem == NULL) {
        text_append(&sentence, " can be looked up again");
    } else {
        text_append(&sentence, " cannot be looked up (");
        text_append(&sentence, answer->problem);
        text_append(&sentence, answer->addresses->count == 0
                                   ? "): tries again"
                                   : "): goes on with the last one known");
    }
    note_print(answer->problem == NULL ? NOTE_INFO : NOTE_WARNING, buffer_bytes(&sentence));
    buffer_deinit(&sentence);
}

void host_on_resolved(void *context, const struct resolver_answer *answer) {
    struct host *host = context;
    if (answer->is_news)
        note_news(answer);
    struct host_link *link = id_map_get(&host->links, answer->tag);
    if (link == NULL || link->close_after_output)
        return; /* the node has given it up */
    link->attempts = malloc(sizeof *link->attempts);
    CHECK(link->attempts != NULL);
    *link->attempts =
        (struct host_attempts){.addresses = *answer->addresses, .first = answer->first};
    memcpy(link->attempts->host, answer->host, strlen(answer->host) + 1);
    try_next(link);
}

void host_connect(struct host *host, struct link_id id, struct bytes address) {
    struct host_link *link = host_create_link(host, id);
    char text[ADDRESS_TEXT_SIZE], name[ADDRESS_TEXT_SIZE];
    size_t size = address.size < sizeof text - 1 ? address.size : sizeof text - 1;
    memcpy(text, address.data, size);
    text[size] = 0;
    int port;
    struct sockaddr_storage numeric = {0};
    bool is_address = address_split(text, name, &port);
    if (is_address && !address_parse(name, port, &numeric))
        resolver_ask(host->resolver, name, port, id.value);
    else if (!is_address || !begin_connect(link, &numeric))
        host_lose_link(link);
}
