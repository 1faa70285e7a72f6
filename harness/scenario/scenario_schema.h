/* scenario_schema: what a scenario file may hold, as a JSON schema: editors complete keys and mark
 * mistakes by it.
 *
 *     keys            scenario_file.c   ---+
 *     settings        SETTING rows      ---+--> "definitions": {"clients.entry.start": ..., ...}
 *     faults, oracles their rows        ---+
 *     words           scenario_words.h  ---+
 *
 * Every value may also be a choice (scenario_choices.h). What depends on other values, such as
 * r <= n, only `dunlin-sim` judges.
 *
 * A new key whose value is a text needs a row in TEXTS (scenario_forms.c).
 *
 *     scenario_schema_append(&text);
 */
#ifndef DUNLIN_HARNESS_SCENARIO_SCHEMA_H
#define DUNLIN_HARNESS_SCENARIO_SCHEMA_H

#include "engine/base/bytes.h"

void scenario_schema_append(struct buffer *to);

#endif
