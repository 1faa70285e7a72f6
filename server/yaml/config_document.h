/* config_document: a whole YAML file as a tree of libyaml, under the rules of config_events.h.
 *
 * Every key is a scalar that its mapping has once, and no node stands in two places.
 */
#ifndef DUNLIN_CONFIG_DOCUMENT_H
#define DUNLIN_CONFIG_DOCUMENT_H

#include "server/yaml/config_problem.h"

#include <yaml.h>

/* False with a problem; the document then has what came before the problem. The caller deletes the
 * document in either case. */
MUST_USE bool config_document_load(struct bytes text, yaml_document_t *document,
                                   struct config_problem *problem);

#endif
