#include "harness/suite/runner_hooks.h"

#include "engine/base/text.h"
#include "harness/base/output.h"
#include "server/text/quoting.h"

#include <limits.h>
#include <stdlib.h>

extern const char HOOK_PYTHON[], HOOK_PYTHON_SITE[], HOOK_RUBY[], HOOK_NODE[];

static bool write_hook(const char *directory, const char *name, const char *source) {
    struct buffer text = {0};
    text_append(&text, source);
    bool is_written = output_file_write(directory, name, &text);
    buffer_deinit(&text);
    return is_written;
}

static bool is_set(const char *value) {
    return value != NULL && value[0] != 0;
}

/* Adds to the user's value, unless that was done before. */
static void extend(const char *variable, const char *separator, const char *more) {
    const char *given = getenv(variable);
    char *value = NULL;
    if (is_set(given) && strstr(given, more) != NULL)
        return;
    CHECK(asprintf(&value, "%s%s%s", is_set(given) ? given : "", is_set(given) ? separator : "",
                   more) >= 0);
    CHECK(setenv(variable, value, true) == 0);
    free(value);
}

/* What `go env -w` has saved counts only while the variable is empty (`go help environment`). */
static void take_saved_go_flags(void) {
    static const char KEY[] = "GOFLAGS=";
    const char *given = getenv("GOENV"), *config = getenv("XDG_CONFIG_HOME"),
               *home = getenv("HOME");
    char path[PATH_MAX] = "", *line = NULL;
    if (is_set(config))
        (void)snprintf(path, sizeof path, "%s/go/env", config);
    else if (is_set(home))
        (void)snprintf(path, sizeof path, "%s/.config/go/env", home);
    FILE *file = is_set(getenv("GOFLAGS")) ? NULL : fopen(is_set(given) ? given : path, "re");
    if (file == NULL)
        return;
    for (size_t room = 0; getline(&line, &room, file) > 0;) {
        /* NOLINTNEXTLINE(*.ArrayBound): strcspn() stops at the zero that ends the line. */
        line[strcspn(line, "\r\n")] = 0;
        if (strncmp(line, KEY, strlen(KEY)) == 0)
            CHECK(setenv("GOFLAGS", line + strlen(KEY), true) == 0);
    }
    free(line);
    (void)fclose(file);
}

/* Otherwise `go test` only prints its last result, and pytest cuts its reasons short. */
bool runner_hooks_prepare(const char *directory) {
    take_saved_go_flags();
    extend("GOFLAGS", " ", "-count=1");
    CHECK(setenv("COLUMNS", "200", false) == 0);
    return write_hook(directory, "dunlin_tests.py", HOOK_PYTHON) &&
           write_hook(directory, "sitecustomize.py", HOOK_PYTHON_SITE) &&
           write_hook(directory, "dunlin_tests.rb", HOOK_RUBY) &&
           write_hook(directory, "dunlin_tests.cjs", HOOK_NODE);
}

/* Go's names of tests are identifiers, so they need no quoting. */
static void select_tests(const char *only) {
    struct buffer flag = {0};
    const char *flags = getenv("GOFLAGS");
    CHECK(flags != NULL);
    const char *former = strstr(flags, " -test.run=^");
    buffer_append(&flag,
                  bytes_of(flags, former != NULL ? (size_t)(former - flags) : strlen(flags)));
    if (only != NULL && strncmp(only, "Test", strlen("Test")) == 0 && strchr(only, ' ') == NULL)
        append_format(&flag, " -test.run=^(%s)$", only);
    for (size_t i = 0; i < flag.size; i++)
        flag.data[i] = flag.data[i] == '\n' ? '|' : flag.data[i];
    buffer_put_u8(&flag, 0);
    CHECK(setenv("GOFLAGS", (const char *)flag.data, true) == 0);
    CHECK((only != NULL ? setenv("DUNLIN_TEST_ONLY", only, true) : unsetenv("DUNLIN_TEST_ONLY")) ==
          0);
    buffer_deinit(&flag);
}

void runner_hooks_enable(const char *directory, const char *only) {
    struct buffer option = {0};
    text_append(&option, "--require=");
    append_json_text(&option, directory);
    text_append(&option, "/dunlin_tests.cjs");
    buffer_put_u8(&option, 0);
    extend("NODE_OPTIONS", " ", (const char *)option.data);
    buffer_deinit(&option);
    extend("PYTHONPATH", ":", directory);
    extend("PYTEST_PLUGINS", ",", "dunlin_tests");
    extend("PYTEST_ADDOPTS", " ", "--tb=native"); /* Its own style takes longer than most tests. */
    extend("RUBYLIB", ":", directory);
    extend("RUBYOPT", " ", "-rdunlin_tests");
    extend("GOFLAGS", " ", "-v=true");
    select_tests(only);
}
