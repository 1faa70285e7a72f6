/* stored_formats: the names and versions of all that a node stores, as one list.
 *
 *     list := (name bytes, version varint) ...
 *
 * The node has its store keep the list in the manifest. So a program sees that a directory is too
 * new for it before it has changed anything, and can say which format it lacks.
 *
 * The first entry is the cluster's version. What a version adds to objects, keys and maps is stored
 * only once the cluster uses it, so until then the list is one that the older program reads.
 *
 *     stored_formats_encode(version, &list);
 *     if (!stored_formats_are_readable(found, PEER_PROTOCOL_VERSION, &why)) ...
 */
#ifndef DUNLIN_DATA_STORED_FORMATS_H
#define DUNLIN_DATA_STORED_FORMATS_H

#include "engine/base/bytes.h"

/* Versions of a cluster, and of the peer protocol. */
enum {
    PROTOCOL_FIRST = 6,   /* that can share a cluster with another. Older data counts as this */
    PROTOCOL_TYPES = 7,   /* adds expiry, counters and the other updates */
    PROTOCOL_ACTORS = 8,  /* adds all that release 0.3 cannot read, above all in actors */
    PROTOCOL_NOTICES = 9, /* adds notices about slow members, "intact", value tables, consensus */
    PROTOCOL_LIFETIMES = 10,     /* adds all that release 0.5 cannot read */
    PROTOCOL_HINT_TRANSFER = 11, /* adds all that release 0.6 cannot read */
    PROTOCOL_INTEGRITY = 12,     /* adds all that release 0.7 cannot read */
    PROTOCOL_DIRECTORIES = 13,   /* adds all that release 0.8 cannot read */
    PROTOCOL_DEFAULTS = 14,      /* adds all that release 0.9 cannot read */
    PROTOCOL_SCRUB = PROTOCOL_HINT_TRANSFER,
    PROTOCOL_HEALTH = PROTOCOL_HINT_TRANSFER,
    PROTOCOL_SENTINEL = PROTOCOL_LIFETIMES,
    PROTOCOL_DATABASES = PROTOCOL_LIFETIMES,
    PROTOCOL_NON_VOTES = PROTOCOL_HINT_TRANSFER,
};

/* Appends the list of what this program writes. The version is 0 while it is not known. */
void stored_formats_encode(uint32_t cluster_version, struct buffer *to);
/* The same at a start, with the version of the list that was found. */
void stored_formats_renew(struct bytes found, bool is_new_store, struct buffer *to);
uint32_t stored_formats_cluster_version(struct bytes list);
/* False, with a sentence, when the list has an unknown name, a later version of a known one, or a
 * cluster version above `newest`. */
MUST_USE bool stored_formats_are_readable(struct bytes list, uint32_t newest, struct buffer *why);
/* Appends a sentence about `what`, such as "the directory", with the way out. */
void stored_formats_explain_too_new(const char *what, uint32_t version, uint32_t newest,
                                    struct buffer *to);

#endif
