/* What the files of the story share: how far the telling has come, and which facts are told
 * (story_choice.c). */
#ifndef DUNLIN_HARNESS_STORY_INTERNAL_H
#define DUNLIN_HARNESS_STORY_INTERNAL_H

#include "harness/explain/claim_notes.h"
#include "harness/explain/missed_request.h"
#include "harness/explain/request_path.h"
#include "harness/explain/story.h"
#include "harness/explain/story_lines.h"
#include "harness/explain/turning_points.h"

/* What one node told another last. */
struct saying {
    const struct fact *fact;
    uint32_t line;
    bool is_repeated; /* it had told the same before */
};

struct teller {
    uint32_t partition; /* of the key: recording_partition() */
    const struct recording *recording;
    const struct story_options *options;
    const struct turning_points *points;          /* null: none are looked for */
    const struct subject *verdict;                /* null: the run is told for another reason */
    const struct request_path *path;              /* not null: only its facts are told */
    const struct fact *counted_read;              /* null: no read stands for a broken bound */
    const struct fact *judged;                    /* the operation with a wrong reply; or null */
    const struct fact *holds[SCENARIO_NODES_MAX]; /* the latest of each node about the key */
    const struct fact *started[SCENARIO_NODES_MAX];
    bool has_lost[SCENARIO_NODES_MAX]; /* something of the key, and does not serve again yet */
    struct saying *said;               /* [from * nodes + to] */
    bool tells_bases;                  /* what the client of a SET had seen last */
    struct claim_choice claims;
    struct story_lines lines;
};

/* Whether the fact is what the node found when it started. */
bool story_is_found(const struct teller *teller, const struct fact *fact);
bool story_tells(const struct teller *teller, const struct fact *fact);
/* Whether it is about the writes that the verdict names, and not only mentions them. */
bool story_is_about_verdict(const struct teller *teller, const struct fact *fact);
/* Lines that introduce the missed request and the outage that broke a bound. For any other
 * request that failed, they tell each outage. */
void story_add_requests(const struct recording *recording, const struct missed_request *missed,
                        struct story_lines *lines);

#endif
