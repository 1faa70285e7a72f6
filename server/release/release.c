#include "server/release/release.h"

#include "engine/base/text.h"
#include "engine/cluster/cluster_map.h"
#include "engine/cluster/peer_message.h"
#include "engine/data/context.h"
#include "engine/data/object.h"
#include "engine/store/log/log_record.h"
#include "engine/store/table/table_format.h"

#include <stdio.h>

/* Written by commit.cmake and linked into the two programs only, so that a new commit does not
 * relink every test. */
extern const char RELEASE_VERSION[] __attribute__((weak));
extern const char RELEASE_COMMIT[] __attribute__((weak));

static const struct {
    const char *name;
    unsigned version;
} FORMATS[] = {
    {"log", RECORD_FORMAT_VERSION},
    {"manifest", MANIFEST_FORMAT_VERSION},
    {"table", TABLE_FORMAT_VERSION},
    {"object", OBJECT_VERSION},
    {"context", CONTEXT_VERSION},
    {"cluster_map", MAP_FORMAT_VERSION},
    {"peer_protocol", PEER_PROTOCOL_VERSION},
};
enum { FORMAT_COUNT = sizeof FORMATS / sizeof FORMATS[0] };

static const char *or_unknown(const char *text) {
    return text != NULL ? text : "unknown";
}

void release_print(const char *program) {
    printf("%s %s\ncommit %s\n", program, or_unknown(RELEASE_VERSION), or_unknown(RELEASE_COMMIT));
    for (size_t i = 0; i < FORMAT_COUNT; i++)
        printf("format %s %u\n", FORMATS[i].name, FORMATS[i].version);
}

void release_append_info(struct buffer *to) {
    text_append(to, "dunlin_version:");
    text_append(to, or_unknown(RELEASE_VERSION));
    text_append(to, "\r\ndunlin_commit:");
    text_append(to, or_unknown(RELEASE_COMMIT));
    text_append(to, "\r\n");
    for (size_t i = 0; i < FORMAT_COUNT; i++) {
        text_append(to, "format_");
        text_append(to, FORMATS[i].name);
        text_append(to, ":");
        text_append_u64(to, FORMATS[i].version);
        text_append(to, "\r\n");
    }
}
