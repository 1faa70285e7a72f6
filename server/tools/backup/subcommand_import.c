/* dunlin import: keys from a running Redis, or from an export. */
#include "engine/base/text.h"
#include "server/subcommand.h"
#include "server/tools/backup/import_sources.h"
#include "server/tools/cluster/cluster_options.h"

#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static const char USAGE[] =
    "usage: dunlin import --from-redis HOST:PORT [OPTIONS]\n"
    "       dunlin import FILE [OPTIONS]\n"
    "\n"
    "Writes the strings of a running Redis or Redis Cluster, or the keys of an export (FILE; - is\n"
    "standard input), into a running cluster. Keys keep their expiry, and replace those of the\n"
    "same name. Every key that is left out is named on standard error: other types, keys or\n"
    "values over the cluster's limits, and keys of other databases.\n"
    "\n"
    "  --address HOST:PORT     a node's client port (default 127.0.0.1:7000)\n" CONNECT_USAGE
    "  --from-redis HOST:PORT  the Redis to read; nothing is written to it\n"
    "  --redis-password TEXT   also taken from REDISCLI_AUTH\n"
    "  --redis-user NAME\n"
    "  --redis-tls-authority FILE   connects to Redis with TLS, and trusts this authority\n"
    "  --redis-tls-certificate FILE   a client certificate for Redis\n"
    "  --redis-tls-key FILE    its key\n"
    "  --database NUMBER       the Redis database to import (default 0)\n"
    "  --drop-expiry           import keys without their expiry: they will never expire\n"
    "\n"
    "exit code: 0 done, 1 failed, 2 wrong usage, 3 done, but keys were left out\n"
    "\n"
    "examples:\n"
    "  dunlin import --from-redis 127.0.0.1:6379 2>skipped.txt\n"
    "  zcat keys.resp.gz | dunlin import -\n";

enum {
    OPTION_FROM_REDIS = CLUSTER_OPTIONS_END,
    OPTION_REDIS_PASSWORD,
    OPTION_REDIS_USER,
    OPTION_REDIS_AUTHORITY,
    OPTION_REDIS_CERTIFICATE,
    OPTION_REDIS_KEY,
    OPTION_DATABASE,
    OPTION_DROP_EXPIRY,
};

static const struct option OPTIONS[] = {
    CLUSTER_OPTIONS,
    {"from-redis", required_argument, NULL, OPTION_FROM_REDIS},
    {"redis-password", required_argument, NULL, OPTION_REDIS_PASSWORD},
    {"redis-user", required_argument, NULL, OPTION_REDIS_USER},
    {"redis-tls-authority", required_argument, NULL, OPTION_REDIS_AUTHORITY},
    {"redis-tls-certificate", required_argument, NULL, OPTION_REDIS_CERTIFICATE},
    {"redis-tls-key", required_argument, NULL, OPTION_REDIS_KEY},
    {"database", required_argument, NULL, OPTION_DATABASE},
    {"drop-expiry", no_argument, NULL, OPTION_DROP_EXPIRY},
    {NULL, 0, NULL, 0},
};

/* Values over it are not even fetched. A member with a lower limit refuses them itself. */
static uint64_t ask_value_limit(struct change_client *client) {
    redisReply *reply =
        change_client_ask(client, 3, (const char *[]){"CONFIG", "GET", "value-bytes-max"});
    uint64_t limit = 0;
    if (reply == NULL || !reply_is_strings(reply, 2) ||
        !text_parse_u64(reply_bytes(reply->element[1]), &limit))
        limit = UINT64_MAX;
    freeReplyObject(reply);
    return limit;
}

static int run(struct import *import, const struct cluster_access *access,
               const struct redis_source *redis, const char *path) {
    struct member_links links = {0};
    import->progress = transfer_begin("imported", TRANSFER_KEYS, 0);
    bool is_done = key_loader_await_cluster(access) && member_links_open(&links, access);
    if (is_done) {
        import->value_bytes_max = ask_value_limit(&links.client);
        import->loader = key_loader_open(&links, &import->progress);
        is_done = path != NULL ? import_from_file(import, path) : import_from_redis(import, redis);
        /* Also after a bad source, so that the number of imported keys is true. */
        is_done = key_loader_finish(import->loader) && is_done;
        key_loader_close(import->loader);
    }
    member_links_close(&links);
    transfer_end(&import->progress);
    if (is_done)
        printf("imported %" PRIu64 " keys in %.1f s\n", import->progress.done,
               transfer_seconds(&import->progress));
    else
        (void)transfer_say("the import failed after %" PRIu64 " keys; it is safe to run it again",
                           import->progress.done);
    return transfer_exit_code(&import->progress, is_done);
}

static bool take_option(struct import *import, struct redis_source *redis, int option) {
    if (option == OPTION_FROM_REDIS)
        redis->address = optarg;
    else if (option == OPTION_REDIS_PASSWORD)
        redis->password = optarg;
    else if (option == OPTION_REDIS_USER)
        redis->user = optarg;
    else if (option == OPTION_REDIS_AUTHORITY)
        redis->tls.authority = optarg;
    else if (option == OPTION_REDIS_CERTIFICATE)
        redis->tls.certificate = optarg;
    else if (option == OPTION_REDIS_KEY)
        redis->tls.key = optarg;
    else if (option == OPTION_DROP_EXPIRY)
        import->drops_expiry = true;
    else
        return option == OPTION_DATABASE &&
               text_parse_u64(bytes_of_text(optarg), &import->database);
    return true;
}

int subcommand_import(int argc, char **argv) {
    struct cluster_options common = {0};
    struct import import = {0};
    struct redis_source redis = {.password = getenv("REDISCLI_AUTH")};
    bool is_right = true;
    int option;
    while (is_right && (option = getopt_long(argc, argv, "", OPTIONS, NULL)) != -1) {
        if (option == OPTION_HELP) {
            (void)fputs(USAGE, stdout);
            return EXIT_DONE;
        }
        is_right = take_option(&import, &redis, option) ||
                   cluster_options_take(&common, option, argc, argv);
    }
    if (!is_right || common.json || common.waits || argc - optind != (redis.address == NULL)) {
        (void)transfer_say("import takes one FILE or --from-redis HOST:PORT, and the options of "
                           "`dunlin import --help`");
        return EXIT_USAGE;
    }
    if ((redis.tls.certificate == NULL) != (redis.tls.key == NULL) ||
        (redis.tls.key != NULL && redis.tls.authority == NULL)) {
        (void)transfer_say("a certificate for Redis needs all three --redis-tls options");
        return EXIT_USAGE;
    }
    cluster_options_settle(&common);
    return run(&import, &common.access, &redis, redis.address == NULL ? argv[optind] : NULL);
}
