/* import_sources: where `dunlin import` takes its keys from. Both return false after a message.
 *
 *     ok = import_from_file(&import, "keys.resp") && key_loader_finish(import.loader);
 */
#ifndef DUNLIN_SERVER_IMPORT_SOURCES_H
#define DUNLIN_SERVER_IMPORT_SOURCES_H

#include "server/tls/tls_context.h"
#include "server/tools/backup/key_loader.h"

/* An export begins and ends with ECHO of these, so that one that was cut short is noticed. The
 * number of its keys follows the second. */
#define EXPORT_BEGINS "dunlin export begins"
#define EXPORT_ENDS "dunlin export ends, keys: "

struct import {
    struct key_loader *loader;
    struct transfer progress;
    uint64_t database;
    bool lacks_field_deadlines; /* the server that is being read has no HPTTL */
    bool drops_expiry;
};

struct redis_source {
    const char *address;
    const char *user, *password; /* null: none */
    struct tls_files tls;        /* without an authority: plain text */
};

MUST_USE bool import_from_redis(struct import *import, const struct redis_source *source);
/* "-" is standard input. */
MUST_USE bool import_from_file(struct import *import, const char *path);

#endif
