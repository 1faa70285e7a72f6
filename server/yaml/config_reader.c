#include "server/yaml/config_reader.h"

#include "server/yaml/config_clean.h"

#include <errno.h>
#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

/* libcyaml grows a list by one entry at a time. Where realloc() always copies, as it does under the
 * address sanitizer, a list of 30,000 entries would take minutes. */
static void *resize(void *context, void *memory, size_t size) {
    if (memory == NULL || size == 0)
        return cyaml_mem(context, memory, size);
    return size <= malloc_usable_size(memory) ? memory : realloc(memory, size + size / 2);
}

static const cyaml_config_t SETTINGS = {.mem_fn = resize, .log_level = CYAML_LOG_ERROR};

void *config_read(struct bytes text, const cyaml_schema_value_t *schema,
                  struct config_problem *problem) {
    struct buffer clean = {0};
    cyaml_data_t *loaded = NULL;
    if (config_clean(text, schema, CONFIG_FOLD_MAPPINGS, &clean, problem)) {
        cyaml_err_t status =
            cyaml_load_data(clean.data, clean.size, &SETTINGS, schema, &loaded, NULL);
        if (status != CYAML_OK)
            config_refuse_at(problem, 1, "", "%s", cyaml_strerror(status));
    }
    buffer_deinit(&clean);
    return loaded;
}

void config_free(void *file, const cyaml_schema_value_t *schema) {
    cyaml_free(&SETTINGS, schema, file, 0);
}

bool config_read_text(const char *path, uint32_t mebibytes_max, struct buffer *text,
                      struct config_problem *problem) {
    enum { PIECE = 1 << 16 };
    size_t most = (size_t)mebibytes_max << 20;
    FILE *stream = fopen(path, "rb");
    int error = stream == NULL ? errno : 0;
    struct stat status;
    bool is_large =
        error == 0 && fstat(fileno(stream), &status) == 0 && status.st_size > (off_t)most;
    for (size_t got = PIECE; error == 0 && got == PIECE && !is_large;) {
        got = fread(buffer_reserve(text, PIECE), 1, PIECE, stream);
        text->size += got;
        error = ferror(stream) != 0 ? errno : 0;
        is_large = text->size > most;
    }
    if (stream != NULL)
        fclose(stream);
    if (error != 0)
        config_refuse_at(problem, 1, "", "%s", strerror(error));
    else if (is_large)
        config_refuse_at(problem, 1, "", "the file is larger than %uMiB", mebibytes_max);
    return error == 0 && !is_large;
}
