#include "tests/bench/store/bench_report.h"

#include "server/text/json_values.h"

#include <inttypes.h>

#define MEBIBYTE 1048576.0

static const char *const HEADINGS[] = {"kop/s",    "CPU us/op", "until idle", "p50 us",   "p99 us",
                                       "p99.9 us", "worst ms",  "stalls",     "read MiB", "written",
                                       "space",    "memory",    "x rate",     "x CPU"};
enum { HEADINGS_COUNT = sizeof HEADINGS / sizeof HEADINGS[0] };

static void print_heading(bool markdown, FILE *to) {
    fprintf(to, markdown ? "| workload | engine |" : "%-33s %-8s", "workload", "engine");
    for (uint32_t i = 0; i < HEADINGS_COUNT; i++)
        fprintf(to, markdown ? " %s |" : " %10s", HEADINGS[i]);
    fprintf(to, "\n");
    if (!markdown)
        return;
    fprintf(to, "| --- | --- |");
    for (uint32_t i = 0; i < HEADINGS_COUNT; i++)
        fprintf(to, " ---: |");
    fprintf(to, "\n");
}

static void print_number(FILE *to, bool markdown, double number) {
    int decimals = number >= 100 ? 0 : number >= 10 ? 1 : 2;
    fprintf(to, markdown ? " %.*f |" : " %10.*f", decimals, number);
}

static void print_row(const struct bench_results *results, uint32_t size, uint32_t workload,
                      uint32_t engine, bool markdown, FILE *to) {
    struct bench_result median;
    if (!bench_results_median(results, size, workload, engine, &median))
        return;
    fprintf(to, markdown ? "| %s | %s |" : "%-33s %-8s", bench_workload_at(workload)->title,
            bench_engine_at(engine)->name);
    const double numbers[] = {
        bench_rate(&median) / 1e3,
        bench_cpu(&median),
        bench_cpu_until_idle(&median),
        (double)median.p50 / 1e3,
        (double)median.p99 / 1e3,
        (double)median.p999 / 1e3,
        (double)median.worst / 1e6,
        (double)median.stalls,
        (double)median.file_read / MEBIBYTE,
        (double)median.file_written / MEBIBYTE,
        (double)median.space / MEBIBYTE,
        (double)median.peak_memory / MEBIBYTE,
    };
    for (uint32_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++)
        print_number(to, markdown, numbers[i]);
    double rate, cpu;
    if (bench_results_compare(results, size, workload, engine, &rate, &cpu)) {
        print_number(to, markdown, rate);
        print_number(to, markdown, cpu);
    } else if (markdown) {
        fprintf(to, " | |");
    }
    fprintf(to, "\n");
}

void bench_report_table(const struct bench_results *results, bool markdown, FILE *to) {
    for (uint32_t size = 0; size < results->size_count; size++) {
        fprintf(to, "%s%" PRIu64 " keys of 16 bytes, values of %" PRIu32 " bytes, %s\n\n",
                markdown ? "### " : "", results->sizes[size].keys, results->sizes[size].value_size,
                results->options->rounds == 1 ? "one round" : "median of the rounds");
        print_heading(markdown, to);
        for (uint32_t workload = 0; workload < BENCH_WORKLOADS; workload++) {
            for (uint32_t engine = 0; engine < BENCH_ENGINES; engine++)
                print_row(results, size, workload, engine, markdown, to);
        }
        fprintf(to, "\n");
    }
    fprintf(to, "CPU is user and system time of all threads. x rate and x CPU: how many times as "
                "good as the best "
                "of the others,\noperations per second and CPU per operation until idle; above 1 "
                "is better. "
                "stalls: writes of more than a millisecond.\n");
}

static json_t *json_of_settings(const struct bench_options *options) {
    const struct bench_engine_settings *engine = &options->setup.engine;
    bool is_fast = engine->compression == BENCH_COMPRESSION_FAST;
    return JSON_OBJECT_OF(
        {"cache_bytes", json_of_count(engine->cache_bytes)},
        {"write_buffer_bytes", json_of_count(engine->write_buffer_bytes)},
        {"block_bytes", json_of_count(engine->block_bytes)},
        {"filter_bits_per_key", json_of_count(engine->filter_bits_per_key)},
        {"compression", json_string(is_fast ? "fast" : "none")},
        {"verify", json_boolean(engine->verify)}, {"settle", json_boolean(options->setup.settle)},
        {"cores", json_of_text(options->setup.cores)}, {"rounds", json_of_count(options->rounds)},
        {"threads", json_of_count(options->setup.threads)});
}

static json_t *json_of_result(const struct bench_results *results, uint32_t size, uint32_t workload,
                              uint32_t engine, const struct bench_result *median) {
    double until_idle = bench_cpu_until_idle(median), rate, cpu;
    json_t *latency = JSON_OBJECT_OF(
        {"p50", json_of_count(median->p50)}, {"p99", json_of_count(median->p99)},
        {"p999", json_of_count(median->p999)}, {"worst", json_of_count(median->worst)});
    json_t *result = JSON_OBJECT_OF(
        {"keys", json_of_count(results->sizes[size].keys)},
        {"value_bytes", json_of_count(results->sizes[size].value_size)},
        {"workload", json_string(bench_workload_at(workload)->name)},
        {"engine", json_string(bench_engine_at(engine)->name)},
        {"operations", json_of_count(median->operations)},
        {"seconds", json_of_decimal(median->seconds, 6)},
        {"operations_per_second", json_of_decimal(bench_rate(median), 1)},
        {"cpu_microseconds_per_operation", json_of_decimal(bench_cpu(median), 4)},
        {"cpu_microseconds_per_operation_until_idle", json_of_decimal(until_idle, 4)},
        {"cpu_seconds_per_million_operations", json_of_decimal(until_idle, 4)},
        {"rest_seconds", json_of_decimal(median->rest_seconds, 3)}, {"latency_ns", latency},
        {"stalls", json_of_count(median->stalls)},
        {"stall_ns", json_of_count(median->stall_nanoseconds)},
        {"file_read_bytes", json_of_count(median->file_read)},
        {"file_written_bytes", json_of_count(median->file_written)},
        {"disk_read_bytes", json_of_count(median->disk_read)},
        {"disk_written_bytes", json_of_count(median->disk_written)},
        {"space_bytes", json_of_count(median->space)},
        {"peak_memory_bytes", json_of_count(median->peak_memory)});
    if (bench_results_compare(results, size, workload, engine, &rate, &cpu))
        json_extend(result, JSON_FIELDS({"rate_ratio", json_of_decimal(rate, 3)},
                                        {"cpu_ratio", json_of_decimal(cpu, 3)}));
    return result;
}

/* Indented, so that files of two runs can be compared. */
void bench_report_json(const struct bench_results *results, FILE *to) {
    json_t *rows = json_array();
    for (uint32_t size = 0; size < results->size_count; size++) {
        for (uint32_t workload = 0; workload < BENCH_WORKLOADS; workload++) {
            for (uint32_t engine = 0; engine < BENCH_ENGINES; engine++) {
                struct bench_result median;
                if (bench_results_median(results, size, workload, engine, &median))
                    json_add(rows, json_of_result(results, size, workload, engine, &median));
            }
        }
    }
    json_t *all =
        JSON_OBJECT_OF({"settings", json_of_settings(results->options)}, {"results", rows});
    (void)json_dumpf(all, to, JSON_STYLE | JSON_INDENT(2));
    (void)fputc('\n', to);
    json_decref(all);
}
