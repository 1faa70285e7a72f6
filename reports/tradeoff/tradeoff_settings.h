/* tradeoff_settings: one choice of N, R and W, and the keyspaces that can be made of it.
 *
 * Most are three numbers. The setting of a user's keyspace may also have `dw`, `pr`, `pw`, and
 * quorums by data centre. If a keyspace spreads N replicas over data centres, every setting with
 * that N spreads them in the same way.
 */
#ifndef DUNLIN_REPORTS_TRADEOFF_SETTINGS_H
#define DUNLIN_REPORTS_TRADEOFF_SETTINGS_H

#include "harness/scenario/scenario.h"

struct tradeoff_setting {
    uint8_t n, r, w;
    uint8_t dw, pr, pw;
    bool dw_is_w; /* as keyspaces have it by default; then `dw` is 0 */
    enum quorum_place r_place, w_place;
};

/* The default, `sloppy: false`, `strict: true` and `linearizable: true`. */
enum keyspace_mode { MODE_SLOPPY, MODE_NOT_SLOPPY, MODE_STRICT, MODE_LINEARIZABLE, MODES };
enum keyspace_mode tradeoff_mode_of(const struct keyspace_config *keyspace);

/* The keyspace that the advice is for: that of the first clients' keys. */
const struct keyspace_config *tradeoff_subject(const struct scenario *scenario);

/* Whether R or W is `local` or `each`. */
bool tradeoff_setting_has_place(const struct tradeoff_setting *setting);
/* How many copies of a write are synced before it is acknowledged. */
uint8_t tradeoff_setting_synced(const struct tradeoff_setting *setting);
bool tradeoff_setting_equal(const struct tradeoff_setting *left,
                            const struct tradeoff_setting *right);
/* R and W may be words (quorum_word.h). False when either is a word, and no keyspace spreads N
 * replicas over data centres. */
bool tradeoff_setting_make(const struct scenario *scenario, uint8_t n, uint8_t r, uint8_t w,
                           struct tradeoff_setting *setting);
/* What the keyspace comes to in this cluster, which may have fewer machines than `n`. */
struct tradeoff_setting tradeoff_setting_of(const struct scenario_cluster *cluster,
                                            const struct keyspace_config *keyspace);
/* Gives a copy of one of the scenario's keyspaces this setting. False if the mode does not go with
 * it. */
bool tradeoff_setting_apply(const struct tradeoff_setting *setting, enum keyspace_mode mode,
                            const struct scenario *scenario, struct keyspace_config *to);
/* "R=local W=2 DW=2" */
void tradeoff_setting_append(const struct tradeoff_setting *setting, struct buffer *to);

/* Adds the setting of each keyspace and its obvious alternatives, unless they are among the first
 * `count`. Returns the new count, which is greater by TRADEOFF_ADDED_MAX at most. */
enum { TRADEOFF_ADDED_MAX = 4 * NODE_KEYSPACES_MAX };
uint32_t tradeoff_add_own_settings(const struct scenario *scenario,
                                   struct tradeoff_setting *settings, uint32_t count);

#endif
