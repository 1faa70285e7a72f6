/* recording: what happened in one run, as facts about keys, nodes and messages.
 *
 *     1.200000  WRITE    shop4 -> n1   k3 #121   until 1.202500
 *     1.200400  HOLDS    n1            k3 #121
 *     1.200410  MESSAGE  n1 -> n2      k3 #121   until 1.201100 "write"
 *     5.000000  FAULT                            "cuts the power of n1"
 *
 * The story (story.h) tells the facts about one key as sentences, the page (page.h) draws them all.
 *
 *     recording_add(&recording, &(struct fact){.at = now, .kind = FACT_UP, .host = 2});
 *     recording_add_about(&recording, &fact, ids, count);
 *     recording_deinit(&recording);
 */
#ifndef DUNLIN_HARNESS_RECORDING_H
#define DUNLIN_HARNESS_RECORDING_H

#include "engine/base/arena.h"
#include "engine/base/id_map.h"
#include "harness/run/run.h"

enum fact_kind {
    FACT_READ,    /* a client reads: host -> other; the ids that it was given */
    FACT_WRITE,   /* a client writes or deletes: host -> other; one id */
    FACT_HOLDS,   /* from now on the node `host` holds these writes of the key, and no others; text:
                   * what it did, if that was no write */
    FACT_HINT,    /* the same of what it keeps for the node `other` */
    FACT_MESSAGE, /* between nodes: host -> other */
    FACT_FAULT,   /* text; host: the one that it concerns, or HOST_NONE */
    FACT_UP,      /* the node's process starts */
    FACT_DOWN,    /* it has ended */
    FACT_NOTE,    /* text: what a node says of itself */
    FACT_TALK,    /* between a client and a node: host -> other; text: the command, or the answer */
    FACT_KINDS,
};

/* What a note says of a node's data (claim_notes.h). */
enum claim_kind {
    CLAIM_NONE,
    CLAIM_STAMP,
    CLAIM_BODY,
    CLAIM_QUORUM,
    CLAIM_DISCARD,
    CLAIM_COLLECTED,
    CLAIM_PROMISE,
    CLAIM_KNOWN,
    CLAIM_WATERMARK,
    CLAIM_FALSE,
    CLAIM_KINDS,
};

#define KEY_NONE UINT32_MAX
#define HOST_NONE UINT32_MAX
#define NOT_YET UINT64_MAX

/* Ids are those of writes (history.h); 0 stands for a delete of which only this is known. */
struct fact {
    uint64_t at;    /* nanoseconds */
    uint64_t until; /* when it was answered, or arrived; NOT_YET: never */
    enum fact_kind kind;
    uint32_t host, other;
    uint32_t key;
    uint32_t connection;         /* of an operation, and of what its client says and hears */
    uint32_t partition;          /* of a note about one: its number, and one; else 0 */
    uint32_t order;              /* among the facts of one instant; recording_add() gives it */
    uint32_t until_order;        /* how many facts there were at `until`, for messages */
    uint32_t question;           /* of a reply: the order of what it answers, and one; else 0 */
    uint32_t fault;              /* of a fault's action: which instance it belongs to */
    uint32_t ids_from, id_count; /* into the recording's ids */
    const char *text;            /* null: there is nothing to add */
    bool has_failed;             /* of a read, an answer, or a tree; the text says why */
    bool is_stored;              /* of a copy or a hint: there is one, even if no id names it */
    enum note_level level;       /* of a note */
    enum claim_kind claim;       /* of a note */
    uint64_t stamp;              /* of a claim: its timestamp */
    const char *turn;            /* of a false claim: what is true instead */
    /* The keys of programs are not the history's: a place in `program_keys`, and one; else 0. */
    uint32_t program_key;
    const struct program_event *program; /* of a note that tells what a program did */
};

/* The zero value is an empty recording. */
struct recording {
    struct history *history; /* borrowed: the writes that ids stand for */
    const struct scenario *scenario;
    uint64_t seed;
    struct fact *facts; /* in the order of `at`, once recording_sort() has been called */
    uint32_t count, capacity;
    uint32_t *ids;
    uint32_t id_count, id_capacity;
    struct arena texts;
    const struct program_log *programs; /* borrowed; null: the run has none */
    LIST_OF(const char *) program_keys;
    struct id_map program_key_numbers; /* by the hash of the name */
    struct id_map clocks;              /* a write's id -> its vector clock, in `texts` */
    const struct state_log *state;     /* borrowed from the recorder; null: it was not observed */
    struct load_series *load;          /* the same */
    struct run_result result;
};

/* Returns the fact's place, which holds until the recording is sorted. */
uint32_t recording_add(struct recording *recording, const struct fact *fact);
uint32_t recording_add_about(struct recording *recording, const struct fact *fact,
                             const uint32_t *ids, uint32_t count);
const char *recording_text(struct recording *recording, struct bytes text);
void recording_sort(struct recording *recording);
void recording_deinit(struct recording *recording);

bool fact_has_id(const struct recording *recording, const struct fact *fact, uint32_t id);
/* A message's kind and status, as the manual calls them. */
void fact_append_message(const struct fact *fact, struct buffer *to);
/* As facts have it: the number, and one. 0 for KEY_NONE. */
uint32_t recording_partition(const struct recording *recording, uint32_t key);

#endif
