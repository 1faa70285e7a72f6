/* Loads a server of the Redis protocol with random values, or reads them, as fast as
 * it answers. redis-benchmark cannot: it sends the same value for every key, and leaves keys out.
 * scripts/benchmark starts the server. */
#include "engine/base/hash.h"
#include "engine/base/prng.h"
#include "harness/base/histogram.h"

#include <hiredis/hiredis.h>
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { CONNECTIONS = 16, PIPELINE = 8, NOISE_BYTES = 64 << 20, SECONDS_MAX = 24 * 3600 };
enum { VALUE_BYTES_MAX = 1 << 20, PORT_MAX = 65535 };

static const char USAGE[] =
    "usage: bulk_bench PORT PHASE KEYS REQUESTS VALUE_BYTES [compressible]\n"
    "\n"
    "  load         sets the last REQUESTS of KEYS keys in turn, scattered over the key space\n"
    "  overwrite    sets keys that are drawn from all\n"
    "  read         gets such keys\n"
    "  read-singly  the same, with only one request under way\n"
    "  ycsb-a       gets Zipfian keys half of the time, and else sets them\n"
    "  ycsb-b       the same with 95 % of gets\n"
    "  ycsb-f       gets them, and sets half of them after the reply, as part of that request\n"
    "\n"
    "In place of REQUESTS, all phases but the load take a time, such as 30s. Compressible values\n"
    "shrink to about half. The server listens on 127.0.0.1. Prints the requests a second, those\n"
    "of the slowest whole second over those of the median one, the 99.9th percentile of a\n"
    "pipeline's milliseconds, and the number of requests.\n"
    "exit code: 0 every reply was right, 1 one was not, 2 wrong usage\n";

enum key_order { IN_TURN, UNIFORM, ZIPFIAN };
enum verb { GET, SET, GET_THEN_SET };

static const struct phase {
    const char *name;
    enum key_order order;
    uint32_t percent_of_gets;
    enum verb other;
    bool is_single;
} PHASES[] = {
    {"load", IN_TURN, 0, SET, false},
    {"overwrite", UNIFORM, 0, SET, false},
    {"read", UNIFORM, 100, GET, false},
    {"read-singly", UNIFORM, 100, GET, true},
    {"ycsb-a", ZIPFIAN, 50, SET, false},
    {"ycsb-b", ZIPFIAN, 95, SET, false},
    {"ycsb-f", ZIPFIAN, 50, GET_THEN_SET, false},
};

/* Source: B. Cooper et al., "Benchmarking Cloud Serving Systems with YCSB", SoCC 2010. */
static const double ZIPF_EXPONENT = 0.99;

struct request {
    enum verb verb;
    uint64_t key;
};

struct client {
    redisContext *connection;
    struct request pipeline[PIPELINE];
    uint32_t count;
    double sent_at; /* seconds */
};

struct bench {
    const struct phase *phase;
    uint64_t keys, requests, value_bytes;
    uint32_t connections, pipeline;
    uint64_t sent, answered;
    uint64_t seconds; /* after which it sends no more; 0: no limit */
    struct histogram latencies;
    struct prng prng;
    struct client clients[CONNECTIONS];
    uint8_t noise[NOISE_BYTES + VALUE_BYTES_MAX];
    uint32_t answered_in[SECONDS_MAX];
};

[[noreturn]] static void fail(const char *why) {
    (void)fprintf(stderr, "bulk_bench: %s\n", why);
    exit(1);
}

[[noreturn]] static void usage(void) {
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

/* Inverts the integral of the continuous distribution, which differs by 1 % of all draws. */
static uint64_t draw_zipfian_rank(struct bench *bench) {
    double power = 1 - ZIPF_EXPONENT, share = ldexp((double)prng_u64(&bench->prng), -64);
    double low = pow(0.5, power), high = pow((double)bench->keys + 0.5, power);
    return (uint64_t)llround(pow(low + share * (high - low), 1 / power));
}

static struct request draw_request(struct bench *bench) {
    const struct phase *phase = bench->phase;
    struct request request = {
        .verb = prng_below(&bench->prng, 100) < phase->percent_of_gets ? GET : phase->other,
        .key = bench->keys - bench->requests + bench->sent++};
    if (phase->order == UNIFORM)
        request.key = prng_below_u64(&bench->prng, bench->keys);
    if (phase->order == ZIPFIAN)
        request.key = hash_mix(draw_zipfian_rank(bench), 1) % bench->keys;
    return request;
}

/* An odd factor permutes the numbers, so no two keys are equal. */
static void append_request(struct bench *bench, redisContext *connection, struct request request) {
    char key[32];
    int key_size =
        snprintf(key, sizeof key, "%016" PRIx64, request.key * UINT64_C(0x9e3779b97f4a7c15));
    const char *words[] = {request.verb == SET ? "SET" : "GET", key,
                           (const char *)bench->noise + prng_below(&bench->prng, NOISE_BYTES)};
    size_t sizes[] = {strlen(words[0]), (size_t)key_size, bench->value_bytes};
    if (redisAppendCommandArgv(connection, request.verb == SET ? 3 : 2, words, sizes) != REDIS_OK)
        fail(connection->errstr);
}

static void send_pipeline(struct bench *bench, struct client *client) {
    while (client->count < bench->pipeline && bench->sent < bench->requests)
        client->pipeline[client->count++] = draw_request(bench);
    for (uint32_t i = 0; i < client->count; i++)
        append_request(bench, client->connection, client->pipeline[i]);
    for (int is_sent = 0; !is_sent;) {
        if (redisBufferWrite(client->connection, &is_sent) != REDIS_OK)
            fail(client->connection->errstr);
    }
}

static void take_reply(const struct bench *bench, redisContext *connection, enum verb verb) {
    void *taken;
    if (redisGetReply(connection, &taken) != REDIS_OK)
        fail(connection->errstr);
    redisReply *reply = taken;
    if (reply->type == REDIS_REPLY_ERROR)
        fail(reply->str);
    if (verb != SET && (reply->type != REDIS_REPLY_STRING || reply->len != bench->value_bytes))
        fail("a key does not have a value of that size");
    freeReplyObject(reply);
}

/* Returns how many requests have ended. The others begin the next pipeline. */
static uint32_t take_replies(const struct bench *bench, struct client *client) {
    uint32_t count = client->count;
    client->count = 0;
    for (uint32_t i = 0; i < count; i++) {
        struct request request = client->pipeline[i];
        take_reply(bench, client->connection, request.verb);
        if (request.verb == GET_THEN_SET)
            client->pipeline[client->count++] = (struct request){SET, request.key};
    }
    return count - client->count;
}

/* Returns the seconds that it took. */
static double run(struct bench *bench) {
    double began = seconds_now(), seconds = 0;
    for (uint32_t i = 0; bench->answered < bench->requests; i = (i + 1) % bench->connections) {
        struct client *client = &bench->clients[i];
        bool has_waited = client->count > 0;
        uint32_t ended = take_replies(bench, client);
        seconds = seconds_now() - began;
        if (has_waited)
            histogram_add(&bench->latencies, (uint64_t)((seconds - client->sent_at) * 1e9));
        if (bench->seconds > 0 && seconds >= (double)bench->seconds)
            bench->requests = bench->sent;
        if (seconds >= SECONDS_MAX)
            fail("the load has taken a day");
        bench->answered += ended;
        bench->answered_in[(size_t)seconds] += ended;
        client->sent_at = seconds;
        send_pipeline(bench, client);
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

static const struct phase *find_phase(const char *name) {
    for (size_t i = 0; i < sizeof PHASES / sizeof PHASES[0]; i++) {
        if (strcmp(PHASES[i].name, name) == 0)
            return &PHASES[i];
    }
    usage();
}

static void make_noise(struct bench *bench, bool is_compressible) {
    enum { RANDOM_BYTES = 24, PERIOD = 64 };
    for (size_t at = 0; at < sizeof bench->noise; at += sizeof(uint64_t)) {
        uint64_t word = is_compressible && at % PERIOD >= RANDOM_BYTES ? 0 : prng_u64(&bench->prng);
        memcpy(bench->noise + at, &word, sizeof word);
    }
}

static void parse_amount(struct bench *bench, char *text) {
    char *unit = strchr(text, 's');
    bool is_load = bench->phase->order == IN_TURN;
    if (is_load || unit == NULL || unit[1] != 0) {
        bench->requests = parse_number(text, is_load ? bench->keys : INT64_MAX);
        return;
    }
    *unit = 0;
    bench->seconds = parse_number(text, SECONDS_MAX / 2);
    bench->requests = INT64_MAX;
}

int main(int count, char **arguments) {
    static struct bench bench;
    if (count != 6 && (count != 7 || strcmp(arguments[6], "compressible") != 0))
        usage();
    int port = (int)parse_number(arguments[1], PORT_MAX);
    bench.phase = find_phase(arguments[2]);
    bench.connections = bench.phase->is_single ? 1 : CONNECTIONS;
    bench.pipeline = bench.phase->is_single ? 1 : PIPELINE;
    bench.keys = parse_number(arguments[3], INT64_MAX);
    parse_amount(&bench, arguments[4]);
    bench.value_bytes = parse_number(arguments[5], VALUE_BYTES_MAX);
    prng_init(&bench.prng, hash64(bytes_of_text(arguments[2])), bench.keys);
    make_noise(&bench, count == 7);
    for (uint32_t i = 0; i < CONNECTIONS; i++) {
        redisContext *connection = bench.clients[i].connection = redisConnect("127.0.0.1", port);
        if (connection == NULL || connection->err != 0)
            fail("cannot connect");
    }
    double seconds = run(&bench);
    (void)printf("%.0f %.2f %.2f %" PRIu64 "\n", (double)bench.requests / seconds,
                 slowest_over_median(bench.answered_in, (size_t)seconds),
                 (double)histogram_percentile(&bench.latencies, 999) / 1e6, bench.requests);
    for (uint32_t i = 0; i < CONNECTIONS; i++)
        redisFree(bench.clients[i].connection);
    return 0;
}
