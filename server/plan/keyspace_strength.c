#include "server/plan/keyspace_strength.h"

#include "engine/base/min_max.h"
#include "engine/base/text.h"

static_assert(KEYSPACE_ADDED == 6, "if the new setting is a guarantee, compare and combine it");

static bool loses_replicas(const struct keyspace_config *now, const struct keyspace_config *next) {
    return next->n < now->n ||
           (now->centres.count > 0 && !centres_equal(&now->centres, &next->centres));
}

bool keyspace_reads_see_all_writes(const struct keyspace_config *keyspace) {
    return keyspace->r + keyspace->w > keyspace->n ||
           (keyspace->r_place == QUORUM_LOCAL && keyspace->w_place == QUORUM_EACH) ||
           (keyspace->r_place == QUORUM_EACH && keyspace->w_place == QUORUM_LOCAL);
}

static bool loses_overlap(const struct keyspace_config *now, const struct keyspace_config *next) {
    return keyspace_reads_see_all_writes(now) && !keyspace_reads_see_all_writes(next);
}

/* Paxos reads the latest write, however few replicas it waits for. */
static bool lowers_r(const struct keyspace_config *now, const struct keyspace_config *next) {
    return !next->linearizable && (next->r < now->r || next->r_place < now->r_place);
}

static bool lowers_w(const struct keyspace_config *now, const struct keyspace_config *next) {
    return next->w < now->w || next->w_place < now->w_place;
}

/* A number does not say in which data centres the synced copies are. */
static bool lowers_dw(const struct keyspace_config *now, const struct keyspace_config *next) {
    if (now->dw_is_w)
        return !next->dw_is_w && (next->dw < next->w || next->w_place != QUORUM_ANYWHERE);
    return next->dw < now->dw;
}

bool keyspace_weakens(const struct keyspace_config *now, const struct keyspace_config *next,
                      struct buffer *names) {
    const struct {
        const char *name;
        bool is_weaker;
    } settings[] = {
        {"n", loses_replicas(now, next)},
        {"r", lowers_r(now, next)},
        {"w", lowers_w(now, next)},
        {"r + w > n", loses_overlap(now, next)},
        {"dw", lowers_dw(now, next)},
        {"pr", next->pr < now->pr && !next->linearizable},
        {"pw", (next->linearizable ? next->w : next->pw) < now->pw},
        {"sloppy", next->sloppy && !now->sloppy},
        {"strict", now->strict && !next->strict},
        {"siblings", now->siblings == KEYSPACE_ERROR && next->siblings != KEYSPACE_ERROR},
        {"atomicity", keyspace_allows_best_effort(next) && !keyspace_allows_best_effort(now)},
        {"linearizable", now->linearizable && !next->linearizable},
        {"survives_flush", now->survives_flush && !next->survives_flush},
    };
    buffer_clear(names);
    for (size_t i = 0; i < sizeof settings / sizeof *settings; i++) {
        if (!settings[i].is_weaker)
            continue;
        text_append(names, names->size > 0 ? ", " : "");
        text_append(names, settings[i].name);
    }
    return names->size > 0;
}

bool keyspace_spreads_further(const struct keyspace_config *now,
                              const struct keyspace_config *next) {
    bool spreads = next->centres.count == 0;
    for (uint32_t i = 0; i < next->centres.count; i++)
        spreads |= centres_n(&now->centres, next->centres.list[i].name) == 0;
    return spreads && now->centres.count > 0;
}

static uint8_t greater_quorum(uint8_t left, uint8_t right, uint8_t n) {
    return (uint8_t)min_u64(max_u64(left, right), n);
}

/* `local` and `each` mean something only with their own data centres, so they are taken whole. */
static void raise_quorums(struct keyspace_config *config, const struct keyspace_config *least) {
    if (config->centres.count == 0 && least->centres.count == 0) {
        config->n = (uint8_t)max_u64(config->n, least->n);
        config->r = greater_quorum(config->r, least->r, config->n);
        config->w = greater_quorum(config->w, least->w, config->n);
    } else if (least->centres.count > 0 && (loses_replicas(least, config) ||
                                            lowers_r(least, config) || lowers_w(least, config))) {
        config->n = least->n;
        config->centres = least->centres;
        config->home = least->home;
        config->r = least->r;
        config->r_place = least->r_place;
        config->w = least->w;
        config->w_place = least->w_place;
    }
    bool wants_w = config->dw_is_w || least->dw_is_w;
    config->dw = greater_quorum(config->dw, least->dw, config->n);
    config->dw_is_w = wants_w && config->dw <= config->w;
    config->pr = greater_quorum(config->pr, least->pr, config->n);
    config->pw = greater_quorum(config->pw, least->pw, config->n);
}

struct keyspace_config keyspace_strengthened(const struct keyspace_config *base,
                                             const struct keyspace_config *least) {
    struct keyspace_config config = *base;
    raise_quorums(&config, least);
    config.sloppy &= least->sloppy;
    config.strict |= least->strict;
    config.linearizable |= least->linearizable;
    config.survives_flush |= least->survives_flush;
    if (least->siblings == KEYSPACE_ERROR)
        config.siblings = KEYSPACE_ERROR;
    bool allows = keyspace_allows_best_effort(base) && keyspace_allows_best_effort(least);
    if (keyspace_allows_best_effort(&config) != allows)
        config.atomicity = allows ? ATOMICITY_BEST_EFFORT : ATOMICITY_REFUSE;
    /* Without texts, this only sets what `dw: w` and `linearizable` imply. */
    CHECK(keyspace_config_read(&config, &(struct keyspace_texts){0}, &(struct setting_problem){0}));
    return keyspace_config_raised(&config, true);
}
