/* A row as lines of a node's file, and as the commands that change a running cluster. */
#include "engine/base/text.h"
#include "harness/scenario/name_set.h"
#include "harness/scenario/scenario_file.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"

static bool differs(const struct setting_row *setting, const struct keyspace_config *left,
                    const struct keyspace_config *right) {
    struct buffer one = {0}, other = {0};
    keyspace_append_value(&one, setting, left);
    keyspace_append_value(&other, setting, right);
    bool is_equal = bytes_equal(buffer_bytes(&one), buffer_bytes(&other));
    buffer_deinit(&one);
    buffer_deinit(&other);
    return !is_equal;
}

/* Whether it must be named to make `keyspace` of `before`. */
static bool is_named(const struct setting_row *setting, const struct keyspace_config *keyspace,
                     const struct keyspace_config *before) {
    if (keyspace->linearizable && name_set_has_term("r w dw sloppy strict", setting->key))
        return false;
    /* To turn `linearizable` off brings back former values, which nobody here knows. */
    if (before->linearizable && name_set_has_term("dw pr pw sloppy strict", setting->key))
        return true;
    return name_set_has_term("n r w", setting->key) || differs(setting, keyspace, before);
}

static void append_yaml_bytes(struct bytes text, struct buffer *to) {
    struct buffer ended = {0};
    buffer_append(&ended, text);
    buffer_put_u8(&ended, 0);
    append_yaml_text(to, (const char *)ended.data);
    buffer_deinit(&ended);
}

static void append_yaml_value(const struct setting_row *setting,
                              const struct keyspace_config *keyspace, struct buffer *to) {
    const struct centres *centres = &keyspace->centres;
    if (centres->count > 0 && strcmp(setting->key, "n") == 0) {
        for (uint32_t i = 0; i < centres->count; i++) {
            text_append(to, i == 0 ? "{" : ", ");
            append_yaml_bytes(centres->list[i].name, to);
            append_format(to, ": %u", centres->list[i].n);
        }
        text_append(to, "}");
        return;
    }
    struct buffer value = {0};
    keyspace_append_value(&value, setting, keyspace);
    append_yaml_bytes(buffer_bytes(&value), to);
    buffer_deinit(&value);
}

static void append_entry(const struct keyspace_config *keyspace, struct buffer *to) {
    const struct keyspace_config usual = keyspace_config_default();
    for (uint32_t i = 0; i < KEYSPACE_TABLE.count; i++) {
        const struct setting_row *setting = &KEYSPACE_TABLE.rows[i];
        if (i > 0 && !is_named(setting, keyspace, &usual))
            continue;
        append_format(to, "%s%s: ", i == 0 ? "  - {" : ", ", setting->key);
        append_yaml_value(setting, keyspace, to);
    }
    text_append(to, "}\n");
}

/* A node's file that names keyspaces loses the one for locks, which a file without any has. */
static bool lacks_locks(const struct scenario *scenario) {
    const struct cluster_file *cluster = scenario->file->cluster;
    return scenario->cluster.node.keyspace_count == 1 &&
           (cluster == NULL || (cluster->keyspace == NULL && cluster->keyspaces_count == 0));
}

void tradeoff_append_config(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                            struct buffer *to) {
    const struct scenario_cluster *cluster = &tradeoff->scenario->cluster;
    const struct keyspace_config locks = keyspace_config_of_locks();
    text_append(to, "keyspaces:\n");
    for (uint32_t i = 0; i < cluster->node.keyspace_count; i++) {
        bool is_subject = &cluster->keyspaces[i] == tradeoff_subject(tradeoff->scenario);
        append_entry(is_subject ? &row->keyspace : &cluster->keyspaces[i], to);
    }
    if (lacks_locks(tradeoff->scenario))
        append_entry(&locks, to);
}

static void append_word(struct buffer *word, struct buffer *to) {
    buffer_put_u8(word, 0);
    text_append(to, " ");
    append_shell_word(to, (const char *)word->data);
    buffer_clear(word);
}

void tradeoff_append_command(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                             struct buffer *to) {
    struct buffer word = {0};
    text_append(to, "dunlin cluster keyspace");
    if (!keyspace_is_default(&row->keyspace)) {
        buffer_append(&word, row->keyspace.name);
        append_word(&word, to);
    }
    for (uint32_t i = 0; i < KEYSPACE_TABLE.count; i++) {
        const struct setting_row *setting = &KEYSPACE_TABLE.rows[i];
        if (!is_named(setting, &row->keyspace, tradeoff_subject(tradeoff->scenario)))
            continue;
        append_format(&word, "%s=", setting->key);
        keyspace_append_value(&word, setting, &row->keyspace);
        append_word(&word, to);
    }
    buffer_deinit(&word);
}

/* A node refuses to start if the keyspaces in its file are ahead of its cluster's. */
void tradeoff_append_steps(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                           struct buffer *to) {
    text_append(to, "# For a new cluster, in the file of every node:\n");
    tradeoff_append_config(tradeoff, row, to);
    if (row->is_in_use)
        return;
    text_append(to,
                "\n# For an existing cluster, edit no file: plan, review and commit the change.\n"
                "# Add your --address and login. The setting is in force when the commit ends.\n");
    tradeoff_append_command(tradeoff, row, to);
    text_append(to, "\ndunlin cluster plan\ndunlin cluster commit --wait\n");
}
