/* known_files: what --known takes, read into known failures (known_failures.h).
 *
 *     a list                  its entries
 *     a failure's folder      its known.yaml
 *     a scenario              the failure of its own run
 *     any other folder        all of these in it and below it
 *
 * A scenario's run may take minutes, so it waits until a failure needs it.
 *
 *     if (!known_files_add(&known, "scenarios/open", &problem)) ...
 *     known_files_run(&known, "shop", NULL);
 *     ... known_failures_match() for runs of the scenario "shop" ...
 */
#ifndef DUNLIN_HARNESS_KNOWN_FILES_H
#define DUNLIN_HARNESS_KNOWN_FILES_H

#include "harness/sweep/known_failures.h"

bool known_files_add(struct known_failures *known, const char *path, struct buffer *problem);
/* Runs the scenarios that have this name. For a search, also those that may fail by `property`;
 * otherwise `property` is null. */
void known_files_run(struct known_failures *known, const char *name, const char *property);

#endif
