#include "server/tools/init_model.h"

#include "engine/base/text.h"
#include "server/daemon/config/daemon_rows.h"
#include "server/text/quoting.h"
#include "server/yaml/config_document.h"
#include "server/yaml/config_reader.h"

#include <dirent.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>

static const char *const NOT_SHARED[] = {"node", "tls", "join", "members", "keyspaces"};

/* --- the settings ----------------------------------------------------------------------------- */

static bool is_shared(const char *key) {
    for (size_t i = 0; i < sizeof NOT_SHARED / sizeof NOT_SHARED[0]; i++) {
        if (strcmp(key, NOT_SHARED[i]) == 0)
            return false;
    }
    for (size_t i = 0; i < DAEMON_ROW_COUNT; i++) {
        if (strcmp(key, DAEMON_ROWS[i].setting.key) == 0)
            return (DAEMON_ROWS[i].traits & DAEMON_OWN) == 0;
    }
    return true;
}

static int append_emitted(void *to, unsigned char *text, size_t size) {
    buffer_append(to, bytes_of(text, size));
    return 1;
}

/* The text has passed config_file_load(). Its aliases are resolved, and its comments are lost. */
static void append_shared(struct buffer *to, struct bytes text) {
    yaml_document_t document;
    CHECK(config_document_load(text, &document, &(struct config_problem){0}));
    yaml_node_t *root = yaml_document_get_root_node(&document);
    yaml_node_pair_t *first = root->data.mapping.pairs.start, *kept = first;
    for (const yaml_node_pair_t *pair = first; pair < root->data.mapping.pairs.top; pair++) {
        const yaml_node_t *key = yaml_document_get_node(&document, pair->key);
        if (is_shared((const char *)key->data.scalar.value))
            *kept++ = *pair;
    }
    root->data.mapping.pairs.top = kept;
    root->data.mapping.style = YAML_BLOCK_MAPPING_STYLE;
    if (kept == first) {
        yaml_document_delete(&document);
        return;
    }
    yaml_emitter_t emitter;
    CHECK(yaml_emitter_initialize(&emitter) != 0);
    yaml_emitter_set_output(&emitter, append_emitted, to);
    yaml_emitter_set_unicode(&emitter, 1);
    yaml_emitter_set_width(&emitter, -1);
    CHECK(yaml_emitter_dump(&emitter, &document) != 0); /* which deletes the document */
    yaml_emitter_delete(&emitter);
}

/* --- the nodes -------------------------------------------------------------------------------- */

static const char *name_of(const struct config_file *file) {
    return file->node != NULL ? file->node : "n1";
}

/* Its own node first. */
static void add_nodes_of(struct init_plan *plan, const struct config_file *file) {
    const char *address = file->advertise;
    const struct member_file *own = NULL;
    for (uint32_t i = 0; i < file->members_count; i++) {
        if (strcmp(file->members[i].name, name_of(file)) == 0)
            own = &file->members[i];
    }
    address = address == NULL && own != NULL ? own->client_address : address;
    init_plan_know(plan, name_of(file), address != NULL ? address : file->listen, own);
    for (uint32_t i = 0; i < file->members_count; i++)
        init_plan_know(plan, file->members[i].name, file->members[i].client_address,
                       &file->members[i]);
}

static struct config_file *load(const char *path, struct buffer *text,
                                struct config_problem *problem) {
    return config_read_text(path, CONFIG_FILE_MEBIBYTES_MAX, text, problem)
               ? config_file_load(buffer_bytes(text), problem)
               : NULL;
}

static bool is_same_text(const char *left, const char *right) {
    return left == NULL || right == NULL ? left == right : strcmp(left, right) == 0;
}

static int is_yaml(const struct dirent *entry) {
    const char *ending = strrchr(entry->d_name, '.');
    return entry->d_type != DT_FIFO && ending != NULL && strcmp(ending, ".yaml") == 0;
}

/* No one file lists both the founders and those that have joined, but all may lie together. */
static void add_other_files(const struct init_model *model, struct init_plan *plan) {
    struct dirent **entries;
    int count = scandir(model->directory, &entries, is_yaml, versionsort);
    for (int i = 0; i < count; i++) {
        char *path;
        struct buffer text = {0};
        CHECK(asprintf(&path, "%s/%s", model->directory, entries[i]->d_name) > 0);
        struct config_file *file = load(path, &text, &(struct config_problem){0});
        if (file != NULL && (file->join != NULL || file->members_count > 0) &&
            is_same_text(file->cluster, model->file->cluster))
            add_nodes_of(plan, file);
        if (file != NULL)
            config_file_free(file);
        buffer_deinit(&text);
        free(path);
        free(entries[i]);
    }
    if (count >= 0)
        free(entries);
}

/* --- the whole -------------------------------------------------------------------------------- */

static char *directory_above(const char *path) {
    char *copy = strdup(path);
    CHECK(copy != NULL);
    char *above = strdup(dirname(copy));
    CHECK(above != NULL);
    free(copy);
    return above;
}

static void fill_plan(struct init_model *model, struct init_plan *plan) {
    const struct config_file *file = model->file;
    add_nodes_of(plan, file);
    add_other_files(model, plan);
    const char *slash = file->directory == NULL ? NULL : strrchr(file->directory, '/');
    if (plan->data == NULL && slash != NULL && strcmp(slash + 1, name_of(file)) == 0)
        plan->data = model->data = directory_above(file->directory);
    plan->has_tls = file->tls.authority != NULL;
    plan->tls = file->tls;
    plan->listen_metrics = file->listen_metrics;
    plan->shared = buffer_bytes(&model->shared);
}

bool init_model_read(struct init_model *model, const char *path, struct init_plan *plan) {
    struct buffer text = {0}, why = {0};
    struct config_problem problem = {0};
    *model = (struct init_model){.file = load(path, &text, &problem)};
    if (model->file == NULL) {
        config_problem_append(&problem, path, &why);
    } else {
        model->directory = directory_above(path);
        append_shared(&model->shared, buffer_bytes(&text));
        fill_plan(model, plan);
        if (plan->nodes.items[0].port == 0)
            append_format(&why, "%s does not say where clients reach its node: set `advertise`",
                          path);
    }
    bool is_read = why.size == 0;
    if (!is_read)
        (void)fprintf(stderr, "dunlin: %.*s\n", (int)why.size, (const char *)why.data);
    buffer_deinit(&text);
    buffer_deinit(&why);
    return is_read;
}

void init_model_free(struct init_model *model) {
    if (model->file != NULL)
        config_file_free(model->file);
    free(model->directory);
    free(model->data);
    buffer_deinit(&model->shared);
}
