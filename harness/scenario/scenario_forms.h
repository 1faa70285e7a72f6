/* scenario_forms: what a single value of a scenario file may look like, in the words of a JSON
 * schema. scenario_schema.c puts the forms together.
 *
 *     json_t *form = scenario_forms_text(scenario_file_form(fields, "gaps"), "gaps");
 */
#ifndef DUNLIN_HARNESS_SCENARIO_FORMS_H
#define DUNLIN_HARNESS_SCENARIO_FORMS_H

#include "server/text/json_values.h"

struct key_form;
struct setting_row;

/* Of a key whose value is a text. */
json_t *scenario_forms_text(const struct key_form *row, const char *key);
/* Of a distribution: a mapping, or a duration or range in its place. */
json_t *scenario_forms_lone_value(void);
json_t *scenario_forms_switch(void);
json_t *scenario_forms_integer(bool is_signed);
/* Null when the key is no setting. */
const struct setting_row *scenario_forms_find_setting(const char *mapping, const char *key);
json_t *scenario_forms_setting(const struct setting_row *row);
/* Of a mapping that is a choice between single values. */
json_t *scenario_forms_choice(void);

#endif
