/* Loads a server of the Redis protocol with values that do not compress, or reads them, as fast as
 * it answers. redis-benchmark cannot: it sends the same value for every key, and leaves keys out.
 * scripts/benchmark starts the server. */
#include "engine/base/hash.h"
#include "engine/base/prng.h"

#include <hiredis/hiredis.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { CONNECTIONS = 16, PIPELINE = 8, NOISE_BYTES = 64 << 20, SECONDS_MAX = 24 * 3600 };
enum { VALUE_BYTES_MAX = 1 << 20, PORT_MAX = 65535 };

static const char USAGE[] =
    "usage: bulk_bench PORT load|overwrite|read|read-singly KEYS REQUESTS VALUE_BYTES\n"
    "\n"
    "`load` sets the last REQUESTS of KEYS keys in turn, scattered over the key space.\n"
    "`overwrite` sets, and `read` gets, keys that are drawn from all. `read-singly` has only one\n"
    "request under way. The server listens on 127.0.0.1. Prints the requests a second, and those\n"
    "of the slowest whole second over those of the median one.\n"
    "exit code: 0 every reply was right, 1 one was not, 2 wrong usage\n";

struct bench {
    bool reads, draws_keys;
    uint64_t keys, requests, value_bytes;
    uint32_t connections, pipeline;
    uint64_t sent, answered;
    struct prng prng;
    uint8_t noise[NOISE_BYTES + VALUE_BYTES_MAX];
    uint32_t answered_in[SECONDS_MAX];
};

static _Noreturn void fail(const char *why) {
    (void)fprintf(stderr, "bulk_bench: %s\n", why);
    exit(1);
}

static _Noreturn void usage(void) {
    (void)fputs(USAGE, stderr);
    exit(2);
}

static uint64_t parse_number(const char *text, uint64_t most) {
    char *end;
    long long number = strtoll(text, &end, 10);
    if (*end != 0 || number <= 0 || (uint64_t)number > most)
        usage();
    return (uint64_t)number;
}

static double seconds_now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (double)time.tv_sec + (double)time.tv_nsec / 1e9;
}

/* An odd factor permutes the numbers, so no two keys are equal. */
static void append_request(struct bench *bench, redisContext *connection) {
    uint64_t number = bench->draws_keys ? prng_below_u64(&bench->prng, bench->keys)
                                        : bench->keys - bench->requests + bench->sent;
    char key[32];
    int key_size = snprintf(key, sizeof key, "%016" PRIx64, number * UINT64_C(0x9e3779b97f4a7c15));
    const char *words[] = {bench->reads ? "GET" : "SET", key,
                           (const char *)bench->noise + prng_below(&bench->prng, NOISE_BYTES)};
    size_t sizes[] = {strlen(words[0]), (size_t)key_size, bench->value_bytes};
    if (redisAppendCommandArgv(connection, bench->reads ? 2 : 3, words, sizes) != REDIS_OK)
        fail(connection->errstr);
    bench->sent++;
}

/* Returns how many replies are to come. */
static uint32_t send_pipeline(struct bench *bench, redisContext *connection) {
    uint32_t count = 0;
    for (; count < bench->pipeline && bench->sent < bench->requests; count++)
        append_request(bench, connection);
    for (int is_sent = 0; !is_sent;) {
        if (redisBufferWrite(connection, &is_sent) != REDIS_OK)
            fail(connection->errstr);
    }
    return count;
}

static void take_reply(struct bench *bench, redisContext *connection) {
    void *taken;
    if (redisGetReply(connection, &taken) != REDIS_OK)
        fail(connection->errstr);
    redisReply *reply = taken;
    if (reply->type == REDIS_REPLY_ERROR)
        fail(reply->str);
    if (bench->reads && (reply->type != REDIS_REPLY_STRING || reply->len != bench->value_bytes))
        fail("a key does not have a value of that size");
    freeReplyObject(reply);
    bench->answered++;
}

/* Returns the seconds that it took. */
static double run(struct bench *bench, redisContext *const *connections) {
    uint32_t awaited[CONNECTIONS] = {0};
    double began = seconds_now(), seconds = 0;
    for (uint32_t i = 0; bench->answered < bench->requests; i = (i + 1) % bench->connections) {
        for (uint32_t left = awaited[i]; left > 0; left--)
            take_reply(bench, connections[i]);
        seconds = seconds_now() - began;
        if (seconds >= SECONDS_MAX)
            fail("the load has taken a day");
        bench->answered_in[(size_t)seconds] += awaited[i];
        awaited[i] = send_pipeline(bench, connections[i]);
    }
    return seconds;
}

static int compare_counts(const void *left, const void *right) {
    uint32_t first = *(const uint32_t *)left, second = *(const uint32_t *)right;
    return (first > second) - (first < second);
}

static double slowest_over_median(uint32_t *counts, size_t seconds) {
    if (seconds == 0)
        return 1;
    qsort(counts, seconds, sizeof *counts, compare_counts);
    uint32_t median = counts[seconds / 2];
    return median == 0 ? 0 : (double)counts[0] / median;
}

int main(int count, char **arguments) {
    static struct bench bench;
    if (count != 6)
        usage();
    int port = (int)parse_number(arguments[1], PORT_MAX);
    bool is_single = strcmp(arguments[2], "read-singly") == 0;
    bench.connections = is_single ? 1 : CONNECTIONS;
    bench.pipeline = is_single ? 1 : PIPELINE;
    bench.reads = is_single || strcmp(arguments[2], "read") == 0;
    bench.draws_keys = bench.reads || strcmp(arguments[2], "overwrite") == 0;
    if (!bench.draws_keys && strcmp(arguments[2], "load") != 0)
        usage();
    bench.keys = parse_number(arguments[3], INT64_MAX);
    bench.requests = parse_number(arguments[4], bench.draws_keys ? INT64_MAX : bench.keys);
    bench.value_bytes = parse_number(arguments[5], VALUE_BYTES_MAX);
    prng_init(&bench.prng, hash64(bytes_of_text(arguments[2])), bench.keys);
    for (size_t at = 0; at < sizeof bench.noise; at += sizeof(uint64_t)) {
        uint64_t word = prng_u64(&bench.prng);
        memcpy(bench.noise + at, &word, sizeof word);
    }
    redisContext *connections[CONNECTIONS];
    for (uint32_t i = 0; i < CONNECTIONS; i++) {
        connections[i] = redisConnect("127.0.0.1", port);
        if (connections[i] == NULL || connections[i]->err != 0)
            fail("cannot connect");
    }
    double seconds = run(&bench, connections);
    (void)printf("%.0f %.2f\n", (double)bench.requests / seconds,
                 slowest_over_median(bench.answered_in, (size_t)seconds));
    for (uint32_t i = 0; i < CONNECTIONS; i++)
        redisFree(connections[i]);
    return 0;
}
