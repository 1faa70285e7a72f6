#include "reports/likelihood.h"

#include "harness/base/output.h"
#include "reports/plot.h"

#include <inttypes.h>
#include <stdio.h>

enum { MOMENTS = 13, MORE_MOMENTS = 12, PATH_SIZE = 1200, SEEDS_APART = 1000003 };

static void tell(const struct likelihood *likelihood, uint32_t run) {
    if (likelihood->tells)
        fprintf(stderr, "\r\033[Kmoment %u of at most %d, run %u of %u", likelihood->count + 1,
                MOMENTS + MORE_MOMENTS, run + 1, likelihood->runs);
}

static uint32_t count_failures(const struct likelihood *likelihood, struct laboratory *laboratory,
                               struct bytes text, struct instant at) {
    uint32_t failures = 0;
    for (uint32_t i = 0; i < likelihood->runs; i++) {
        struct trial trial = {.seed = likelihood->seed,
                              .anew_from = at,
                              .anew_seed = (likelihood->seed + i + 1) * SEEDS_APART};
        struct outcome outcome;
        tell(likelihood, i);
        trial_run(laboratory, &trial, text, &outcome);
        failures += outcome.fails && reason_equals(&outcome.reason, &likelihood->outcome.reason);
    }
    return failures;
}

static void add_point(struct likelihood *likelihood, struct laboratory *laboratory,
                      struct bytes text, struct instant at) {
    struct likelihood_point point = {at, count_failures(likelihood, laboratory, text, at)};
    uint32_t i = likelihood->count++;
    for (; i > 0 && instant_before(at, likelihood->points[i - 1].at); i--)
        likelihood->points[i] = likelihood->points[i - 1];
    likelihood->points[i] = point;
}

static uint64_t gap_after(const struct likelihood *likelihood, uint32_t i) {
    return likelihood->points[i + 1].at.nanoseconds - likelihood->points[i].at.nanoseconds;
}

/* Of the rises between two moments that are further apart than this the greatest; the last
 * point when there is none. */
static uint32_t greatest_rise(const struct likelihood *likelihood, struct duration apart) {
    uint32_t found = likelihood->count - 1, most = 0;
    for (uint32_t i = 0; i + 1 < likelihood->count; i++) {
        uint32_t before = likelihood->points[i].failures,
                 after = likelihood->points[i + 1].failures;
        if (after <= before + most || gap_after(likelihood, i) <= apart.nanoseconds)
            continue;
        most = after - before;
        found = i;
    }
    return found;
}

uint32_t likelihood_jump(const struct likelihood *likelihood) {
    return greatest_rise(likelihood, (struct duration){0});
}

bool likelihood_measure(struct likelihood *likelihood, const struct scenario *scenario) {
    struct laboratory *laboratory = laboratory_open();
    struct bytes text = buffer_bytes(&scenario->text);
    struct trial trial = {.seed = likelihood->seed};
    trial_run(laboratory, &trial, text, &likelihood->outcome);
    uint64_t end = scenario->duration.nanoseconds,
             ended = likelihood->outcome.result.ended.nanoseconds;
    end = ended > 0 && ended < end ? ended : end;
    if (likelihood->outcome.fails) {
        for (uint64_t i = 0; i < MOMENTS; i++)
            add_point(likelihood, laboratory, text, (struct instant){end * i / (MOMENTS - 1)});
        for (uint32_t i = 0; i < MORE_MOMENTS; i++) {
            uint32_t at = greatest_rise(likelihood, duration_of_milliseconds(100));
            if (at + 1 == likelihood->count)
                break;
            struct instant middle = {likelihood->points[at].at.nanoseconds +
                                     gap_after(likelihood, at) / 2};
            add_point(likelihood, laboratory, text, middle);
        }
        if (likelihood->tells)
            fprintf(stderr, "\r\033[K");
    }
    laboratory_close(laboratory);
    return likelihood->outcome.fails;
}

static bool write_points(const struct likelihood *likelihood, const char *directory) {
    char path[PATH_SIZE];
    snprintf(path, sizeof path, "%s/likelihood.csv", directory);
    FILE *file = output_file_open(path);
    if (file == NULL)
        return false;
    fprintf(file, "seconds,failed,runs\n");
    for (uint32_t i = 0; i < likelihood->count; i++)
        fprintf(file, "%.6f,%u,%u\n", (double)likelihood->points[i].at.nanoseconds / 1e9,
                likelihood->points[i].failures, likelihood->runs);
    return output_file_end(file, path);
}

bool likelihood_write(const struct likelihood *likelihood, const char *directory,
                      const char *scenario) {
    char seed[24];
    snprintf(seed, sizeof seed, "%" PRIu64, likelihood->seed);
    const struct template_value values[] = {{"TITLE", scenario}, {"SEED", seed}};
    return output_directory_make(directory) && write_points(likelihood, directory) &&
           plot_draw(directory, "likelihood", PLOT_LIKELIHOOD, values, 2);
}
