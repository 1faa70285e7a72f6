#include "engine/base/text.h"
#include "harness/base/output.h"
#include "harness/base/release_stamp.h"
#include "harness/commands/sim_command.h"
#include "harness/init/init_texts.h"
#include "harness/scenario/scenario_schema.h"
#include "harness/scenario/yaml_tree.h"
#include "server/text/quoting.h"
#include "server/yaml/config_file.h"
#include "server/yaml/config_reader.h"

#include <errno.h>
#include <libgen.h>
#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

static const char HELP[] =
    "Usage: dunlin-sim init [DIR] [OPTIONS]\n"
    "\n"
    "Writes a scenario that passes into DIR (default: scenarios), with the schema for editors.\n"
    "A workflow goes to the root of DIR's git repository, or else to the current directory. It\n"
    "builds dunlin-sim, caches it, and runs DIR at each push and each night.\n"
    "Files that exist are kept as they are.\n"
    "\n" OPTIONS_HERE "\n"
    "Examples:\n"
    "  dunlin-sim init --config /etc/dunlin/n1.yaml\n"
    "  dunlin-sim init tests/scenarios --github --url \"$DUNLIN_URL\" --revision main\n";

#define GITLAB_STAGE "test"
#define GITLAB_FILE ".gitlab/dunlin.yml"
#define GITLAB_ENTRY "{local: " GITLAB_FILE "}"
#define GITLAB_INCLUDE "include: [" GITLAB_ENTRY "]\n"

struct init {
    const char *directory, *node_file;
    bool wants_github, wants_gitlab;
    struct workflow workflow;
    char root[PATH_MAX], real_directory[PATH_MAX];
    bool has_failed;
};

/* GitHub evaluates ${{ }} even between quotes. */
static bool fits_workflow(const char *text) {
    return text[0] != 0 && is_utf8(bytes_of_text(text)) && strstr(text, "${{") == NULL &&
           strpbrk(text, "\r\n") == NULL;
}

/* Over HTTP, a token is often given as the user's name alone. */
static bool has_credentials(const char *url) {
    const char *host = strncmp(url, "http", strlen("http")) == 0 ? strstr(url, "//") : NULL;
    return host != NULL && host[2 + strcspn(host + 2, "@/")] == '@';
}

/* Null when nothing is wrong with them. */
static const char *check_workflow_options(const struct init *init) {
    const struct workflow *workflow = &init->workflow;
    if (workflow->url == NULL || workflow->url[0] == 0)
        return "a workflow needs --url: the git repository from which it gets Dunlin";
    if (workflow->revision[0] == 0 || workflow->revision[0] == '-')
        return "a workflow needs --revision: a commit, tag or branch of Dunlin";
    if (has_credentials(workflow->url))
        return "--url has a login, which would be committed: leave it out, and take DUNLIN_URL in "
               "the workflow from a secret";
    if (!fits_workflow(workflow->url) || !fits_workflow(workflow->revision) ||
        !fits_workflow(init->directory))
        return "DIR, --url and --revision must each be one line of UTF-8 without ${{";
    return NULL;
}

static bool is_repository(const char *directory) {
    char path[PATH_MAX + sizeof "/.git"];
    (void)snprintf(path, sizeof path, "%s/.git", directory);
    return access(path, F_OK) == 0;
}

/* Sets the root and the workflow's folder. False when the directory lies outside. */
static bool find_root(struct init *init) {
    if (realpath(init->directory, init->real_directory) == NULL)
        return false;
    memcpy(init->root, init->real_directory, sizeof init->root);
    while (init->root[0] != 0 && !is_repository(init->root))
        *strrchr(init->root, '/') = 0;
    if (init->root[0] == 0 && getcwd(init->root, sizeof init->root) == NULL)
        return false;
    size_t size = strlen(init->root);
    const char *rest = init->real_directory + size;
    if (strncmp(init->root, init->real_directory, size) != 0 || (*rest != 0 && *rest != '/'))
        return false;
    init->workflow.folder = *rest == 0 ? "." : rest + 1;
    return fits_workflow(init->workflow.folder);
}

/* Empties the text. False when the file was not written. */
static bool create(struct init *init, const char *directory, const char *name,
                   struct buffer *text) {
    char path[2 * PATH_MAX], parent[sizeof path];
    (void)snprintf(path, sizeof path, "%s/%s", directory, name);
    memcpy(parent, path, sizeof parent);
    bool has_parent = output_directory_make(dirname(parent));
    FILE *file = has_parent ? fopen(path, "wx") : NULL;
    bool exists = has_parent && file == NULL && errno == EEXIST;
    if (exists)
        printf("kept   %s, which exists already\n", path);
    else if (has_parent && file == NULL)
        (void)fprintf(stderr, "dunlin-sim: cannot write %s: %s\n", path, strerror(errno));
    bool is_written = file != NULL && output_file_close(file, path, text);
    if (is_written)
        printf("wrote  %s\n", path);
    else if (file != NULL)
        (void)remove(path); /* the next attempt would keep half a file */
    init->has_failed |= !is_written && !exists;
    buffer_deinit(text);
    *text = (struct buffer){0};
    return is_written;
}

struct pipeline {
    struct tree
        *tree; /* Null if the project has no .gitlab-ci.yml yet, or none that can be read. */
    bool includes_job;
    bool may_hide_stages; /* Whether `stages` may be set where it cannot be seen from here. */
};

/* Returns the value of a key, or null. GitLab reads YAML with Ruby, where a mapping's last entry
 * wins, also if that is a merge key. In a list of mappings to merge, the first one wins. */
static const struct tree *find_merged(const struct tree *tree, const char *key) {
    const struct tree *found = NULL;
    for (uint32_t i = 0; tree != NULL && found == NULL && i < tree->count; i++) {
        const struct tree *child =
            tree->children[tree->kind == TREE_LIST ? i : tree->count - 1 - i];
        if (tree->kind == TREE_LIST || strcmp(child->key, "<<") == 0)
            found = find_merged(child, key);
        else if (strcmp(child->key, key) == 0)
            found = child;
    }
    return found;
}

/* `include` is one entry or a list, and an entry is a path or a mapping. */
static void take_include(struct pipeline *pipeline, const struct tree *entry) {
    const struct tree *local = entry->kind == TREE_MAPPING ? find_merged(entry, "local") : entry;
    const char *path = local != NULL ? local->text : NULL;
    bool is_job = path != NULL && strcmp(path + (path[0] == '/'), GITLAB_FILE) == 0;
    pipeline->includes_job |= is_job;
    pipeline->may_hide_stages |= !is_job;
}

static struct pipeline read_pipeline(const struct init *init) {
    char path[PATH_MAX + sizeof "/.gitlab-ci.yml"];
    (void)snprintf(path, sizeof path, "%s/.gitlab-ci.yml", init->root);
    struct buffer text = {0};
    struct config_problem problem = {0};
    bool is_read = config_read_text(path, CONFIG_FILE_MEBIBYTES_MAX, &text, &problem);
    struct pipeline pipeline = {.tree = is_read && text.size > 0 ? tree_read(buffer_bytes(&text))
                                                                 : NULL};
    /* A file that begins with `spec` has its jobs in a second document. */
    if (pipeline.tree != NULL)
        pipeline.may_hide_stages = find_merged(pipeline.tree, "stages") != NULL ||
                                   find_merged(pipeline.tree, "spec") != NULL;
    else
        pipeline.may_hide_stages = is_read ? text.size > 0 : access(path, F_OK) == 0;
    buffer_deinit(&text);
    const struct tree *include = find_merged(pipeline.tree, "include");
    if (include != NULL && include->kind != TREE_LIST)
        take_include(&pipeline, include);
    for (uint32_t i = 0; include != NULL && include->kind == TREE_LIST && i < include->count; i++)
        take_include(&pipeline, include->children[i]);
    return pipeline;
}

/* GitLab refuses the whole pipeline if `stages` lacks the stage of one job. Every pipeline has
 * .post, but one with only .pre and .post does not run, so that stage is the last resort. */
static const char *choose_stage(const struct pipeline *pipeline) {
    const struct tree *stages = find_merged(pipeline->tree, "stages");
    const char *chosen = NULL;
    for (uint32_t i = 0; stages != NULL && stages->kind == TREE_LIST && i < stages->count; i++) {
        const char *name = stages->children[i]->text;
        if (name != NULL && strcmp(name, ".pre") != 0 && strcmp(name, ".post") != 0 &&
            (chosen == NULL || strcmp(name, GITLAB_STAGE) == 0))
            chosen = name;
    }
    return chosen != NULL ? chosen : pipeline->may_hide_stages ? ".post" : GITLAB_STAGE;
}

static void create_gitlab_job(struct init *init) {
    struct buffer text = {0};
    struct pipeline pipeline = read_pipeline(init);
    struct workflow workflow = init->workflow;
    workflow.stage = choose_stage(&pipeline);
    init_append_workflow(INIT_GITLAB_JOB, &workflow, &text);
    create(init, init->root, GITLAB_FILE, &text);
    text_append(&text, GITLAB_INCLUDE);
    /* A second key `include` would replace the project's own. */
    if (!create(init, init->root, ".gitlab-ci.yml", &text) && !pipeline.includes_job)
        (void)fputs(find_merged(pipeline.tree, "include") != NULL
                        ? "Its list `include` needs this entry: " GITLAB_ENTRY "\n"
                        : "It needs this line: " GITLAB_INCLUDE,
                    stdout);
    tree_free(pipeline.tree);
}

static void create_workflows(struct init *init) {
    struct buffer text = {0};
    if (init->wants_github) {
        init_append_workflow(INIT_GITHUB_WORKFLOW, &init->workflow, &text);
        create(init, init->root, ".github/workflows/dunlin.yml", &text);
    }
    if (init->wants_gitlab)
        create_gitlab_job(init);
}

static bool create_scenario(struct init *init) {
    struct buffer text = {0};
    struct config_problem problem = {0};
    if (init->node_file == NULL) {
        text_append(&text, INIT_FIRST_SCENARIO);
    } else if (!init_append_own_cluster(init->node_file, &text, &problem)) {
        (void)fprintf(stderr, "dunlin-sim init: --config: %s\n", problem.why);
        return false;
    }
    create(init, init->directory, init->node_file == NULL ? "one_crash.yaml" : "our_cluster.yaml",
           &text);
    scenario_schema_append(&text);
    create(init, init->directory, "schema.json", &text);
    return true;
}

static void print_next_step(const char *directory) {
    struct buffer word = {0};
    append_shell_word(&word, program_invocation_name);
    text_append(&word, directory[0] == '-' ? " run ./" : " run ");
    append_shell_word(&word, directory);
    printf("Next:  %.*s --seeds 1..20\n", (int)word.size, (const char *)word.data);
    buffer_deinit(&word);
}

static int create_all(struct init *init) {
    if (!output_directory_make(init->directory))
        return EXIT_USAGE;
    if (init->workflow.url != NULL && !find_root(init))
        return options_refuse("a workflow cannot reach %s: name a folder in your repository",
                              init->directory);
    if (!create_scenario(init))
        return EXIT_USAGE;
    create_workflows(init);
    if (init->has_failed)
        return EXIT_PROGRAM_FAILED;
    print_next_step(init->directory);
    return EXIT_PASSED;
}

int sim_command_init(int count, char **arguments) {
    struct release_stamp own = release_stamp_own();
    own.commit[strspn(own.commit, "0123456789abcdef")] = 0; /* without -dirty; empty if unknown */
    struct init init = {.workflow.revision = own.commit};
    const struct option_row rows[] = {
        option_text("--config FILE", &init.node_file,
                    "take the cluster from a node's file, without its secrets"),
        option_flag("--github", &init.wants_github, "write a workflow for GitHub Actions"),
        option_flag("--gitlab", &init.wants_gitlab, "write a job for GitLab CI"),
        option_text("--url URL", &init.workflow.url,
                    "the git repository from which it gets Dunlin"),
        option_text("--revision REV", &init.workflow.revision,
                    "a commit, tag or branch there (default: this program's commit)"),
        OPTIONS_END,
    };
    struct operands operands = options_read("dunlin-sim init", HELP, rows, count, arguments);
    init.directory = operands.count > 0 ? operands.items[0] : "scenarios";
    const char *mistake = NULL;
    if (operands.count > 1 || init.directory[0] == 0)
        mistake = "it takes one directory";
    else if (init.wants_github || init.wants_gitlab)
        mistake = check_workflow_options(&init);
    else if (init.workflow.url != NULL || init.workflow.revision != own.commit)
        mistake = "--url and --revision go with --github or --gitlab";
    return mistake != NULL ? options_refuse("%s", mistake) : create_all(&init);
}
