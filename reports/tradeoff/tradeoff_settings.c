#include "reports/tradeoff/tradeoff_settings.h"

#include "harness/scenario/quorum_word.h"
#include "server/text/quoting.h"

enum keyspace_mode tradeoff_mode_of(const struct keyspace_config *keyspace) {
    if (keyspace->linearizable)
        return MODE_LINEARIZABLE;
    return keyspace->sloppy ? MODE_SLOPPY : keyspace->strict ? MODE_STRICT : MODE_NOT_SLOPPY;
}

const struct keyspace_config *tradeoff_subject(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (client_group_is_load(&scenario->groups[i]))
            return scenario_keyspace_at(&scenario->cluster,
                                        scenario_scope_of(&scenario->groups[i]));
    }
    return scenario_keyspace_of(&scenario->cluster, (struct bytes){0});
}

bool tradeoff_setting_has_place(const struct tradeoff_setting *setting) {
    return setting->r_place != QUORUM_ANYWHERE || setting->w_place != QUORUM_ANYWHERE;
}

uint8_t tradeoff_setting_synced(const struct tradeoff_setting *setting) {
    return setting->dw_is_w ? setting->w : setting->dw;
}

bool tradeoff_setting_equal(const struct tradeoff_setting *left,
                            const struct tradeoff_setting *right) {
    return left->n == right->n && left->r == right->r && left->w == right->w &&
           tradeoff_setting_synced(left) == tradeoff_setting_synced(right) &&
           left->pr == right->pr && left->pw == right->pw && left->r_place == right->r_place &&
           left->w_place == right->w_place;
}

static uint8_t at_most(uint8_t number, uint32_t most) {
    return number < most ? number : (uint8_t)most;
}

/* How a keyspace spreads so many replicas; no entry: none does. The subject comes first. */
static struct centres centres_of(const struct scenario *scenario, uint8_t n) {
    const struct scenario_cluster *cluster = &scenario->cluster;
    struct centres centres = tradeoff_subject(scenario)->centres;
    for (uint32_t i = 0; i < cluster->node.keyspace_count && centres_total(&centres) != n; i++)
        centres = cluster->keyspaces[i].centres;
    return centres_total(&centres) == n ? centres : (struct centres){0};
}

bool tradeoff_setting_make(const struct scenario *scenario, uint8_t n, uint8_t r, uint8_t w,
                           struct tradeoff_setting *setting) {
    struct centres centres = centres_of(scenario, n);
    *setting = (struct tradeoff_setting){
        .n = n, .r = r, .w = w, .r_place = quorum_word_place(r), .w_place = quorum_word_place(w)};
    /* A cache is compared with other settings that do not sync, unless its need asks for more. */
    setting->dw_is_w = tradeoff_subject(scenario)->dw > 0 ||
                       (scenario->tradeoff.guarantees & GUARANTEE_BIT(SURVIVES_POWER_LOSS)) != 0;
    if (setting->r_place != QUORUM_ANYWHERE)
        setting->r = centres_quorum(&centres, setting->r_place);
    if (setting->w_place != QUORUM_ANYWHERE)
        setting->w = centres_quorum(&centres, setting->w_place);
    return centres.count > 0 || !tradeoff_setting_has_place(setting);
}

struct tradeoff_setting tradeoff_setting_of(const struct scenario_cluster *cluster,
                                            const struct keyspace_config *keyspace) {
    uint8_t n = at_most(keyspace->n, cluster->machine_count);
    bool dw_is_w =
        keyspace->dw_is_w || (keyspace->dw == keyspace->w && keyspace->w_place == QUORUM_ANYWHERE);
    return (struct tradeoff_setting){.n = n,
                                     .r = at_most(keyspace->r, n),
                                     .w = at_most(keyspace->w, n),
                                     .dw = dw_is_w ? 0 : at_most(keyspace->dw, n),
                                     .dw_is_w = dw_is_w,
                                     .pr = at_most(keyspace->pr, n),
                                     .pw = at_most(keyspace->pw, n),
                                     .r_place = keyspace->r_place,
                                     .w_place = keyspace->w_place};
}

static bool make_linearizable(const struct tradeoff_setting *setting, struct keyspace_config *to) {
    struct setting_problem problem = {0};
    bool is_valid =
        keyspace_config_read(to, &(struct keyspace_texts){.linearizable = "true"}, &problem);
    CHECK(is_valid);
    return setting->r == to->r && setting->w == to->w && !tradeoff_setting_has_place(setting) &&
           setting->pr + setting->pw == 0;
}

static bool make_strict(struct keyspace_config *to) {
    struct setting_problem problem = {0};
    to->strict = true;
    if (to->dw < to->w)
        keyspace_take_stored_dw(to, DW_STORED_AS_W);
    bool is_sound = keyspace_strict_is_sound(to, &problem);
    buffer_deinit(&problem.why);
    return is_sound;
}

bool tradeoff_setting_apply(const struct tradeoff_setting *setting, enum keyspace_mode mode,
                            const struct scenario *scenario, struct keyspace_config *to) {
    to->n = setting->n;
    to->r = setting->r;
    to->w = setting->w;
    to->dw = tradeoff_setting_synced(setting);
    to->dw_is_w = setting->dw_is_w;
    to->pr = setting->pr;
    to->pw = setting->pw;
    to->r_place = setting->r_place;
    to->w_place = setting->w_place;
    to->centres = centres_of(scenario, setting->n);
    if (!keyspace_home_is_sound(to))
        to->home = (struct bytes){0};
    to->sloppy = mode == MODE_SLOPPY;
    to->strict = to->linearizable = false;
    if (mode == MODE_LINEARIZABLE)
        return make_linearizable(setting, to);
    return mode != MODE_STRICT || make_strict(to);
}

void tradeoff_setting_append(const struct tradeoff_setting *setting, struct buffer *to) {
    const struct {
        const char *name;
        uint8_t number;
        enum quorum_place place;
    } parts[] = {{"R", setting->r, setting->r_place},
                 {"W", setting->w, setting->w_place},
                 {"DW", setting->dw, QUORUM_ANYWHERE},
                 {"PR", setting->pr, QUORUM_ANYWHERE},
                 {"PW", setting->pw, QUORUM_ANYWHERE}};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (parts[i].number == 0)
            continue;
        append_format(to, "%s%s=", i == 0 ? "" : " ", parts[i].name);
        if (parts[i].place == QUORUM_ANYWHERE)
            append_format(to, "%u", parts[i].number);
        else
            append_format(to, "%s", parts[i].place == QUORUM_LOCAL ? "local" : "each");
    }
}

static uint32_t add(struct tradeoff_setting *settings, uint32_t count,
                    const struct tradeoff_setting *setting) {
    for (uint32_t i = 0; i < count; i++) {
        if (tradeoff_setting_equal(&settings[i], setting))
            return count;
    }
    settings[count] = *setting;
    return count + 1;
}

uint32_t tradeoff_add_own_settings(const struct scenario *scenario,
                                   struct tradeoff_setting *settings, uint32_t count) {
    const struct scenario_cluster *cluster = &scenario->cluster;
    for (uint32_t i = 0; i < cluster->node.keyspace_count; i++) {
        const struct centres *centres = &cluster->keyspaces[i].centres;
        struct tradeoff_setting setting = tradeoff_setting_of(cluster, &cluster->keyspaces[i]);
        count = add(settings, count, &setting);
        /* Majorities overlap, so there is always one alternative with a guarantee. */
        setting.r = most_of(setting.n);
        setting.w = setting.w > setting.r ? setting.w : setting.r;
        setting.r_place = setting.w_place = QUORUM_ANYWHERE;
        count = add(settings, count, &setting);
        for (int place = QUORUM_LOCAL; centres->count > 0 && place <= QUORUM_EACH; place++) {
            setting.r_place = QUORUM_LOCAL;
            setting.w_place = (enum quorum_place)place;
            setting.r = centres_quorum(centres, setting.r_place);
            setting.w = centres_quorum(centres, setting.w_place);
            count = add(settings, count, &setting);
        }
    }
    return count;
}
