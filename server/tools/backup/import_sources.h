/* import_sources: where `dunlin import` takes its keys from. Both return false after a message.
 *
 *     ok = import_from_file(&import, "keys.resp") && key_loader_finish(import.loader);
 */
#ifndef DUNLIN_SERVER_IMPORT_SOURCES_H
#define DUNLIN_SERVER_IMPORT_SOURCES_H

#include "server/tls/tls_context.h"
#include "server/tools/backup/key_loader.h"

/* An export begins and ends with an ECHO of these texts, so that a truncated export is noticed. The
 * number of keys follows EXPORT_ENDS. */
#define EXPORT_BEGINS "dunlin export begins"
#define EXPORT_HAS_LOSS "dunlin export may lack keys: its cluster reported a loss"
#define EXPORT_ENDS "dunlin export ends, keys: "

#define IMPORT_ALL_DATABASES UINT64_MAX

struct import {
    struct key_loader *loader;
    struct transfer progress;
    uint64_t database, into_database; /* with IMPORT_ALL_DATABASES, each keeps its number */
    bool lacks_field_deadlines;       /* the server that is being read has no HPTTL */
    bool drops_expiry, keeps_existing;
    uint64_t expired; /* keys of a file whose deadline has passed */
};

/* Keys that --database leaves out are not missing, so they are not named. */
static inline bool import_wants(const struct import *import, uint64_t database) {
    return import->database == IMPORT_ALL_DATABASES || database == import->database;
}

/* Whether the keys of this database of the source are imported. Then the loader expects them. */
static inline bool import_select(struct import *import, uint64_t database) {
    if (import->database == IMPORT_ALL_DATABASES)
        return key_loader_select(import->loader, database);
    bool is_wanted = database == import->database;
    return key_loader_select(import->loader, is_wanted ? import->into_database : 0) && is_wanted;
}

struct redis_source {
    const char *address;
    const char *user, *password; /* null: none */
    struct tls_files tls;        /* without an authority: plain text */
};

MUST_USE bool import_from_redis(struct import *import, const struct redis_source *source);
/* "-" is standard input. */
MUST_USE bool import_from_file(struct import *import, const char *path);

#endif
