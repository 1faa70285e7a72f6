/* dunlin import: keys from a running Redis, or from an export. */
#include "server/client/cluster_options.h"
#include "server/options/options.h"
#include "server/subcommand.h"
#include "server/tools/backup/import_sources.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static const char USAGE[] =
    "usage: dunlin import --from-redis HOST:PORT [OPTIONS]\n"
    "       dunlin import FILE [OPTIONS]\n"
    "\n"
    "Writes the strings, hashes, sets and sorted sets of a running Redis or Redis Cluster, or an\n"
    "export (FILE; - is standard input), into a running cluster. Keys keep their expiry, and\n"
    "replace those of the same name. Every key that is left out is named on standard error: other\n"
    "types, keys or values over the cluster's limits, and keys of databases that the cluster does\n"
    "not offer.\n"
    "\n" OPTIONS_HERE "\n"
    "exit code: 0 done, 1 failed, 2 wrong usage, 3 done, but keys were left out, or FILE was\n"
    "exported during a loss of data\n"
    "\n"
    "examples:\n"
    "  dunlin import --from-redis 127.0.0.1:6379 2>skipped.txt\n"
    "  zcat keys.resp.gz | dunlin import -\n";

static int run(struct import *import, const struct cluster_access *access,
               const struct redis_source *redis, const char *path) {
    struct member_links links = {0};
    import->progress = transfer_begin("imported", TRANSFER_KEYS, 0);
    if (key_loader_await_cluster(access) && DRIVE(member_links_open(tool, &links, access)))
        import->loader = key_loader_open(&links, &import->progress);
    bool is_done = import->loader != NULL;
    if (is_done) {
        if (import->keeps_existing)
            key_loader_keep_existing(import->loader);
        is_done = path != NULL ? import_from_file(import, path) : import_from_redis(import, redis);
        /* Also after a bad source, so that the number of imported keys is true. */
        is_done = key_loader_finish(import->loader) && is_done;
        key_loader_close(import->loader);
    }
    member_links_close(&links);
    transfer_end(&import->progress);
    if (import->expired > 0)
        (void)transfer_say("keys that have expired, and are left out: %" PRIu64, import->expired);
    if (is_done)
        printf("imported %" PRIu64 " keys in %.1f s\n", import->progress.done,
               transfer_seconds(&import->progress));
    else
        (void)transfer_say("the import failed after %" PRIu64 " keys; it is safe to run it again",
                           import->progress.done);
    return transfer_exit_code(&import->progress, is_done);
}

int subcommand_import(int argc, char **argv) {
    struct cluster_options common = {0};
    struct import import = {.database = IMPORT_ALL_DATABASES};
    struct redis_source redis = {.password = getenv("REDISCLI_AUTH")};
    const struct option_row rows[] = {
        ACCESS_OPTIONS(&common.access, ""),
        option_text("--from-redis HOST:PORT", &redis.address,
                    "the Redis to read; nothing is written to it"),
        option_text("--redis-password TEXT", &redis.password, "also taken from REDISCLI_AUTH"),
        option_text("--redis-user NAME", &redis.user, "logs in to Redis as this user"),
        option_text("--redis-tls-authority FILE", &redis.tls.authority,
                    "connects to Redis with TLS, and trusts this authority"),
        option_text("--redis-tls-certificate FILE", &redis.tls.certificate,
                    "a client certificate for Redis"),
        option_text("--redis-tls-key FILE", &redis.tls.key, "its key"),
        option_number("--database NUMBER", &import.database, 0, UINT64_MAX,
                      "import only this database, into database 0; else each keeps its number"),
        option_number("--into-database NUMBER", &import.into_database, 0, DATABASES_MAX - 1,
                      "with --database: into this one instead"),
        option_flag("--drop-expiry", &import.drops_expiry,
                    "import keys without their expiry: they will never expire"),
        option_flag("--keep-existing", &import.keeps_existing,
                    "import only the keys that the cluster does not have"),
        OPTIONS_END,
    };
    struct operands words = options_read("dunlin import", USAGE, rows, argc, argv);
    if (words.count != (redis.address == NULL))
        return options_refuse("import takes one FILE or --from-redis HOST:PORT");
    if ((redis.tls.certificate == NULL) != (redis.tls.key == NULL) ||
        (redis.tls.key != NULL && redis.tls.authority == NULL))
        return options_refuse("a certificate for Redis needs all three --redis-tls options");
    if (import.into_database != 0 && import.database == IMPORT_ALL_DATABASES)
        return options_refuse("--into-database needs --database, which says what to import");
    cluster_options_settle(&common);
    return run(&import, &common.access, &redis, redis.address == NULL ? words.items[0] : NULL);
}
