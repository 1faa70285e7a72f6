/* state_log: how the parts of a cluster's state change in a run, within a bounded size.
 *
 * A track is one thing that changes, such as n2's copy of k7. A sample is its value, in JSON, from
 * one change to the next. reports/views/state.js reads them, and has the type of each.
 *
 * When a kind has too many samples, those far from the focus are thinned out first. What is left
 * there are the samples that span round times, so different tracks still show the same moments.
 * Each sample keeps its true end, so a reader knows where something is missing.
 *
 *     state_log_put(&log, (struct track_name){TRACK_LOG, host, 0, 0}, now, json_integer(count));
 *     state_log_append_json(&log, &focus, &page);
 */
#ifndef DUNLIN_HARNESS_STATE_LOG_H
#define DUNLIN_HARNESS_STATE_LOG_H

#include "engine/base/bytes.h"
#include "engine/base/id_map.h"
#include "engine/base/list.h"
#include "server/text/json_values.h"

/* X(enumerator, name in JSON, KiB on a page), and what its subject, host and peer are. */
#define TRACK_KINDS(X)                                                                             \
    X(KEY, key, 256)           /* key */                                                           \
    X(COPY, copy, 2048)        /* key, node */                                                     \
    X(HINT, hint, 512)         /* key, keeper, replica */                                          \
    X(LOOKUP, lookup, 768)     /* key, node */                                                     \
    X(TREE, tree, 1536)        /* tree, node */                                                    \
    X(REPAIR, repair, 512)     /* 0, initiator, responder: sessions that found differences */      \
    X(COMPARED, compared, 256) /* as above: sessions that found none */                            \
    X(RING, ring, 1024)        /* 0 */                                                             \
    X(MEMBER, member, 1024)    /* 0, node; and so are the rest */                                  \
    X(TRUTH, truth, 1024)                                                                          \
    X(BELIEFS, beliefs, 1280)                                                                      \
    X(HEARTBEATS, heartbeats, 1024)                                                                \
    X(LOG, log, 768)                                                                               \
    X(TABLES, tables, 768)

#define TRACK_ENUMERATOR(enumerator, name, kibibytes) TRACK_##enumerator,
enum track_kind { TRACK_KINDS(TRACK_ENUMERATOR) TRACK_KIND_COUNT };
#undef TRACK_ENUMERATOR

/* A page has the tracks of the focus's key, and of this many keys that came first. */
enum { STATE_KEYS_MAX = 2000 };

struct track_name {
    enum track_kind kind;
    uint32_t subject, host, peer;
};

struct state_focus {
    uint64_t moments[2];     /* nanoseconds */
    uint32_t key, partition; /* UINT32_MAX: none */
    uint64_t since;          /* what has ended by then is not wanted */
};

struct track_list {
    struct track **items;
    uint32_t count, capacity;
    uint64_t bytes, bytes_when_thinned;
};

struct state_log {
    struct buffer text;       /* room for the JSON of the next sample */
    struct state_focus focus; /* as far as it is known while the run goes on */
    struct id_map by_name;
    struct track_list kinds[TRACK_KIND_COUNT];
};

/* Takes the value's reference. Of several values at one instant, the last one counts. */
void state_log_put(struct state_log *log, struct track_name name, uint64_t at, json_t *value);
bool state_log_has(const struct state_log *log, struct track_name name);
bool state_log_shows_key(const struct state_log *log, const struct state_focus *focus,
                         uint32_t key);
/* {kind: [[subject, host, peer, first change, [[from, until, value]...]]...]}, in nanoseconds. An
 * `until` of 0 is the next sample's `from`, or else the end of the run. */
void state_log_append_json(const struct state_log *log, const struct state_focus *focus,
                           struct buffer *to);
void state_log_deinit(struct state_log *log);

#endif
