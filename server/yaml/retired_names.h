/* retired_names: settings and flags that release 0.9 offered, and whose recommended choice is now
 * the only behaviour. Files and commands that have them still work. No other code knows them.
 *
 *     scan: cluster     is passed over
 *     scan: node        is passed over with a warning that says what happens instead
 *
 * A refusal would stop a node at its upgrade, although the new behaviour hides no key and no error.
 */
#ifndef DUNLIN_SERVER_RETIRED_NAMES_H
#define DUNLIN_SERVER_RETIRED_NAMES_H

#include "engine/base/bytes.h"

#include <cyaml/cyaml.h>

/* Whether a mapping with these fields once had the key. */
bool retired_names_have_setting(const cyaml_schema_field_t *fields, const char *key);
/* A bit for the setting if the value asks for behaviour that is gone, and otherwise 0. */
uint32_t retired_names_unmet(const char *key, const char *value);
/* Appends a line for each of those bits. */
void retired_names_warn(uint32_t unmet, struct buffer *warnings);
/* Whether the command, such as "dunlin serve", once had the flag. */
bool retired_names_have_flag(const char *command, const char *flag);

#endif
