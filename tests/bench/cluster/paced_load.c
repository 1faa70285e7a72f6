#include "tests/bench/cluster/paced_load.h"

#include "engine/base/check.h"

#include <math.h>
#include <stdio.h>
#include <time.h>

enum { SECOND = 1000000000, FILL_PIPELINE = 200 };

uint64_t paced_nanoseconds_now(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * SECOND + (uint64_t)now.tv_nsec;
}

static void append_set(const struct paced_load *load, redisContext *connection, int key,
                       struct prng *prng) {
    uint32_t value[PACED_VALUE_MAX / 4];
    for (int i = 0; 4 * i < load->value_size; i++)
        value[i] = prng_u32(prng);
    redisAppendCommand(connection, "SET %s%d %b", load->prefix, key, value,
                       (size_t)load->value_size);
}

/* Sends what was appended. False for an error, which it prints, and for a key that is absent. */
static bool take_answer(redisContext *connection) {
    redisReply *reply = NULL;
    CHECK(redisGetReply(connection, (void **)&reply) == REDIS_OK);
    bool is_good = reply->type != REDIS_REPLY_ERROR && reply->type != REDIS_REPLY_NIL;
    if (reply->type == REDIS_REPLY_ERROR)
        fprintf(stderr, "%s\n", reply->str);
    freeReplyObject(reply);
    return is_good;
}

void paced_load_fill(const struct paced_load *load) {
    redisContext *connection = cluster_connect(load->cluster, 0);
    struct prng prng;
    prng_init(&prng, 1, 0);
    for (int sent = 0, answered = 0; answered < load->keys;) {
        while (sent < load->keys && sent < answered + FILL_PIPELINE)
            append_set(load, connection, sent++, &prng);
        for (; answered < sent; answered++)
            CHECK(take_answer(connection));
    }
    redisFree(connection);
}

/* Returns the moment from which the request is timed. A timer that wakes the client late is not the
 * cluster's fault. */
static uint64_t wait_until(uint64_t due) {
    if (paced_nanoseconds_now() >= due)
        return due;
    struct timespec until = {.tv_sec = (time_t)(due / SECOND), .tv_nsec = (long)(due % SECOND)};
    clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &until, NULL);
    return paced_nanoseconds_now();
}

static uint64_t next_gap(struct paced_client *client) {
    double mean = (double)SECOND * PACED_CLIENTS / client->load->rate;
    double draw = (prng_u32(&client->prng) + 1.0) / (UINT32_MAX + 1.0);
    return (uint64_t)(client->load->has_random_gaps ? -log(draw) * mean : mean);
}

static void *run_client(void *context) {
    struct paced_client *client = context;
    const struct paced_load *load = client->load;
    while (!load->end) {
        int key = (int)prng_between(&client->prng, 0, (uint64_t)load->keys - 1);
        bool writes = prng_u32(&client->prng) % 2 == 0;
        if (writes)
            append_set(load, client->connection, key, &client->prng);
        else
            redisAppendCommand(client->connection, "GET %s%d", load->prefix, key);
        uint64_t began = wait_until(client->due);
        client->times.failed += !take_answer(client->connection);
        histogram_add(writes ? &client->times.writes : &client->times.reads,
                      paced_nanoseconds_now() - began);
        client->due += next_gap(client);
    }
    return NULL;
}

void paced_load_start(struct paced_load *load) {
    load->end = false;
    for (int i = 0; i < PACED_CLIENTS; i++)
        load->clients[i] = (struct paced_client){
            .load = load, .connection = cluster_connect(load->cluster, i % load->nodes)};
    uint64_t now = paced_nanoseconds_now();
    for (uint64_t i = 0; i < PACED_CLIENTS; i++) {
        struct paced_client *client = &load->clients[i];
        client->due = now + (i + 1) * SECOND / (uint64_t)load->rate;
        prng_init(&client->prng, now, i);
        CHECK(pthread_create(&client->thread, NULL, run_client, client) == 0);
    }
}

void paced_load_stop(struct paced_load *load, struct paced_times *times) {
    *times = (struct paced_times){0};
    load->end = true;
    for (int i = 0; i < PACED_CLIENTS; i++) {
        struct paced_client *client = &load->clients[i];
        pthread_join(client->thread, NULL);
        redisFree(client->connection);
        histogram_join(&times->reads, &client->times.reads);
        histogram_join(&times->writes, &client->times.writes);
        times->failed += client->times.failed;
    }
}
