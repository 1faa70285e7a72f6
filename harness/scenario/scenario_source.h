/* scenario_source: a file under scenarios/ as it is written, and the scenarios that seeds draw from
 * it.
 *
 *     anything.yaml (with choices) --seed 7--> plain file --scenario_read--> struct scenario
 *
 * In a plain file nothing is left open: every seed gets the same scenario. Choices that do not go
 * together (a fault in a data centre that this seed has no node in) are drawn again, by a rule that
 * knows only seed and file, until they do.
 *
 *     struct scenario_source *source = scenario_source_open("scenarios/anything.yaml", &problem);
 *     struct scenario *scenario = scenario_source_draw(source, 7, &problem);
 *     scenario_destroy(scenario);
 *     scenario_source_close(source);
 */
#ifndef DUNLIN_HARNESS_SCENARIO_SOURCE_H
#define DUNLIN_HARNESS_SCENARIO_SOURCE_H

#include "harness/scenario/scenario.h"
#include "harness/scenario/scenario_overrides.h"

struct scenario_source;

/* Null when the file is missing or wrong: `problem` then holds its errors (scenario_errors.h). */
struct scenario_source *scenario_source_open(const char *path, struct buffer *problem);
/* The overrides may be null, and must outlive the source. */
struct scenario_source *scenario_source_open_with(const char *path,
                                                  const struct scenario_overrides *overrides,
                                                  struct buffer *problem);
struct scenario_source *scenario_source_of_bytes(struct bytes text, const char *path,
                                                 struct buffer *problem);
/* The same on the cluster of a node's configuration file, whose path must outlive the source. */
struct scenario_source *scenario_source_on(struct bytes text, const char *path,
                                           const char *node_file,
                                           const struct scenario_overrides *overrides,
                                           struct buffer *problem);
void scenario_source_close(struct scenario_source *source);

const char *scenario_source_path(const struct scenario_source *source);
/* As scenario_overrides_append() has them; null: there are none. */
const char *scenario_source_overrides(const struct scenario_source *source);
/* As the first seed has it. */
const char *scenario_source_name(const struct scenario_source *source);
/* The file as it is written. */
struct bytes scenario_source_text(const struct scenario_source *source);
/* The rest of the file's last line that begins with `label`, such as "# fails by: "; or nothing. */
struct bytes scenario_source_comment(const struct scenario_source *source, const char *label);
/* The scenario of a failure's folder names its seed, which is used if the user gives none. It is
 * not added to `seed_offset`, because the file must also fail with that seed given. */
#define SCENARIO_SEED_COMMENT "# failing seed: "
/* False if it names none; `seed` then stays. */
bool scenario_source_failing_seed(const struct scenario_source *source, uint64_t *seed);
/* A hash of the text, and of what it takes from a node's file. */
uint64_t scenario_source_digest(const struct scenario_source *source);
bool scenario_source_has_choices(const struct scenario_source *source);

/* Null when no draw of this seed makes a scenario, or this machine lacks the memory for it. */
struct scenario *scenario_source_draw(const struct scenario_source *source, uint64_t seed,
                                      struct buffer *problem);
/* Tries every alternative of every choice. False when one fits into no scenario: it would never be
 * drawn, and so hide a mistake. */
bool scenario_source_prove(const struct scenario_source *source, struct buffer *problem);

/* Opens, draws and closes. */
struct scenario *scenario_load(const char *path, uint64_t seed, struct buffer *problem);

#endif
