/* failure_folder: what a failed run leaves. It needs no other file, so it can be copied anywhere.
 *
 *     out/rare-seed4/scenario.yaml     with its choices drawn, its node's file written in, and its
 *                                      seed and release as comments
 *                    known.yaml        the failure, for --known
 *                    report.txt, story.txt, page.html, history.jsonl, trace.json
 *
 *     source = failure_folder_open("out/rare-seed4", NULL, &seed, &problem);
 */
#ifndef DUNLIN_HARNESS_FAILURE_FOLDER_H
#define DUNLIN_HARNESS_FAILURE_FOLDER_H

#include "harness/explain/recording.h"
#include "harness/run/run_report.h"
#include "harness/scenario/scenario_source.h"

/* Writes the folder that run_report_append_place() names. Its page links to the index above it, if
 * there is one. Returns false after a message. */
bool failure_folder_write(const struct recording *recording, const struct run_report *report,
                          bool has_index);
/* "." asks whether `folder` is a directory at all. */
bool failure_folder_has(const char *folder, const char *name);
/* `path` is such a folder, or any scenario file. `seed` gets the failing seed, or else 1. */
struct scenario_source *failure_folder_open(const char *path,
                                            const struct scenario_overrides *overrides,
                                            uint64_t *seed, struct buffer *problem);

#endif
