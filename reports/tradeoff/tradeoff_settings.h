/* tradeoff_settings: one choice of N, R and W: what it guarantees, and what it is called.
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

/* Whether every read quorum meets every write quorum. That guarantees fresh reads only with
 * `sloppy: false`, because a fallback is in no other quorum (docs/guarantees.md). */
bool tradeoff_setting_overlaps(const struct tradeoff_setting *setting);
/* Whether R or W is `local` or `each`. */
bool tradeoff_setting_has_place(const struct tradeoff_setting *setting);
/* Whether `strict: true` would make its keys linearizable. */
bool tradeoff_setting_can_be_linearizable(const struct tradeoff_setting *setting);
/* How many copies of a write are synced before it is acknowledged. */
uint8_t tradeoff_setting_synced(const struct tradeoff_setting *setting);
/* Whether R and W are what `linearizable: true` makes them. */
bool tradeoff_setting_has_majorities(const struct tradeoff_setting *setting);
bool tradeoff_setting_equal(const struct tradeoff_setting *left,
                            const struct tradeoff_setting *right);
/* R and W may be words (quorum_word.h). False when either is a word, and no keyspace spreads N
 * replicas over data centres. */
bool tradeoff_setting_make(const struct scenario_cluster *cluster, uint8_t n, uint8_t r, uint8_t w,
                           struct tradeoff_setting *setting);
/* What the keyspace comes to in this cluster, which may have fewer machines than `n`. */
struct tradeoff_setting tradeoff_setting_of(const struct scenario_cluster *cluster,
                                            const struct keyspace_config *keyspace);
/* Gives a keyspace of a copy of the cluster this setting. */
void tradeoff_setting_apply(const struct tradeoff_setting *setting,
                            const struct scenario_cluster *cluster, struct keyspace_config *to);
/* "R=local W=2 DW=2"; with `sign` and `gap` empty, "RlocalW2DW2". */
void tradeoff_setting_append(const struct tradeoff_setting *setting, const char *sign,
                             const char *gap, struct buffer *to);

/* Whether the scenario describes keyspaces, itself or by a node's file. */
bool tradeoff_has_keyspaces(const struct scenario *scenario);
/* Adds the setting of each such keyspace and its obvious alternatives, unless they are among the
 * first `count`. Returns the new count, which is greater by TRADEOFF_ADDED_MAX at most. */
enum { TRADEOFF_ADDED_MAX = 4 * NODE_KEYSPACES_MAX };
uint32_t tradeoff_add_own_settings(const struct scenario *scenario,
                                   struct tradeoff_setting *settings, uint32_t count);

#endif
