#include "tests/bench/cluster/distance.h"

#include "engine/base/check.h"
#include "tests/bench/cluster/paced_load.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdlib.h>
#include <unistd.h>

enum { PIECE_BYTES = 256 << 10, PIECES_MAX = 1024, SECOND = 1000000000 };

static const char DETOUR[] = "127.0.0.2";
static atomic_uint_fast64_t one_way_nanoseconds;

/* One direction of a connection, with a ring of the pieces that wait. */
struct direction {
    int from, to;
    uint64_t first, count;
    struct piece {
        uint64_t due;
        size_t size;
        char bytes[PIECE_BYTES];
    } pieces[PIECES_MAX];
};

static void run_thread(void *(*work)(void *), void *context) {
    pthread_t thread;
    CHECK(pthread_create(&thread, NULL, work, context) == 0 && pthread_detach(thread) == 0);
}

/* Waits for bytes until the first piece is due. False at the end of the connection. */
static bool take_in(struct direction *way) {
    uint64_t now = paced_nanoseconds_now(), due = way->pieces[way->first].due;
    uint64_t wait = way->count == 0 ? SECOND : due > now ? due - now : 0;
    struct timespec patience = {.tv_sec = (time_t)(wait / SECOND),
                                .tv_nsec = (long)(wait % SECOND)};
    struct pollfd source = {.fd = way->from, .events = POLLIN};
    if (ppoll(&source, way->count < PIECES_MAX, &patience, NULL) <= 0)
        return true;
    struct piece *piece = &way->pieces[(way->first + way->count++) % PIECES_MAX];
    ssize_t size = read(way->from, piece->bytes, PIECE_BYTES);
    piece->size = (size_t)size;
    piece->due = paced_nanoseconds_now() + one_way_nanoseconds;
    return size > 0;
}

static bool pass_on(struct direction *way) {
    for (; way->count > 0 && way->pieces[way->first].due <= paced_nanoseconds_now(); way->count--) {
        const struct piece *piece = &way->pieces[way->first];
        if (send(way->to, piece->bytes, piece->size, MSG_NOSIGNAL) != (ssize_t)piece->size)
            return false;
        /* An empty ring begins again at its start, whose pages are there already. */
        way->first = way->count == 1 ? 0 : (way->first + 1) % PIECES_MAX;
    }
    return true;
}

static void *carry(void *context) {
    struct direction *way = context;
    while (take_in(way) && pass_on(way))
        ;
    shutdown(way->to, SHUT_RDWR);
    close(way->from);
    close(way->to);
    free(way);
    return NULL;
}

static void begin_direction(int from, int to) {
    struct direction *way = calloc(1, sizeof *way);
    CHECK(way != NULL && setsockopt(to, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int)) == 0);
    way->from = dup(from);
    way->to = dup(to);
    run_thread(carry, way);
}

static void *accept_on(void *context) {
    int listener = (int)(intptr_t)context;
    struct sockaddr_in peer;
    CHECK(getsockname(listener, (struct sockaddr *)&peer, &(socklen_t){sizeof peer}) == 0);
    peer.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    for (int caller; (caller = accept(listener, NULL, NULL)) >= 0; close(caller)) {
        int called = socket(AF_INET, SOCK_STREAM, 0);
        if (connect(called, (struct sockaddr *)&peer, sizeof peer) == 0) {
            begin_direction(caller, called);
            begin_direction(called, caller);
        }
        close(called);
    }
    return NULL;
}

void distance_begin(struct test_cluster *cluster) {
    cluster->peer_host = DETOUR;
    for (int i = 0; i < cluster->nodes; i++) {
        struct sockaddr_in address = {.sin_family = AF_INET,
                                      .sin_port =
                                          htons((uint16_t)(cluster->port + TEST_NODES_MAX + i)),
                                      .sin_addr.s_addr = inet_addr(DETOUR)};
        int listener = socket(AF_INET, SOCK_STREAM, 0);
        CHECK(setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int)) == 0);
        CHECK(bind(listener, (struct sockaddr *)&address, sizeof address) == 0);
        CHECK(listen(listener, TEST_NODES_MAX) == 0);
        run_thread(accept_on, (void *)(intptr_t)listener);
    }
}

void distance_set(int round_trip_milliseconds) {
    one_way_nanoseconds = (uint64_t)round_trip_milliseconds * (SECOND / 1000) / 2;
}
