#include "server/release/release.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map.h"
#include "engine/cluster/peer_message.h"
#include "engine/data/object/context.h"
#include "engine/data/object/object.h"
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

const char *release_version(void) {
    return RELEASE_VERSION != NULL ? RELEASE_VERSION : "unknown";
}

const char *release_commit(void) {
    return RELEASE_COMMIT != NULL ? RELEASE_COMMIT : "unknown";
}

void release_print(const char *program) {
    printf("%s %s\ncommit %s\n", program, release_version(), release_commit());
    for (size_t i = 0; i < FORMAT_COUNT; i++)
        printf("format %s %u\n", FORMATS[i].name, FORMATS[i].version);
}

void release_append_info(struct buffer *to) {
    text_append(to, "dunlin_version:");
    text_append(to, release_version());
    text_append(to, "\r\ndunlin_commit:");
    text_append(to, release_commit());
    text_append(to, "\r\n");
    for (size_t i = 0; i < FORMAT_COUNT; i++) {
        text_append(to, "format_");
        text_append(to, FORMATS[i].name);
        text_append(to, ":");
        text_append_u64(to, FORMATS[i].version);
        text_append(to, "\r\n");
    }
}
