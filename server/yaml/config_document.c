#include "server/yaml/config_document.h"

#include "server/yaml/config_events.h"
#include "server/yaml/config_marks.h"

enum { NODES_MAX = 100000, KEYS_MAX = 256 };

struct builder {
    struct config_events *events;
    yaml_document_t *document;
    struct config_problem *problem;
};

static int add_node(struct builder *builder, struct config_event event) {
    yaml_document_t *document = builder->document;
    int id = 0;
    if (event.kind == CONFIG_LIST)
        id = yaml_document_add_sequence(document, NULL, (yaml_sequence_style_t)event.style);
    else if (event.kind == CONFIG_MAPPING)
        id = yaml_document_add_mapping(document, NULL, (yaml_mapping_style_t)event.style);
    else
        id = yaml_document_add_scalar(document, NULL, (const yaml_char_t *)event.text,
                                      (int)strlen(event.text), (yaml_scalar_style_t)event.style);
    CHECK(id != 0);
    document->nodes.start[id - 1].start_mark.line = event.line - 1;
    if (id > NODES_MAX)
        config_refuse_at(builder->problem, event.line, "",
                         "a file with choices may have %d keys and values at most", NODES_MAX);
    return id;
}

static void check_key(struct builder *builder, int mapping, struct config_event key,
                      uint32_t count) {
    const yaml_node_t *node = yaml_document_get_node(builder->document, mapping);
    const yaml_node_pair_t *first = config_find_field(builder->document, node, key.text);
    if (key.kind != CONFIG_SCALAR)
        config_refuse_at(builder->problem, key.line, "", CONFIG_KEY_IS_NO_WORD);
    else if (first != NULL)
        config_refuse_at(
            builder->problem, key.line, key.text, CONFIG_KEY_IS_TWICE,
            (unsigned long long)builder->document->nodes.start[first->key - 1].start_mark.line + 1);
    else if (count == KEYS_MAX)
        config_refuse_at(builder->problem, key.line, "", "a mapping may have %d keys at most",
                         KEYS_MAX);
}

/* NOLINTNEXTLINE(misc-no-recursion): CONFIG_DEPTH_MAX bounds it. */
static void add_parts(struct builder *builder, int id, enum config_event_kind kind) {
    for (uint32_t count = 0; kind == CONFIG_LIST || kind == CONFIG_MAPPING; count++) {
        struct config_event event = config_events_next(builder->events);
        int key = 0;
        if (kind == CONFIG_MAPPING && event.kind != CONFIG_END) {
            check_key(builder, id, event, count);
            key = add_node(builder, event);
            event = config_events_next(builder->events);
        }
        if (event.kind == CONFIG_END)
            return;
        int value = add_node(builder, event);
        int is_added = key == 0
                           ? yaml_document_append_sequence_item(builder->document, id, value)
                           : yaml_document_append_mapping_pair(builder->document, id, key, value);
        CHECK(is_added != 0);
        add_parts(builder, value, event.kind);
    }
}

bool config_document_load(struct bytes text, yaml_document_t *document,
                          struct config_problem *problem) {
    if (yaml_document_initialize(document, NULL, NULL, NULL, 1, 1) == 0)
        CHECK_UNREACHABLE("there is memory for a document");
    struct builder builder = {config_events_open(text, problem), document, problem};
    struct config_event root = config_events_next(builder.events);
    if (root.kind != CONFIG_END)
        add_parts(&builder, add_node(&builder, root), root.kind);
    config_events_close(builder.events);
    return !problem->found;
}
