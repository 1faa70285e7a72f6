/* cluster_ports: the TCP ports, such as 6379, that lead a program to the simulated cluster,
 * whichever host it names. The tracer, the port guard and the preloaded library share this rule.
 *
 *     if (cluster_ports_redirect(&ports, &address)) ...      // it is that of REDIS_URL now
 */
#ifndef DUNLIN_HARNESS_CLUSTER_PORTS_H
#define DUNLIN_HARNESS_CLUSTER_PORTS_H

#include <netinet/in.h>
#include <stdlib.h>

/* Gives the library the target and then the mapped ports. */
#define CLUSTER_PORTS_VARIABLE "DUNLIN_PORTS"

struct cluster_ports {
    const char *mapped; /* numbers, with spaces between them */
    uint16_t target;
};

union socket_address {
    struct sockaddr_in6 six;
    struct sockaddr_in four;
    struct sockaddr any;
};

/* Returns 0 unless the address is an IP address. */
static inline uint16_t socket_address_port(const union socket_address *address) {
    int family = address->any.sa_family;
    return family == AF_INET || family == AF_INET6 ? ntohs(address->four.sin_port) : 0;
}

/* 127.0.0.1, as a socket of this family writes it. */
static inline union socket_address socket_address_loopback(int family, uint16_t port) {
    union socket_address address = {
        .six = {.sin6_family = (sa_family_t)family, .sin6_port = htons(port)}};
    if (family == AF_INET)
        address.four.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    else
        address.six.sin6_addr = (struct in6_addr){.s6_addr = {[10] = 255, 255, 127, 0, 0, 1}};
    return address;
}

static inline bool cluster_ports_redirect(const struct cluster_ports *ports,
                                          union socket_address *address) {
    char *rest;
    for (long port = strtol(ports->mapped, &rest, 10); port != 0; port = strtol(rest, &rest, 10)) {
        if (port == socket_address_port(address)) {
            *address = socket_address_loopback(address->any.sa_family, ports->target);
            return true;
        }
    }
    return false;
}

#endif
