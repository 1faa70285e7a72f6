/* node_info: a node's reply to INFO, with a field for each row of metric_table.h. A misspelt name
 * so fails to compile, and does not read as 0.
 *
 *     struct node_info info = {0};
 *     if (node_info_take(&info, reply) && info.hints_pending.number > 0)
 *         puts(info_word(info.node_name));
 *     node_info_deinit(&info);
 */
#ifndef DUNLIN_SERVER_NODE_INFO_H
#define DUNLIN_SERVER_NODE_INFO_H

#include "engine/node/client/metrics/metric_table.h"

#include <hiredis/hiredis.h>

struct info_value {
    const char *text; /* null: the node has not told it, perhaps because its release is older */
    uint64_t number;  /* at the beginning of the text; else 0 */
};

/* Calls INFO_FIELD(name) for each field. The row dunlin_version also writes the last one. */
#define INFO_FIELDS METRIC_SECTIONS(INFO_FIELDS_OF_SECTION) INFO_FIELD(format_peer_protocol)
#define INFO_FIELDS_OF_SECTION(title, ROWS, is_default) ROWS(INFO_FIELD_OF_ROW)
#define INFO_FIELD_OF_ROW(field, ...) INFO_FIELD_IF_NAMED(field)
#define INFO_FIELD_IF_NAMED(...) __VA_OPT__(INFO_FIELD(__VA_ARGS__))

/* The zero value is that of a node that has not answered. */
struct node_info {
    redisReply *reply; /* holds the texts; null: no answer */
#define INFO_FIELD(name) struct info_value name;
    INFO_FIELDS
#undef INFO_FIELD
};

/* Replaces what `info` had, and takes the reply over. False if that is null. */
bool node_info_take(struct node_info *info, redisReply *reply);
void node_info_deinit(struct node_info *info);
/* Bytes that the store holds, in tables and in memory. */
uint64_t node_info_stored_bytes(const struct node_info *info);

/* Empty if the node has not told it. */
static inline const char *info_word(struct info_value value) {
    return value.text != NULL ? value.text : "";
}

/* False also if the node has not told it. */
static inline bool info_is_zero(struct info_value value) {
    return value.text != NULL && value.number == 0;
}

#endif
