/* story: the facts of a recording as sentences, one a line, in the order of time.
 *
 *     [    2.098113] shop4 > sets k3 to #121 at n1
 *     [    2.098402] n1 > holds #121, before it #119
 *     [    2.100902] shop4 > #121 is acknowledged after 2.8 ms
 *     [    5.000000] harness > cuts the power of n1
 *     [    9.000310] n1 > starts, and finds #119     <== no node has #121 any more
 *
 * Of a run that failed it tells what concerns the verdict; with options, whatever one asks for.
 *
 *     story_append_failure(&recording, &text);
 *     story_append(&recording, &(struct story_options){.key = key, .until = NOT_YET}, &text);
 */
#ifndef DUNLIN_HARNESS_STORY_H
#define DUNLIN_HARNESS_STORY_H

#include "harness/explain/harms.h"
#include "harness/explain/subject.h"

#include <stdio.h>

struct story_options {
    const char *program_key; /* only what concerns this key of a program; null: anything */
    uint32_t key;                  /* KEY_NONE: all keys */
    uint32_t node;                 /* HOST_NONE: all nodes */
    uint64_t from, until;          /* nanoseconds */
    bool messages;                 /* all of them; else those that carry a write */
    const struct subject *subject; /* null: all writes; else only what concerns these */
};

/* Whether the options name the fact's key, node and time. What has no key or node is meant, too. */
bool story_chooses(const struct story_options *options, const struct fact *fact);
void story_append(const struct recording *recording, const struct story_options *options,
                  struct buffer *to);
/* Up to the violation. Of a missed objective or bound: one request that missed it. When the verdict
 * is about no key or request: what nodes and harness said last. */
void story_append_failure(const struct recording *recording, struct buffer *to);
/* The story that a broken bound would have, if this harm stood for it. */
void story_append_harm(const struct recording *recording, const struct harms *harms, uint32_t index,
                       struct buffer *to);

#endif
