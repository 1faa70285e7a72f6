#include "engine/data/keyspace_config.h"

#include "engine/base/min_max.h"
#include "engine/base/text.h"

#define AS_ROW(...) SETTING_AS_ROW(keyspace_config, __VA_ARGS__)
static const struct setting_row ROWS[] = {KEYSPACE_SETTINGS(AS_ROW)};
const struct setting_table KEYSPACE_TABLE = SETTING_TABLE(ROWS);

#define AS_RULE(X, since, change, ...) {since, change},
static const struct {
    uint32_t since;
    enum keyspace_change change;
} RULES[] = {KEYSPACE_ROWS(AS_RULE, )};

enum { ROW_COUNT = sizeof ROWS / sizeof ROWS[0], FIRST_ADDED = ROW_COUNT - KEYSPACE_ADDED };

/* --- reading ---------------------------------------------------------------------------------- */

struct keyspace_config keyspace_config_default(void) {
    struct keyspace_config config = {0};
    settings_reset(&KEYSPACE_TABLE, &config);
    keyspace_take_stored_dw(&config, DW_STORED_AS_W);
    config.omits_dw = config.omits_sloppy = true;
    return config;
}

/* For another n: `local` and `each` stay what they are while there are data centres, and a number
 * becomes more than half. */
static void keep_quorum(const struct keyspace_config *config, uint8_t *quorum,
                        enum quorum_place *place) {
    if (config->centres.count == 0)
        *place = QUORUM_ANYWHERE;
    *quorum =
        *place == QUORUM_ANYWHERE ? most_of(config->n) : centres_quorum(&config->centres, *place);
}

/* A number, or one for each data centre. */
static bool read_replicas(struct keyspace_config *config, const char *text,
                          struct setting_problem *problem) {
    const struct keyspace_texts only_n = {.n = text};
    if (text == NULL)
        return true;
    config->centres = (struct centres){0};
    if (memchr(text, ':', strlen(text)) == NULL) {
        if (!settings_read(&KEYSPACE_TABLE, &only_n, config, problem))
            return false;
    } else if (centres_parse(bytes_of_text(text), &config->centres)) {
        config->n = (uint8_t)centres_total(&config->centres);
    } else {
        problem->key = "n";
        text_append(&problem->why, "'");
        text_append(&problem->why, text);
        text_append(&problem->why, "' does not give each data centre a number, 1 to 15 together: "
                                   "write for instance {east: 3, west: 2}");
        return false;
    }
    keep_quorum(config, &config->r, &config->r_place);
    keep_quorum(config, &config->w, &config->w_place);
    if (!keyspace_home_is_sound(config))
        config->home = (struct bytes){0};
    return true;
}

/* A word instead of a number. Then there is no text left to read. */
static bool read_quorum(const struct keyspace_config *config, const char *key, const char **text,
                        uint8_t *quorum, enum quorum_place *place,
                        struct setting_problem *problem) {
    static const char *const WORDS[] = {
        [QUORUM_ANYWHERE] = "all", [QUORUM_LOCAL] = "local", [QUORUM_EACH] = "each"};
    if (*text == NULL)
        return true;
    *place = QUORUM_ANYWHERE;
    int word = 0;
    while (word < QUORUM_PLACES && !bytes_equal(bytes_of_text(*text), bytes_of_text(WORDS[word])))
        word++;
    if (word == QUORUM_PLACES)
        return true;
    if (word != QUORUM_ANYWHERE && config->centres.count == 0) {
        problem->key = key;
        text_append(&problem->why, *text);
        text_append(&problem->why, " needs an n for each data centre, as {east: 3, west: 2}");
        return false;
    }
    *place = (enum quorum_place)word;
    *quorum = word == QUORUM_ANYWHERE ? config->n : centres_quorum(&config->centres, *place);
    *text = NULL;
    return true;
}

/* The word `w` instead of a number. Then there is no text left to read. */
static void read_dw(struct keyspace_config *config, const char **text) {
    if (*text == NULL)
        return;
    config->omits_dw = false;
    config->dw_is_w = bytes_equal(bytes_of_text(*text), bytes_of_text("w"));
    if (config->dw_is_w)
        *text = NULL;
}

/* --- what `strict` implies */

/* `r: local` gives the overlap up on purpose: its promises end at the data centre, and `w: local`
 * keeps them. */
static bool lacks_overlap(const struct keyspace_config *config) {
    return config->r + config->w <= config->n && config->r_place != QUORUM_LOCAL;
}

static bool has_minority_w(const struct keyspace_config *config) {
    bool are_local = config->r_place == QUORUM_LOCAL && config->w_place == QUORUM_LOCAL;
    return 2 * config->w <= config->n && !are_local;
}

static void imply_strict(struct keyspace_config *config, const struct keyspace_texts *texts) {
    bool sets_quorum = texts->strict != NULL || texts->n != NULL || texts->w != NULL;
    if (texts->strict != NULL && texts->sloppy == NULL)
        config->sloppy = false;
    if (sets_quorum && texts->dw == NULL && config->dw < config->w)
        keyspace_take_stored_dw(config, DW_STORED_AS_W);
}

static bool contradicts(struct setting_problem *problem, const char *key, const char *why) {
    problem->key = key;
    text_append(&problem->why, why);
    return false;
}

bool keyspace_strict_is_sound(const struct keyspace_config *config,
                              struct setting_problem *problem) {
    if (!config->strict)
        return true;
    if (config->sloppy)
        return contradicts(problem, "sloppy",
                           "a strict keyspace has no fallbacks, because reads would miss their "
                           "writes: leave this out");
    if (has_minority_w(config))
        return contradicts(problem, "w",
                           "a strict keyspace needs more than half of n, or clocks would order its "
                           "writes: raise w");
    if (lacks_overlap(config))
        return contradicts(problem, "r",
                           "a strict keyspace needs r + w > n, or reads would miss writes: raise r "
                           "or w");
    return config->dw >= config->w ||
           contradicts(problem, "dw",
                       "a strict keyspace syncs every copy that a write waits for, or a power loss "
                       "would take writes back: leave this out");
}

/* --- what `linearizable` implies */

#define IMPLIED_SETTINGS(X) X(r) X(w) X(dw) X(pr) X(pw) X(sloppy) X(strict) X(siblings)

static struct keyspace_config with_implied(struct keyspace_config config) {
    config.r = config.w = config.dw = most_of(config.n);
    config.r_place = config.w_place = QUORUM_ANYWHERE;
    config.dw_is_w = config.omits_dw = config.omits_sloppy = false;
    config.pr = config.pw = 0;
    config.sloppy = false;
    config.strict = true;
    config.siblings = KEYSPACE_WINNER;
    return config;
}

const char *keyspace_linearizable_fault(const struct keyspace_config *config) {
    struct keyspace_config implied = with_implied(*config);
    return !config->linearizable || keyspace_configs_are_equal(config, &implied)
               ? NULL
               : "it is linearizable, so it must be strict and not sloppy, with majorities for r, "
                 "w and dw, no pr or pw, and `siblings: winner`";
}

/* What the texts leave out follows from the mode. What they give must agree with it. */
static bool imply(struct keyspace_config *config, const struct keyspace_texts *texts,
                  struct setting_problem *problem) {
    struct keyspace_config implied = with_implied(*config);
    const char *key = NULL;
#define AS_COMPARISON(name) key = texts->name != NULL && config->name != implied.name ? #name : key;
    IMPLIED_SETTINGS(AS_COMPARISON)
#undef AS_COMPARISON
    key = texts->r != NULL && config->r_place != QUORUM_ANYWHERE ? "r" : key;
    key = texts->w != NULL && config->w_place != QUORUM_ANYWHERE ? "w" : key;
    if (key != NULL) {
        problem->key = key;
        text_append(&problem->why, "a linearizable keyspace is strict, not sloppy, has no siblings "
                                   "and waits for most of all its replicas: leave this out");
        return false;
    }
    *config = implied;
    return true;
}

struct keyspace_config keyspace_config_of_locks(void) {
    struct keyspace_config config = keyspace_config_default();
    config.name = bytes_of_text("cas");
    config.prefix = bytes_of_text("cas:");
    config.linearizable = config.survives_flush = config.new_clusters_only = true;
    config.atomicity = ATOMICITY_BEST_EFFORT;
    return with_implied(config);
}

bool keyspace_prefix_is_plain(const struct keyspace_config *config,
                              struct setting_problem *problem) {
    struct bytes prefix = config->prefix;
    const uint8_t *star = prefix.size == 0 ? NULL : memchr(prefix.data, '*', prefix.size);
    if (star == NULL)
        return true;
    problem->key = "prefix";
    text_append(&problem->why, "'");
    buffer_append(&problem->why, prefix);
    text_append(&problem->why, "' is a pattern, but a prefix is the plain beginning of its keys: "
                               "write '");
    buffer_append(&problem->why, bytes_slice(prefix, 0, (size_t)(star - prefix.data)));
    text_append(&problem->why, "'");
    return false;
}

bool keyspace_config_read(struct keyspace_config *config, const struct keyspace_texts *texts,
                          struct setting_problem *problem) {
    struct keyspace_texts rest = *texts;
    if (!read_replicas(config, texts->n, problem) ||
        !read_quorum(config, "r", &rest.r, &config->r, &config->r_place, problem) ||
        !read_quorum(config, "w", &rest.w, &config->w, &config->w_place, problem))
        return false;
    rest.n = NULL;
    read_dw(config, &rest.dw);
    config->omits_sloppy &= texts->sloppy == NULL;
    if (config->linearizable && texts->n != NULL)
        config->dw = most_of(config->n);
    if (!settings_read(&KEYSPACE_TABLE, &rest, config, problem))
        return false;
    if (!keyspace_home_is_sound(config))
        return contradicts(
            problem, "home",
            "must be one of the data centres in n, as east is in {east: 3, west: 2}");
    if (config->dw_is_w)
        config->dw = config->w;
    if (config->strict && !config->linearizable)
        imply_strict(config, texts);
    return !config->linearizable || imply(config, texts, problem);
}

static struct plain_terms plain_terms_of(const struct keyspace_config *config) {
#define AS_MEMBER(name) .name = (uint8_t)config->name,
    struct plain_terms terms = {IMPLIED_SETTINGS(AS_MEMBER) AS_MEMBER(n) AS_MEMBER(r_place)
                                    AS_MEMBER(w_place)};
#undef AS_MEMBER
    terms.dw = keyspace_stored_dw(config);
    return terms;
}

/* If the replicas have changed meanwhile, the quorums follow as they would have then. */
static void restore(struct keyspace_config *config) {
    const struct plain_terms former = config->former;
#define AS_ASSIGNMENT(name) config->name = former.name;
    IMPLIED_SETTINGS(AS_ASSIGNMENT)
#undef AS_ASSIGNMENT
    config->r_place = former.r_place;
    config->w_place = former.w_place;
    if (former.n != config->n || config->r_place != QUORUM_ANYWHERE)
        keep_quorum(config, &config->r, &config->r_place);
    if (former.n != config->n || config->w_place != QUORUM_ANYWHERE)
        keep_quorum(config, &config->w, &config->w_place);
    keyspace_take_stored_dw(config, former.dw);
    config->dw = (uint8_t)min_u32(config->dw, config->n);
    config->pr = (uint8_t)min_u32(config->pr, config->n);
    config->pw = (uint8_t)min_u32(config->pw, config->n);
    config->linearizable = false;
    config->former = (struct plain_terms){0};
}

bool keyspace_config_change(struct keyspace_config *config, const struct keyspace_texts *texts,
                            struct setting_problem *problem) {
    struct keyspace_config wanted = *config;
    const struct keyspace_texts only_mode = {.linearizable = texts->linearizable};
    if (!settings_read(&KEYSPACE_TABLE, &only_mode, &wanted, problem))
        return false;
    if (wanted.linearizable && !config->linearizable)
        config->former = plain_terms_of(config);
    else if (!wanted.linearizable && config->former.n != 0)
        restore(config);
    return keyspace_config_read(config, texts, problem);
}

void keyspace_config_shrink(struct keyspace_config *config, const struct centres *centres) {
    config->centres = *centres;
    config->n = (uint8_t)centres_total(centres);
    if (!keyspace_home_is_sound(config))
        config->home = (struct bytes){0};
    keep_quorum(config, &config->r, &config->r_place);
    keep_quorum(config, &config->w, &config->w_place);
    config->dw = config->dw_is_w ? config->w : (uint8_t)min_u32(config->dw, config->n);
    config->pr = (uint8_t)min_u32(config->pr, config->n);
    config->pw = (uint8_t)min_u32(config->pw, config->n);
    if (config->linearizable)
        *config = with_implied(*config);
}

void keyspace_append_value(struct buffer *to, const struct setting_row *row,
                           const struct keyspace_config *keyspace) {
    enum quorum_place place = row->at == offsetof(struct keyspace_config, r)   ? keyspace->r_place
                              : row->at == offsetof(struct keyspace_config, w) ? keyspace->w_place
                                                                               : QUORUM_ANYWHERE;
    if (place != QUORUM_ANYWHERE)
        text_append(to, place == QUORUM_LOCAL ? "local" : "each");
    else if (row->at == offsetof(struct keyspace_config, n) && keyspace->centres.count > 0)
        centres_append(to, &keyspace->centres);
    else if (row->at == offsetof(struct keyspace_config, dw) && keyspace->dw_is_w)
        text_append(to, "w");
    else
        setting_append_value(to, row, keyspace);
}

/* --- clusters of release 0.9 ------------------------------------------------------------------ */

struct keyspace_config keyspace_config_of_old_cluster(const struct keyspace_config *config) {
    struct keyspace_config old = *config;
    keyspace_take_stored_dw(&old, config->omits_dw ? 0 : config->dw);
    old.sloppy |= config->strict && config->omits_sloppy;
    old.home = (struct bytes){0};
    return old;
}

static void raise_plain(struct keyspace_config *config, bool keeps_dw) {
    if (config->strict && has_minority_w(config)) {
        config->w = most_of(config->n);
        config->w_place = QUORUM_ANYWHERE;
    }
    if (config->strict && lacks_overlap(config)) {
        config->r = (uint8_t)(config->n - config->w + 1);
        config->r_place = QUORUM_ANYWHERE;
    }
    config->sloppy &= !config->strict;
    bool is_too_low = config->strict ? config->dw < config->w : config->dw == 0 && !keeps_dw;
    if (is_too_low)
        keyspace_take_stored_dw(config, DW_STORED_AS_W);
}

struct keyspace_config keyspace_config_raised(const struct keyspace_config *config, bool keeps_dw) {
    struct keyspace_config raised = *config, plain = *config;
    if (!config->linearizable) {
        raise_plain(&raised, keeps_dw);
    } else if (config->former.n != 0) {
        restore(&plain);
        raise_plain(&plain, keeps_dw);
        raised.former = plain_terms_of(&plain);
    }
    return raised;
}

/* --- changes ---------------------------------------------------------------------------------- */

static bool are_equal(const struct keyspace_config *left, const struct keyspace_config *right,
                      bool only_promises) {
    for (uint32_t i = 0; i < ROW_COUNT; i++) {
        bool counts = !only_promises || RULES[i].change != CHANGE_AT_ONCE;
        if (counts && !setting_is_equal(&ROWS[i], left, right))
            return false;
    }
    return left->r_place == right->r_place && left->w_place == right->w_place &&
           left->dw_is_w == right->dw_is_w && centres_equal(&left->centres, &right->centres);
}

bool keyspace_configs_are_equal(const struct keyspace_config *left,
                                const struct keyspace_config *right) {
    return are_equal(left, right, false);
}

bool keyspace_promises_are_equal(const struct keyspace_config *left,
                                 const struct keyspace_config *right) {
    return are_equal(left, right, true);
}

static bool follows_after(uint32_t index, const struct keyspace_config *before,
                          const struct keyspace_config *after, bool is_joint) {
    switch (RULES[index].change) {
    case CHANGE_AT_ONCE:
        return true;
    case CHANGE_WHEN_JOINT:
        return is_joint;
    case CHANGE_TO_LESS:
        return setting_number(&ROWS[index], after) < setting_number(&ROWS[index], before);
    case CHANGE_TO_GREATER:
        return setting_number(&ROWS[index], after) > setting_number(&ROWS[index], before);
    }
    CHECK_UNREACHABLE("a row has one of the rules");
}

struct keyspace_config keyspace_config_in_change(const struct keyspace_config *before,
                                                 const struct keyspace_config *after,
                                                 bool is_joint) {
    struct keyspace_config config = is_joint ? *after : *before;
    for (uint32_t i = 0; i < ROW_COUNT; i++) {
        const void *from = follows_after(i, before, after, is_joint) ? after : before;
        memcpy((uint8_t *)&config + ROWS[i].at, (const uint8_t *)from + ROWS[i].at, ROWS[i].size);
    }
    return config;
}

/* --- the added rows --------------------------------------------------------------------------- */

const struct setting_row *keyspace_added_row(uint32_t number) {
    CHECK(number < KEYSPACE_ADDED);
    return &ROWS[FIRST_ADDED + number];
}

bool keyspace_sets_added(const struct keyspace_config *config, uint32_t number) {
    static const struct keyspace_config ZERO;
    return !setting_is_equal(keyspace_added_row(number), config, &ZERO);
}

uint32_t keyspace_added_since(uint32_t number) {
    CHECK(number < KEYSPACE_ADDED);
    return RULES[FIRST_ADDED + number].since;
}
