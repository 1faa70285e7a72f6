#include "harness/programs/tracer/private_files.h"

#include "engine/base/check.h"
#include "harness/programs/tracer/owned_layer.h"

#include <fcntl.h>
#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

/* The directories that a layer covers, in the order of mounting. */
enum root { ROOT_TMP, ROOT_TMPDIR, ROOT_CURRENT, ROOTS };
enum { OPTIONS_SIZE = 256 };
#define BY_DESCRIPTOR "/proc/self/fd/%d"

static void find_root(enum root root, char path[PATH_MAX]) {
    const char *names[ROOTS] = {"/tmp", getenv("TMPDIR"), "."};
    if (names[root] == NULL || realpath(names[root], path) == NULL)
        path[0] = 0;
}

static bool is_below(const char *path, const char *directory) {
    size_t size = strcmp(directory, "/") == 0 ? 0 : strlen(directory);
    return strncmp(path, directory, size) == 0 && path[size] == '/';
}

/* An overlay would hide the file systems that are mounted below its directory. */
static int open_lower(const char *directory) {
    FILE *mounts = setmntent("/proc/self/mounts", "re");
    bool has_mounts = false;
    if (mounts == NULL)
        return -1;
    for (const struct mntent *entry; (entry = getmntent(mounts)) != NULL;)
        has_mounts |= is_below(entry->mnt_dir, directory);
    endmntent(mounts);
    return has_mounts ? -1 : open(directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
}

static int open_part(const char *layer, const char *part, enum root root) {
    char path[2 * PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/%s%d", layer, part, (int)root);
    mkdir(path, S_IRWXU);
    return open(path, O_RDONLY | O_CLOEXEC);
}

/* Descriptors name the layers, because earlier mounts hide paths, and options cannot hold commas.
 * Without `volatile`, each unmount syncs the disk (Documentation/filesystems/overlayfs.rst). */
static bool cover(const char *directory, int lower, const struct private_files *files,
                  enum root root) {
    char options[2 * OPTIONS_SIZE], base[OPTIONS_SIZE] = "";
    struct stat status;
    if (lower < 0 || fstat(lower, &status) != 0)
        return false;
    int upper = open_part(files->layer, "upper", root),
        work = open_part(files->layer, "work", root);
    if (files->base_layer != NULL)
        (void)snprintf(base, sizeof base, BY_DESCRIPTOR ":",
                       open_part(files->base_layer, "upper", root));
    (void)snprintf(options, sizeof options,
                   "lowerdir=%s" BY_DESCRIPTOR ":" BY_DESCRIPTOR ",upperdir=" BY_DESCRIPTOR
                   ",workdir=" BY_DESCRIPTOR ",volatile,%s",
                   base, open_part(files->layer, "../owned", root), lower, upper, work,
                   geteuid() == 0 ? "redirect_dir=on" : "userxattr");
    fchmod(upper, status.st_mode | S_IRWXU);
    bool is_covered = mount("overlay", directory, "overlay", 0, options) == 0;
    /* The kernel creates these without permissions, so their owner could not remove them. */
    fchmodat(work, "work", S_IRWXU, 0);
    fchmodat(work, "work/incompat", S_IRWXU, 0);
    fchmodat(work, "work/incompat/volatile", S_IRWXU, 0);
    return is_covered && open_part(files->layer, "covered", root) >= 0;
}

static bool cover_roots(const struct private_files *files, bool *covers_temporary) {
    char paths[ROOTS][PATH_MAX], scratch[OPTIONS_SIZE];
    int lowers[ROOTS];
    bool is_covered[ROOTS];
    (void)snprintf(scratch, sizeof scratch, BY_DESCRIPTOR,
                   open(files->scratch, O_PATH | O_CLOEXEC));
    for (enum root root = 0; root < ROOTS; root++) {
        find_root(root, paths[root]);
        lowers[root] = open_lower(paths[root]);
    }
    for (enum root root = 0; root < ROOTS; root++)
        is_covered[root] = cover(paths[root], lowers[root], files, root);
    *covers_temporary = is_covered[paths[ROOT_TMPDIR][0] != 0 ? ROOT_TMPDIR : ROOT_TMP];
    return mount(scratch, files->scratch, NULL, MS_BIND, NULL) == 0 &&
           (!is_covered[ROOT_CURRENT] || chdir(paths[ROOT_CURRENT]) == 0);
}

/* The directory gets the same name in every run, since programs put paths into keys. */
static void use_temporary(const char *directory, bool has_namespaces) {
    char fixed[OPTIONS_SIZE];
    struct stat status;
    (void)snprintf(fixed, sizeof fixed, "/tmp/.dunlin-sim.%u", geteuid());
    mkdir(directory, S_IRWXU);
    if (has_namespaces)
        mkdir(fixed, S_IRWXU);
    bool is_fixed = has_namespaces && lstat(fixed, &status) == 0 && S_ISDIR(status.st_mode) &&
                    status.st_uid == geteuid() && mount(directory, fixed, NULL, MS_BIND, NULL) == 0;
    setenv("TMPDIR", is_fixed ? fixed : directory, true);
}

/* Jest and Node.js keep their caches in $TMPDIR, and Vitest and Babel in node_modules. */
static void drop_caches(const char *temporary, bool has_namespaces) {
    const char *given = getenv("PYTEST_ADDOPTS");
    char *options = NULL, layer[PATH_MAX], modules[PATH_MAX];
    CHECK(asprintf(&options, "-o cache_dir=$TMPDIR/pytest_cache %s", given != NULL ? given : "") >=
          0);
    setenv("PYTEST_ADDOPTS", options, true);
    free(options);
    setenv("PYTHONDONTWRITEBYTECODE", "1", false);
    setenv("npm_config_logs_dir", "${TMPDIR}/npm_logs", false);
    (void)snprintf(layer, sizeof layer, "%s-layer-XXXXXX", temporary);
    if (has_namespaces && realpath("node_modules", modules) != NULL && mkdtemp(layer) != NULL)
        cover(modules, open_lower(modules), &(struct private_files){.layer = layer}, ROOT_CURRENT);
}

void private_files_prepare(const char *layers) {
    for (enum root root = 0; root < ROOTS && geteuid() != 0; root++) {
        char directory[PATH_MAX], layer[PATH_MAX];
        find_root(root, directory);
        (void)snprintf(layer, sizeof layer, "%s/owned%d", layers, (int)root);
        int lower = open_lower(directory);
        if (lower < 0)
            continue;
        close(lower);
        owned_layer_make(directory, layer);
    }
}

bool private_files_enter(const struct private_files *files, bool has_namespaces) {
    bool covers_temporary = false;
    if (files->scratch == NULL)
        return true;
    if (has_namespaces && files->layer != NULL && !cover_roots(files, &covers_temporary))
        return false;
    if (!covers_temporary)
        use_temporary(files->temporary, has_namespaces);
    if (files->drops_caches)
        drop_caches(files->temporary, has_namespaces);
    return true;
}

bool private_files_were_covered(const char *layer) {
    char path[2 * PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/covered%d", layer, ROOT_CURRENT);
    return access(path, F_OK) == 0;
}

/* As realpath(), for a file that exists only in a layer, and perhaps its directories too. */
static void resolve(const char *path, char resolved[2 * PATH_MAX]) {
    char head[PATH_MAX], real[PATH_MAX] = "";
    const char *before = path[0] == '/' ? "/." : "./";
    (void)snprintf(head, sizeof head, "%s%s", before, path);
    for (char *slash; realpath(head, real) == NULL && (slash = strrchr(head, '/')) != NULL;)
        *slash = 0;
    const char *rest = strlen(head) > 2 ? path + strlen(head) - 2 : path;
    (void)snprintf(resolved, 2 * (size_t)PATH_MAX, "%s%s%s", real, *rest != 0 ? "/" : "", rest);
}

bool private_files_locate(const char *layer, const char *path, char found[PATH_MAX]) {
    char resolved[2 * PATH_MAX], directory[PATH_MAX];
    resolve(path, resolved);
    for (enum root root = 0; root < ROOTS; root++) {
        find_root(root, directory);
        if (is_below(resolved, directory) &&
            snprintf(found, PATH_MAX, "%s/upper%d%s", layer, (int)root,
                     resolved + strlen(directory)) < PATH_MAX &&
            access(found, F_OK) == 0)
            return true;
    }
    return false;
}
