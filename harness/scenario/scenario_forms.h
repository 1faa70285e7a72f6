/* scenario_forms: what a single value of a scenario file may look like, in the words of a JSON
 * schema. scenario_schema.c puts the forms together.
 *
 *     scenario_forms_append_text("clients.entry", "gaps", &text);     // "enum": [...]
 */
#ifndef DUNLIN_HARNESS_SCENARIO_FORMS_H
#define DUNLIN_HARNESS_SCENARIO_FORMS_H

#include "engine/base/bytes.h"

struct setting_row;

/* Of a key whose value is a text. It needs a row in TEXTS, unless it names an oracle. */
void scenario_forms_append_text(const char *mapping, const char *key, struct buffer *to);
/* Of a distribution: a mapping, or a duration or range in its place. */
void scenario_forms_append_lone_value(struct buffer *to);
void scenario_forms_append_switch(struct buffer *to);
void scenario_forms_append_integer(bool is_signed, struct buffer *to);
/* Null when the key is no setting. */
const struct setting_row *scenario_forms_find_setting(const char *mapping, const char *key);
void scenario_forms_append_setting(const struct setting_row *row, struct buffer *to);

#endif
