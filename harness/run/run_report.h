/* run_report: one finished run as text for people, JSON for programs and XML for build servers.
 *
 *     pass  partition_heals  seed 42   12,345 events   1,520 operations   31.2 s virtual   0.02 s
 *     FAIL  partition_heals  seed 43   lost_writes: write #17 to k3 was acknowledged and is gone
 */
#ifndef DUNLIN_HARNESS_RUN_REPORT_H
#define DUNLIN_HARNESS_RUN_REPORT_H

#include "harness/base/release_stamp.h"
#include "harness/run/run.h"
#include "server/text/quoting.h"

struct run_report {
    struct release_stamp stamp; /* of a result that was read from a file: run_report_stamp() */
    const char *scenario, *path;
    const char *overrides; /* scenario_source_overrides() */
    uint64_t seed;
    struct run_result result;
    uint64_t cpu_nanoseconds, wall_nanoseconds;
    struct bytes crash; /* what the program said before it failed; empty when it did not fail */
    bool crashed;
    bool timed_out;      /* cut short after some real time: there is no verdict */
    bool engine_checked; /* crashed at one of the engine's own checks */
    bool is_known;       /* it failed, in a way that the user has accepted (--known) */
    struct bytes story;  /* of a run that failed: what concerns the violation */
    /* The directory in which the run has left a directory of its own (run_report_append_place());
     * null: it has left nothing. */
    const char *out;
};

const char *run_report_verdict(const struct run_report *report);
/* Of the program that made the run. */
struct release_stamp run_report_stamp(const struct run_report *report);
void run_report_append_line(const struct run_report *report, struct buffer *to);
/* What a failure adds below its line: the reason, the story, the command that replays it. */
void run_report_append_failure(const struct run_report *report, struct buffer *to);
/* A line for each objective or bound that failed beside the run's first violation. */
void run_report_append_further(const struct run_report *report, struct buffer *to);
/* The command that replays the run, as a shell takes it. */
void run_report_append_replay(const struct run_report *report, struct buffer *to);
/* "out/partition_heals-seed7". */
void run_report_append_place(const struct run_report *report, struct buffer *to);
/* Whether it has objectives or an application. People then get its tables, too. */
bool run_report_has_service(const struct run_report *report);
/* One line. */
void run_report_append_json(const struct run_report *report, struct buffer *to);
void run_report_append_junit_case(const struct run_report *report, struct buffer *to);
int run_report_exit_code(const struct run_report *report);
/* What was violated: an oracle, "check" for one of the engine's own checks, "crash" for anything
 * else that ended the program; null: nothing. */
const char *run_report_property(const struct run_report *report);
const char *run_report_reason(const struct run_report *report);
/* Of a run that failed. */
struct signature run_report_signature(const struct run_report *report);
/* By the value of `repeated` in a result's JSON. */
enum repetition run_report_repetition_named(const char *name);

#endif
