/* play_run: the one function that the playground needs, natively and as WebAssembly.
 *
 *     {"scenario": "name: ...", "seed": "1"}   -->   {"hash": "1b4d...", "run": {...}, ...}
 *
 * engines.js has the types of both. A request may be a stranger's, so its scenario can name no file
 * and no program. A failed check ends the process, so each request needs a process of its own.
 */
#ifndef DUNLIN_REPORTS_PLAY_RUN_H
#define DUNLIN_REPORTS_PLAY_RUN_H

#include "engine/base/bytes.h"

#include <stdio.h>

enum { PLAY_SCENARIO_KIBIBYTES_MAX = 256, PLAY_REQUEST_BYTES_MAX = 2 << 20 };

/* Returns an exit code, which is 0 for any verdict. Errors and warnings go to standard error. */
int play_run(struct bytes request, FILE *answer);

#endif
