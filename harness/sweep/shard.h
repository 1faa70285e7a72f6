/* shard: what a sweep leaves in its --out directory, so that `merge` can put shards together again.
 *
 *     out/shard-2-of-8/sweep.json        which shard of which sweep, and how many runs it has
 *     out/shard-2-of-8/results.jsonl     a line for each run that has ended
 *     out/shard-2-of-8/partition_heals-seed7/    what a failed run left
 *
 *     struct shard shard;
 *     if (shard_open(&shard, "out/shard-2-of-8", &bad_files))
 *         while (shard_next(&shard, &report))
 *             ... the report's texts are valid until the next call ...
 *     shard_close(&shard);
 */
#ifndef DUNLIN_HARNESS_SHARD_H
#define DUNLIN_HARNESS_SHARD_H

#include "harness/run/run_report.h"
#include "harness/sweep/sweep.h"

#include <stdio.h>

struct shard {
    char *directory;
    char *sweep; /* the digest of the whole sweep */
    uint64_t number, of, runs;
    uint64_t beyond_budget;            /* those of the runs that --budget has left out */
    const struct bad_files *bad_files; /* for shard_write_head(); may be null */
    uint64_t read; /* so many runs so far */
    FILE *lines;
    char *line;
    size_t line_capacity;
    struct json_t *parsed; /* the last line, which has the report's texts */
};

/* "out/shard-2-of-8", or "out" when there is only one. */
void shard_name_directory(const char *out, uint64_t number, uint64_t of, char *to, size_t size);
/* Its directory, number, `of` and runs, before the work begins. The digest is the same for all
 * shards. False when it cannot be written; says so. */
bool shard_write_head(const struct shard *shard, uint64_t digest);

/* False when the directory has no results; says so. Must be closed either way. The files that
 * kept the shard from running are added to `bad_files`. */
bool shard_open(struct shard *shard, const char *directory, struct bad_files *bad_files);
/* False at the end, at a line that was not written whole, and at a bad one, which it names. */
bool shard_next(struct shard *shard, struct run_report *report);
void shard_close(struct shard *shard);

#endif
