#include "server/yaml/config_marks.h"

#include "server/yaml/config_events.h"

#include <stdlib.h>

enum { PATH_PART_MAX = 127 };

const yaml_node_pair_t *config_find_field(yaml_document_t *document, const yaml_node_t *node,
                                          const char *key) {
    if (node->type != YAML_MAPPING_NODE)
        return NULL;
    const yaml_node_pair_t *pair = node->data.mapping.pairs.start;
    for (; pair < node->data.mapping.pairs.top; pair++) {
        const yaml_node_t *name = yaml_document_get_node(document, pair->key);
        if (name != NULL && name->type == YAML_SCALAR_NODE &&
            strcmp((const char *)name->data.scalar.value, key) == 0)
            return pair;
    }
    return NULL;
}

/* The value under `key` of a mapping; `line` becomes the key's. */
static yaml_node_t *find_field(yaml_document_t *document, const yaml_node_t *node, const char *key,
                               uint64_t *line) {
    const yaml_node_pair_t *pair = config_find_field(document, node, key);
    if (pair == NULL)
        return NULL;
    *line = yaml_document_get_node(document, pair->key)->start_mark.line + 1;
    return yaml_document_get_node(document, pair->value);
}

static yaml_node_t *find_entry(yaml_document_t *document, const yaml_node_t *node, size_t index,
                               uint64_t *line) {
    if (node->type != YAML_SEQUENCE_NODE)
        return NULL;
    yaml_node_item_t *item = node->data.sequence.items.start;
    if (index >= (size_t)(node->data.sequence.items.top - item))
        return NULL;
    yaml_node_t *entry = yaml_document_get_node(document, item[index]);
    if (entry != NULL)
        *line = entry->start_mark.line + 1;
    return entry;
}

/* One part of a path: a key, or with an empty key the index of an entry. */
struct step {
    char key[PATH_PART_MAX + 1];
    size_t index;
};

static bool take_step(const char **path, struct step *step) {
    char *end;
    *step = (struct step){0};
    if (**path == '[') {
        step->index = strtoul(*path + 1, &end, 10);
        *path = end + (*end == ']');
        return true;
    }
    *path += **path == '.';
    size_t size = strcspn(*path, ".[");
    if (size == 0 || size > PATH_PART_MAX)
        return false;
    memcpy(step->key, *path, size);
    *path += size;
    return true;
}

uint64_t config_line_in(yaml_document_t *document, const char *path) {
    yaml_node_t *node = yaml_document_get_root_node(document);
    uint64_t line = 1;
    for (struct step step; node != NULL && take_step(&path, &step);)
        node = step.key[0] == 0 ? find_entry(document, node, step.index, &line)
                                : find_field(document, node, step.key, &line);
    return line;
}

/* Reads on to the value that the step names, inside the one that `outer` begins. */
static struct config_event seek(struct config_events *events, struct config_event outer,
                                const struct step *step, uint64_t *line) {
    struct config_event event = {.kind = CONFIG_END};
    if (outer.kind != (step->key[0] == 0 ? CONFIG_LIST : CONFIG_MAPPING))
        return event;
    for (size_t i = 0; (event = config_events_next(events)).kind != CONFIG_END; i++) {
        bool is_list = outer.kind == CONFIG_LIST;
        if (is_list ? i == step->index : i % 2 == 0 && strcmp(event.text, step->key) == 0) {
            *line = event.line;
            return is_list ? event : config_events_next(events);
        }
        config_events_skip(events, event);
    }
    return event;
}

uint64_t config_line_of(struct bytes text, const char *path) {
    struct config_problem unused = {0};
    struct config_events *events = config_events_open(text, &unused);
    struct config_event event = config_events_next(events);
    uint64_t line = 1;
    for (struct step step; take_step(&path, &step);)
        event = seek(events, event, &step, &line);
    config_events_close(events);
    return line;
}
