/* A program as release 0.1 allowed it: the header paths of that release, and the three functions
 * that 0.2 lacked. It builds and passes against the library of 0.1, too. */
#if __has_include(<dunlin_store.h>)
#include <engine/store/block_compression.h>
#include <engine/store/store.h>
#include <server/blocking_store.h>
#include <server/guarded_copy.h>
#include <server/shared_store.h>
#else /* for tools that read this file among the sources, which lack the former paths */
#include "server/files/guarded_copy.h"
#include "server/library/dunlin_store.h"
#endif

#include <stdio.h>

static bool parses(const char *text, struct store_config *config) {
    return block_compression_parse_levels(bytes_of_text(text), config->compression, STORE_LEVELS);
}

static bool level_is(const struct store_config *config, uint32_t level, const char *name) {
    return strcmp(block_compression_name(config->compression[level]), name) == 0;
}

static bool has_problem(struct store_config config, const char *sentence) {
    const char *problem = store_config_problem(&config);
    return problem != NULL && strcmp(problem, sentence) == 0;
}

static void names_of_compressions_are_read(struct store_config *config) {
    CHECK(parses("none, lz4 zstd", config));
    CHECK(!parses("", config) && !parses(", ", config) && !parses("lz4, gzip", config));
    CHECK(!parses("lz4 lz4 lz4 lz4 lz4 lz4 lz4 lz4", config));
    CHECK(level_is(config, 0, "none") && level_is(config, 1, "lz4"));
    CHECK(level_is(config, 2, "zstd") && level_is(config, STORE_LEVELS - 1, "zstd"));

    /* The text need not end in a zero byte, and the array may have any length. */
    enum block_compression levels[] = {COMPRESSION_NONE, COMPRESSION_NONE, COMPRESSION_NONE};
    CHECK(block_compression_parse_levels(bytes_of("zstd, gzip", 4), levels, 2));
    CHECK(levels[1] == COMPRESSION_ZSTD && levels[2] == COMPRESSION_NONE);
}

static void bad_settings_have_their_sentence(const struct store_config *good) {
    CHECK(store_config_problem(good) == NULL);
    struct store_config bad = *good;
    bad.memtable_bytes = 0;
    CHECK(has_problem(bad, "the memtable has no bytes"));
    bad = *good;
    bad.tally_count = 1;
    CHECK(has_problem(bad, "the tallies do not fill their pages of 256"));
    bad = *good;
    bad.log_spares = STORE_LOG_SPARES_MAX + 1;
    CHECK(has_problem(bad, "more than 4 segments of the log are kept"));
}

int main(int count, char **arguments) {
    CHECK(count == 2);
    struct store_config config = store_config_default();
    names_of_compressions_are_read(&config);
    bad_settings_have_their_sentence(&config);

    struct buffer problem = {0};
    struct blocking_store *store = blocking_store_open(arguments[1], &config, &problem);
    CHECK(store != NULL && guarded_copy_is_ready());
    struct bytes key = bytes_of_text("cart:7"), value;
    CHECK(blocking_store_put(store, key, bytes_of_text("an apple"), true) == STORE_OK);
    CHECK(blocking_store_get(store, key, &value) == STORE_OK);
    CHECK(bytes_equal(value, bytes_of_text("an apple")));
    CHECK(blocking_store_close(store, &problem));
    puts("cart:7 holds an apple");
    return 0;
}
