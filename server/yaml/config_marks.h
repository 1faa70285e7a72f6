/* config_marks: on which line of a YAML text a key stands.
 *
 * libcyaml gives values without their places; an error about an impossible value still has to name
 * its line. This walks the file by the path of keys.
 *
 *     config_line_of(text, "faults[2].at")  ->  41       1 when there is no such key
 */
#ifndef DUNLIN_CONFIG_MARKS_H
#define DUNLIN_CONFIG_MARKS_H

#include "engine/base/bytes.h"

#include <yaml.h>

/* The line of the deepest part of `path` that exists, counted from 1. */
uint64_t config_line_of(struct bytes text, const char *path);
/* The same in a document that has been read. */
uint64_t config_line_in(yaml_document_t *document, const char *path);
/* The pair with this key; null when the node has none, or is no mapping. */
const yaml_node_pair_t *config_find_field(yaml_document_t *document, const yaml_node_t *node,
                                          const char *key);

#endif
