#include "tests/bench/store/bench_options.h"

#include "tests/bench/store/bench_data.h"
#include "server/options/options.h"
#include "server/text/quoting.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { KIBI = 1024, THREADS_MAX = 256, LIST_SIZE = 512 };

static const char HELP[] =
    "store_bench: the same work on this project's store, RocksDB and LevelDB, side by side\n"
    "\n"
    "  store_bench [options]\n"
    "\n"
    "All stores are set alike.\n"
    "\n" OPTIONS_HERE "\n"
    "An interrupt (Ctrl-C) ends the run early and tells what was measured.\n"
    "\n"
    "Values are half random: fast compression makes them about half as large. A noisy machine\n"
    "misleads: compare CPU per operation and the ratios, and look at several rounds.\n"
    "\n"
    "Examples\n"
    "  store_bench --keys 1M --rounds 1\n"
    "  store_bench --keys 5M --value-sizes 100,1K --out out/store\n"
    "  store_bench --keys 1M,5M,20M --workloads random_load,read_uncached,read_absent --rounds 1 "
    "--out out/growth\n";

/* "5M" or "64k": K and its kin are 1024 for bytes, 1000 for counts. */
static bool parse_amount(const char *text, uint64_t kilo, uint64_t low, uint64_t high,
                         uint64_t *amount) {
    char *end;
    uint64_t value = strtoull(text, &end, 10), factor = 1;
    if (end == text)
        return false;
    if (*end == 'K' || *end == 'k')
        factor = kilo;
    else if (*end == 'M')
        factor = kilo * kilo;
    else if (*end == 'G')
        factor = kilo * kilo * kilo;
    if (factor > 1)
        end++;
    if (*end != 0 || value > UINT64_MAX / factor)
        return false;
    *amount = value * factor;
    return *amount >= low && *amount <= high;
}

static bool refuse(const struct option_value *value) {
    append_format(value->why, "--%s does not take %s", value->name, value->text);
    return false;
}

static bool take_count(const struct option_value *value) {
    return parse_amount(value->text, 1000, value->least, value->most, value->to) || refuse(value);
}

static bool take_bytes(const struct option_value *value) {
    return parse_amount(value->text, KIBI, value->least, value->most, value->to) || refuse(value);
}

static struct option_row amount(const char *form, uint64_t *to, uint64_t least, uint64_t most,
                                const char *help) {
    struct option_row row = option_number(form, to, least, most, help);
    row.take = strstr(form, " BYTES") != NULL ? take_bytes : take_count;
    return row;
}

/* Values between commas. */
struct list {
    bool (*take_item)(struct bench_options *, const char *);
    struct bench_options *options;
};

static bool take_list(const struct option_value *value) {
    const struct list *list = value->to;
    char copy[LIST_SIZE], *rest = NULL;
    if (snprintf(copy, sizeof copy, "%s", value->text) >= (int)sizeof copy)
        return refuse(value);
    for (char *item = strtok_r(copy, ",", &rest); item != NULL; item = strtok_r(NULL, ",", &rest)) {
        if (!list->take_item(list->options, item))
            return refuse(value);
    }
    return true;
}

static bool take_keys(struct bench_options *options, const char *item) {
    return options->key_count < BENCH_SIZES_MAX &&
           parse_amount(item, 1000, 1000, UINT32_MAX, &options->keys[options->key_count++]);
}

static bool take_value_size(struct bench_options *options, const char *item) {
    return options->value_size_count < BENCH_SIZES_MAX &&
           parse_amount(item, KIBI, BENCH_VALUE_SIZE_MIN, 1 << 20,
                        &options->value_sizes[options->value_size_count++]);
}

static bool take_workload(struct bench_options *options, const char *item) {
    for (uint32_t i = 0; i < BENCH_WORKLOADS; i++) {
        if (strcmp(bench_workload_at(i)->name, item) == 0)
            return options->workloads[i] = true;
    }
    return false;
}

static bool take_engine(struct bench_options *options, const char *item) {
    for (uint32_t i = 0; i < BENCH_ENGINES; i++) {
        if (strcmp(bench_engine_at(i)->name, item) == 0)
            return options->engines[i] = true;
    }
    return false;
}

static bool take_compression(const struct option_value *value) {
    struct bench_engine_settings *engine = value->to;
    bool fast = strcmp(value->text, "fast") == 0;
    engine->compression = fast ? BENCH_COMPRESSION_FAST : BENCH_COMPRESSION_NONE;
    return fast || strcmp(value->text, "none") == 0 || refuse(value);
}

static void read_options(struct bench_options *options, int argc, char **argv) {
    struct bench_setup *setup = &options->setup;
    struct bench_engine_settings *engine = &setup->engine;
    uint64_t rounds = 5, threads = 16, filter_bits = 10;
    bool is_hasty = false, is_quiet = false, json = false, markdown = false;
    const struct option_row rows[] = {
        option_call("--keys LIST", take_list, &(struct list){take_keys, options},
                    "keys in the store (5M); several draw how cost grows"),
        option_call("--value-sizes LIST", take_list, &(struct list){take_value_size, options},
                    "bytes per value (100)"),
        option_call("--workloads LIST", take_list, &(struct list){take_workload, options},
                    "all of: sequential_load random_load read_cached read_uncached read_absent "
                    "full_scan reverse_scan short_scans short_scans_cached short_reverse_scans "
                    "mix_95_5 mix_50_50 overwrite scan_overwritten synced_load"),
        option_call("--engines LIST", take_list, &(struct list){take_engine, options},
                    "dunlin,rocksdb,leveldb"),
        amount("--rounds N", &rounds, 1, BENCH_ROUNDS_MAX,
               "alternating rounds, of which the median is told (5)"),
        amount("--reads N", &options->reads, 1, UINT32_MAX,
               "operations of the reading workloads (as many as keys, at most 1M)"),
        amount("--scans N", &options->scans, 1, UINT32_MAX,
               "short scans (a twentieth of the reads)"),
        amount("--synced N", &setup->synced_writes, 1, UINT32_MAX, "writes of synced_load (32000)"),
        amount("--threads N", &threads, 1, THREADS_MAX, "writers of synced_load (16)"),
        amount("--cache BYTES", &engine->cache_bytes, 1, UINT64_MAX / 2,
               "block cache (1G); read_uncached takes a quarter of the data"),
        amount("--write-buffer BYTES", &engine->write_buffer_bytes, 64 * KIBI, UINT32_MAX,
               "memtable (64M)"),
        amount("--block BYTES", &engine->block_bytes, 256, 1 << 24,
               "block before compression (4K)"),
        amount("--filter-bits N", &filter_bits, 0, 64, "of the Bloom filter, per key (10)"),
        option_call("--compression KIND", take_compression, engine,
                    "none, or fast: LZ4, and Snappy in LevelDB, which has no LZ4 (fast)"),
        option_flag("--verify", &engine->verify,
                    "LevelDB verifies checksums as well; the others always do"),
        option_flag("--no-settle", &is_hasty,
                    "no waiting for a store that rests before and after each workload"),
        option_text("--cores LIST", &setup->cores,
                    "processors that each engine runs on (0); keep it to one to compare work"),
        option_text("--directory DIR", &options->directory,
                    "where the stores lie while they are measured (/tmp)"),
        option_text("--out DIR", &options->out,
                    "write results.json and the charts (SVG and PNG, by gnuplot) there"),
        option_flag("--json", &json, "instead of the plain table"),
        option_flag("--markdown", &markdown, "the table in Markdown"),
        option_flag("--quiet", &is_quiet, "no progress on the terminal"),
        OPTIONS_END,
    };
    options_read("store_bench", HELP, rows, argc, argv);
    options->rounds = (uint32_t)rounds;
    options->format = json       ? BENCH_FORMAT_JSON
                      : markdown ? BENCH_FORMAT_MARKDOWN
                                 : BENCH_FORMAT_TABLE;
    engine->filter_bits_per_key = (uint32_t)filter_bits;
    setup->threads = (uint32_t)threads;
    setup->settle = !is_hasty;
    setup->progress = !is_quiet && isatty(STDERR_FILENO) == 1;
}

static void fill_in(struct bench_options *options) {
    bool any_engine = false, any_workload = false;
    for (uint32_t i = 0; i < BENCH_ENGINES; i++)
        any_engine = any_engine || options->engines[i];
    for (uint32_t i = 0; i < BENCH_ENGINES && !any_engine; i++)
        options->engines[i] = true;
    for (uint32_t i = 0; i < BENCH_WORKLOADS; i++)
        any_workload = any_workload || options->workloads[i];
    for (uint32_t i = 0; i < BENCH_WORKLOADS && !any_workload; i++)
        options->workloads[i] = true;
    if (options->key_count == 0)
        options->keys[options->key_count++] = 5000000;
    if (options->value_size_count == 0)
        options->value_sizes[options->value_size_count++] = 100;
}

void bench_options_parse(struct bench_options *options, int argc, char **argv) {
    *options = (struct bench_options){
        .setup = {.engine = {.cache_bytes = 1 << 30,
                             .write_buffer_bytes = 64 << 20,
                             .block_bytes = 4096,
                             .compression = BENCH_COMPRESSION_FAST},
                  .synced_writes = 32000,
                  .cores = "0"},
        .directory = "/tmp",
    };
    read_options(options, argc, argv);
    fill_in(options);
}
