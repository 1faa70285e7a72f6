#include "server/client/address.h"

#include "engine/base/text.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>

bool address_split(const char *text, char host[ADDRESS_TEXT_SIZE], int *port) {
    const char *colon = strrchr(text, ':');
    uint64_t number;
    if (colon == NULL || !text_parse_u64(bytes_of_text(colon + 1), &number) || number > 65535)
        return false;
    size_t size = (size_t)(colon - text);
    if (size >= 2 && text[0] == '[' && text[size - 1] == ']') {
        text++;
        size -= 2;
    }
    if (size == 0 || size >= ADDRESS_TEXT_SIZE)
        return false;
    memcpy(host, text, size);
    host[size] = 0;
    *port = (int)number;
    return true;
}

bool address_is_loopback(const char *text) {
    char host[ADDRESS_TEXT_SIZE];
    int port;
    if (!address_split(text, host, &port))
        return false;
    struct in_addr address;
    if (inet_pton(AF_INET, host, &address) == 1)
        return (ntohl(address.s_addr) >> 24) == 127;
    return strcmp(host, "::1") == 0 || strcmp(host, "localhost") == 0;
}

bool address_parse(const char *host, int port, struct sockaddr_storage *address) {
    return uv_ip4_addr(host, port, (struct sockaddr_in *)address) == 0 ||
           uv_ip6_addr(host, port, (struct sockaddr_in6 *)address) == 0;
}

void address_set_port(struct sockaddr_storage *address, int port) {
    if (address->ss_family == AF_INET6)
        ((struct sockaddr_in6 *)address)->sin6_port = htons((uint16_t)port);
    else
        ((struct sockaddr_in *)address)->sin_port = htons((uint16_t)port);
}

static void add_result(struct address_list *list, const struct addrinfo *found, int port) {
    struct sockaddr_storage *address = &list->items[list->count];
    memset(address, 0, sizeof *address);
    memcpy(address, found->ai_addr, found->ai_addrlen);
    address_set_port(address, port);
    for (uint32_t i = 0; i < list->count; i++) {
        if (memcmp(&list->items[i], address, found->ai_addrlen) == 0)
            return;
    }
    list->count++;
}

const char *address_look_up(const char *host, int port, struct address_list *list) {
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM}, *found = NULL;
    list->count = 0;
    int code = getaddrinfo(host, NULL, &hints, &found);
    if (code != 0)
        return gai_strerror(code);
    for (const struct addrinfo *at = found; at != NULL && list->count < ADDRESS_RESULTS_MAX;
         at = at->ai_next)
        add_result(list, at, port);
    freeaddrinfo(found);
    return NULL;
}

void address_host_text(const struct sockaddr_storage *address, char host[INET6_ADDRSTRLEN]) {
    if (address->ss_family == AF_INET6)
        uv_ip6_name((const struct sockaddr_in6 *)address, host, INET6_ADDRSTRLEN);
    else
        uv_ip4_name((const struct sockaddr_in *)address, host, INET6_ADDRSTRLEN);
}

bool address_resolve(const char *text, struct address_list *list, struct buffer *problem) {
    char host[ADDRESS_TEXT_SIZE];
    int port;
    *list = (struct address_list){.count = 1};
    if (!address_split(text, host, &port)) {
        text_append(problem, "'");
        text_append(problem, text);
        text_append(problem, "' is not an address: write HOST:PORT");
        return false;
    }
    if (address_parse(host, port, &list->items[0]) || address_look_up(host, port, list) == NULL)
        return true;
    text_append(problem, "no host of the name '");
    text_append(problem, host);
    text_append(problem, "' can be found");
    return false;
}

void address_text(const struct sockaddr_storage *address, char text[ADDRESS_NUMERIC_SIZE]) {
    char host[INET6_ADDRSTRLEN] = "?";
    address_host_text(address, host);
    uint16_t port =
        ntohs(address->ss_family == AF_INET6 ? ((const struct sockaddr_in6 *)address)->sin6_port
                                             : ((const struct sockaddr_in *)address)->sin_port);
    (void)snprintf(text, ADDRESS_NUMERIC_SIZE, "%s:%u", host, port);
}
