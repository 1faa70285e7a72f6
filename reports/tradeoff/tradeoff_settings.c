#include "reports/tradeoff/tradeoff_settings.h"

#include "harness/scenario/quorum_word.h"
#include "harness/scenario/scenario_file.h"
#include "server/text/quoting.h"

bool tradeoff_setting_overlaps(const struct tradeoff_setting *setting) {
    return setting->r + setting->w > setting->n ||
           (setting->r_place == QUORUM_LOCAL && setting->w_place == QUORUM_EACH) ||
           (setting->r_place == QUORUM_EACH && setting->w_place == QUORUM_LOCAL);
}

bool tradeoff_setting_has_place(const struct tradeoff_setting *setting) {
    return setting->r_place != QUORUM_ANYWHERE || setting->w_place != QUORUM_ANYWHERE;
}

bool tradeoff_setting_can_be_linearizable(const struct tradeoff_setting *setting) {
    return setting->r + setting->w > setting->n && 2 * setting->w > setting->n &&
           setting->r_place != QUORUM_LOCAL;
}

uint8_t tradeoff_setting_synced(const struct tradeoff_setting *setting) {
    return setting->dw_is_w ? setting->w : setting->dw;
}

bool tradeoff_setting_has_majorities(const struct tradeoff_setting *setting) {
    return setting->r == setting->n / 2 + 1 && setting->w == setting->r &&
           !tradeoff_setting_has_place(setting) && setting->pr + setting->pw == 0;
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

/* How a keyspace spreads so many replicas; no entry: none does. */
static struct centres centres_of(const struct scenario_cluster *cluster, uint8_t n) {
    struct centres centres = {0};
    for (uint32_t i = 0; i < cluster->node.keyspace_count; i++) {
        if (centres_total(&cluster->keyspaces[i].centres) == n)
            centres = cluster->keyspaces[i].centres;
    }
    return centres;
}

bool tradeoff_setting_make(const struct scenario_cluster *cluster, uint8_t n, uint8_t r, uint8_t w,
                           struct tradeoff_setting *setting) {
    struct centres centres = centres_of(cluster, n);
    *setting = (struct tradeoff_setting){
        .n = n, .r = r, .w = w, .r_place = quorum_word_place(r), .w_place = quorum_word_place(w)};
    /* The settings of a cache are compared with others that do not sync. */
    setting->dw_is_w = cluster->keyspaces[0].dw > 0;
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
        keyspace->dw_is_w || (keyspace->dw == keyspace->w && keyspace->w_place == QUORUM_ANYWHERE &&
                              cluster->keyspaces[0].dw > 0);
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

void tradeoff_setting_apply(const struct tradeoff_setting *setting,
                            const struct scenario_cluster *cluster, struct keyspace_config *to) {
    to->n = setting->n;
    to->r = setting->r;
    to->w = setting->w;
    to->dw = tradeoff_setting_synced(setting);
    to->dw_is_w = setting->dw_is_w;
    to->pr = setting->pr;
    to->pw = setting->pw;
    to->r_place = setting->r_place;
    to->w_place = setting->w_place;
    to->centres = centres_of(cluster, setting->n);
}

void tradeoff_setting_append(const struct tradeoff_setting *setting, const char *sign,
                             const char *gap, struct buffer *to) {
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
        append_format(to, "%s%s%s", i == 0 ? "" : gap, parts[i].name, sign);
        if (parts[i].place == QUORUM_ANYWHERE)
            append_format(to, "%u", parts[i].number);
        else
            append_format(to, "%s", parts[i].place == QUORUM_LOCAL ? "local" : "each");
    }
}

bool tradeoff_has_keyspaces(const struct scenario *scenario) {
    const struct cluster_file *cluster = scenario->file->cluster;
    return cluster != NULL && (cluster->keyspace != NULL || cluster->keyspaces_count > 0);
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
    for (uint32_t i = 0; tradeoff_has_keyspaces(scenario) && i < cluster->node.keyspace_count;
         i++) {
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
