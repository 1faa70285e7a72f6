/* Links that the node dials: the address first, by the resolver when it is a name, then the
 * connection. */
#include "server/client/address.h"
#include "server/daemon/host/host_internal.h"
#include "server/log/notes.h"

#include "engine/base/text.h"

#include <stdlib.h>

static void dial(struct host_link *link, const struct sockaddr_storage *address) {
    address_text(address, link->remote);
    host_order(link, WIRE_DIAL, 0, bytes_of(address, sizeof *address));
}

/* A socket is good for one attempt, so each further one gets a new wire under the same id. */
void host_dial_next(struct host_link *link) {
    struct host_attempts *attempts = link->attempts;
    if (attempts == NULL || attempts->tried == attempts->addresses.count) {
        host_lose_link(link);
        return;
    }
    host_order(link, WIRE_CLOSE, 0, (struct bytes){0});
    dial(link, &attempts->addresses.items[attempts->tried++]);
}

void host_take_connected(struct host_link *link) {
    link->connected = true;
    if (link->attempts != NULL)
        resolver_prefer(link->host->resolver, link->attempts->host,
                        link->attempts->first + link->attempts->tried - 1);
    host_begin_reading(link);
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
    if (link == NULL)
        return; /* the node has given it up */
    link->attempts = memory_allocate(sizeof *link->attempts);
    *link->attempts =
        (struct host_attempts){.addresses = *answer->addresses, .first = answer->first};
    memcpy(link->attempts->host, answer->host, strlen(answer->host) + 1);
    host_dial_next(link);
}

void host_connect(struct host *host, struct link_id id, struct bytes address) {
    struct host_link *link = host_create_link(host, id, false);
    char text[ADDRESS_TEXT_SIZE], name[ADDRESS_TEXT_SIZE];
    size_t size = address.size < sizeof text - 1 ? address.size : sizeof text - 1;
    memcpy(text, address.data, size);
    text[size] = 0;
    int port;
    struct sockaddr_storage numeric = {0};
    if (!address_split(text, name, &port))
        host_lose_link(link);
    else if (address_parse(name, port, &numeric))
        dial(link, &numeric);
    else
        resolver_ask(host->resolver, name, port, id.value);
}
