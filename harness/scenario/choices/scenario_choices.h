/* scenario_choices: what a scenario file leaves open, and the plain file that a seed makes of it.
 *
 *     cluster:                                    cluster:
 *       nodes: {between: 1..8}                      nodes: 5
 *       keyspace:                                   keyspace:
 *         n: {between: 1..nodes}                      n: 4
 *         w: {between: 1..n}               -->        w: 1
 *         strict: {one_of: [true, ~]}
 *     faults:                                     faults:
 *       - repeat: 0..3                              - {at: 2310ms, kind: heal}
 *         of: {at: {between: 2s..5s}, kind: heal}   - {at: 4002ms, kind: heal}
 *
 * This is a pass over the YAML alone: it knows no key of a scenario, so every key can be drawn,
 * future ones included. docs/simulation/scenarios.md tells the notation.
 *
 * Each choice draws from a stream of its own, keyed by the seed and the path of keys to it. A
 * choice that is added or taken away shifts no other.
 *
 *     struct scenario_choices *choices = scenario_choices_read(text, &problem);
 *     struct choice_draw draw = {.seed = 7};
 *     scenario_choices_draw(choices, &draw, &plain, &problem);
 */
#ifndef DUNLIN_HARNESS_SCENARIO_CHOICES_H
#define DUNLIN_HARNESS_SCENARIO_CHOICES_H

#include "server/yaml/config_problem.h"

struct scenario_choices;
struct choice_proofs;

struct choice_draw {
    uint64_t seed;
    uint32_t attempt; /* another draw for the same seed: the last one did not fit together */
    struct choice_proofs
        *proofs;     /* prefers alternatives that are not proved; null for a real draw */
    uint32_t *steps; /* unless null, receives how much work the draw was */
};

/* Null when the text leaves nothing open, is no YAML, or has a problem. */
struct scenario_choices *scenario_choices_read(struct bytes text, struct config_problem *problem);
void scenario_choices_destroy(struct scenario_choices *choices);

/* False when this draw fails: a range is empty, or a name has no value. */
bool scenario_choices_draw(const struct scenario_choices *choices, const struct choice_draw *draw,
                           struct buffer *plain, struct config_problem *problem);
/* Where the value of a key of this draw's plain file stands in the file as written. */
uint64_t scenario_choices_line_of(const struct scenario_choices *choices,
                                  const struct choice_draw *draw, const char *key);

/* Which alternatives have been part of a draw that made a scenario. */
struct choice_proofs *choice_proofs_create(const struct scenario_choices *choices);
void choice_proofs_destroy(struct choice_proofs *proofs);
/* How the last draw with these proofs went. */
void choice_proofs_settle(struct choice_proofs *proofs, bool fits,
                          const struct config_problem *problem);
bool choice_proofs_are_whole(const struct choice_proofs *proofs);
/* Names an alternative that never fitted, and what spoke against it last. */
void choice_proofs_describe(const struct choice_proofs *proofs, struct config_problem *problem);

#endif
