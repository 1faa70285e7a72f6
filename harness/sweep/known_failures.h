/* known_failures: the failures that the user has accepted (--known), and which runs they cover.
 *
 *     known_failures:
 *       - {scenario: shop, failure: "figures: writes_lost is too high (limit 0)"}
 *       - {faults: [clock_step, crash], failure: "regular_reads: a read of … missed …"}
 *
 * An entry covers one line of a signature (signature.h), in one scenario. What a search generates
 * has no name, so there an entry covers the cases that have all its kinds of faults. A run is known
 * only if each of its failures is covered. An assertion names its line, so it needs neither
 * scenario nor faults. known_files.h reads the entries.
 *
 *     report.is_known = known_failures_match(&known, &report);
 */
#ifndef DUNLIN_HARNESS_KNOWN_FAILURES_H
#define DUNLIN_HARNESS_KNOWN_FAILURES_H

#include "engine/base/list.h"
#include "harness/run/run_report.h"
#include "harness/scenario/scenario_source.h"
#include "harness/scenario/yaml_tree.h"

#include <limits.h>

struct known_failure {
    char place[PATH_MAX]; /* "known.yaml:3" */
    struct signature signature;
    /* A scenario that has yet to be run, to see how it fails; or null. */
    struct scenario_source *source;
    uint64_t seed;
    bool is_matched;
};

struct known_failures {
    struct known_failure *items;
    uint32_t count, capacity;
};

void known_failures_deinit(struct known_failures *known);
/* False for a run that has not failed. */
bool known_failures_match(struct known_failures *known, const struct run_report *report);
/* Like known_failures_match(), for one line of a signature. */
bool known_failures_match_line(struct known_failures *known, const char *scenario,
                               const char *line);
/* Like known_failures_match_line(), but uses up one entry that has covered nothing yet. */
bool known_failures_take_line(struct known_failures *known, const char *scenario, const char *line);
/* Whether the run would be known if it had the right kinds of faults. */
bool known_failures_need_faults(const struct known_failures *known,
                                const struct run_report *report);
/* Sets the signature's `faults` to the kinds that the scenario has. */
void known_failures_name_faults(const struct tree *scenario, struct signature *signature);
/* A crash outside the engine's checks names no place, so its entry would hide any other crash. */
bool known_failures_can_cover(const struct run_report *report);
/* The lines that make this run known. */
void known_failures_append_entries(const struct run_report *report, struct buffer *to);
/* Lists the entries that have covered nothing, if there are any. */
void known_failures_append_unmatched(const struct known_failures *known, struct buffer *to);

#endif
