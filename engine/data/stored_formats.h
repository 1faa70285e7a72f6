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

/* Versions of a cluster, and of the peer protocol. Those below 13 are found only in stored data. */
enum {
    PROTOCOL_FIRST = 6,        /* Older data counts as this. */
    PROTOCOL_TYPES = 7,        /* Maps may have `atomicity`. */
    PROTOCOL_ACTORS = 8,       /* Maps may have more than eight replicas. */
    PROTOCOL_NOTICES = 9,      /* Maps may have `linearizable`. */
    PROTOCOL_LIFETIMES = 10,   /* Maps may name databases, and limit the votes of one host. */
    PROTOCOL_INTEGRITY = 12,   /* Maps may turn `linearizable` on or off. */
    PROTOCOL_DIRECTORIES = 13, /* that of release 0.9 */
    PROTOCOL_DEFAULTS = 14,    /* adds all that release 0.9 cannot read */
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
