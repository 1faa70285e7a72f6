/* dunlin certificate: an authority for one cluster, and the certificates that it signs. */
#include "server/files/whole_file.h"
#include "server/options/command_set.h"
#include "server/subcommand.h"
#include "server/text/quoting.h"
#include "server/tools/init_plan.h"
#include "server/tools/new_files.h"
#include "server/yaml/config_reader.h"

#include <errno.h>
#include <openssl/x509.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define EXIT_CODES                                                                                 \
    "\nexit code: 0 done, 1 a file exists or cannot be read or written, 2 wrong usage\n"

static const char AUTHORITY_HELP[] =
    "usage: dunlin certificate authority [OPTIONS]\n"
    "\n"
    "Writes ca.pem and ca.key, with which the other certificates are signed.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin certificate authority --out tls\n";

static const char NODE_HELP[] =
    "usage: dunlin certificate node NAME HOST ... [OPTIONS]\n"
    "\n"
    "Writes NAME.pem and NAME.key for a node. Each HOST is a name or an address at which clients\n"
    "reach it.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin certificate node n4 10.0.0.4 db4.example --authority tls\n";

static const char CLIENT_HELP[] = "usage: dunlin certificate client NAME [OPTIONS]\n"
                                  "\n"
                                  "Writes NAME.pem and NAME.key for a client.\n"
                                  "\n" OPTIONS_HERE EXIT_CODES "\n"
                                  "examples:\n"
                                  "  dunlin certificate client app --authority tls\n";

static const char RENEW_HELP[] =
    "usage: dunlin certificate renew FILE ... [OPTIONS]\n"
    "\n"
    "Replaces each certificate by a new one for the same key and names, which may be signed by\n"
    "another authority.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin certificate renew tls/n4.pem tls/app.pem --authority tls\n";

static const char USAGE[] =
    "usage: dunlin certificate COMMAND [OPTIONS]\n"
    "\n"
    "Makes the files for TLS (docs/security.md). Only `renew` replaces a file.\n"
    "\n" OPTIONS_HERE "\n"
    "`dunlin help certificate COMMAND` prints the options of a command.\n";

static const struct command_entry COMMANDS[] = {
    {"authority", "make a cluster's certificate authority", .help = AUTHORITY_HELP},
    {"node", "make a node's certificate", .help = NODE_HELP},
    {"client", "make a client's certificate", .help = CLIENT_HELP},
    {"renew", "replace certificates before they expire", .help = RENEW_HELP},
    {0},
};
const struct command_set subcommands_of_certificate = {"dunlin certificate", USAGE, COMMANDS};

enum { DAYS_MAX = 36500 };

struct order {
    const char *authority, *out;
    int days;
    char **words; /* after the kind */
    int count;
};

static bool complain(struct buffer *why) {
    if (why->size > 0)
        (void)fprintf(stderr, "dunlin: %.*s\n", (int)why->size, (const char *)why->data);
    bool is_fine = why->size == 0;
    buffer_deinit(why);
    return is_fine;
}

static bool read_authority(const struct order *order, struct tls_identity *authority) {
    struct buffer why = {0};
    return tls_read_authority(authority, order->authority, &why) || complain(&why);
}

static void print_end(const char *path, const X509 *certificate) {
    struct buffer end = {0};
    tls_append_time(&end, tls_end_of(certificate));
    printf("%s  valid until %.*s\n", path, (int)end.size, (const char *)end.data);
    buffer_deinit(&end);
}

static int write_and_free(const struct order *order, const char *name,
                          struct tls_identity identity) {
    struct new_files files = {.directory = order->out != NULL ? order->out : order->authority};
    bool is_written = new_files_write_identity(&files, name, &identity);
    if (is_written) {
        print_end(files.paths.items[0], identity.certificate);
        printf("%s  its key: keep it secret\n", files.paths.items[1]);
    }
    new_files_close(&files, is_written);
    tls_identity_free(&identity);
    return is_written ? EXIT_DONE : EXIT_FAILED;
}

static int issue(const struct order *order, bool is_node) {
    const char *name = order->words[0];
    if (!init_plan_is_name(name) || strlen(name) > NODE_NAME_MAX)
        return options_refuse("a name has 1 to 63 letters, digits, '-', '_' or '.'");
    for (int i = 1; i < order->count; i++) {
        if (!init_plan_is_host(order->words[i]))
            return options_refuse("a host is a name or an address, without a port");
    }
    struct tls_identity authority;
    int code = EXIT_FAILED;
    if (read_authority(order, &authority))
        code = write_and_free(order, name,
                              is_node ? tls_issue_node(&authority, name,
                                                       (const char *const *)order->words + 1,
                                                       (size_t)order->count - 1, order->days)
                                      : tls_issue_client(&authority, name, order->days));
    tls_identity_free(&authority);
    return code;
}

/* A node that reloads meanwhile sees the old file or the new one, with the same access rights. */
static void replace(const char *path, struct bytes text, struct buffer *why) {
    char *temporary;
    struct stat old;
    CHECK(asprintf(&temporary, "%s.XXXXXX", path) > 0);
    int descriptor = stat(path, &old) == 0 ? mkstemp(temporary) : -1;
    if (descriptor < 0 || fchown(descriptor, old.st_uid, old.st_gid) != 0 ||
        fchmod(descriptor, old.st_mode & 0777) != 0 || !whole_file_fill(descriptor, text) ||
        rename(temporary, path) != 0 || !whole_file_sync_name(path))
        append_format(why, "cannot replace %s: %s", path, strerror(errno));
    if (descriptor >= 0) {
        close(descriptor);
        unlink(temporary);
    }
    free(temporary);
}

/* Such as a key, or the certificates of intermediate authorities. */
static bool holds_more(const char *path) {
    static const char BEGIN[] = "-----BEGIN";
    struct buffer text = {0};
    bool is_read = config_read_text(path, 1, &text, &(struct config_problem){0});
    buffer_put_u8(&text, 0);
    const char *first = strstr((const char *)text.data, BEGIN);
    bool holds = !is_read || (first != NULL && strstr(first + 1, BEGIN) != NULL);
    buffer_deinit(&text);
    return holds;
}

static bool renew_one(const struct tls_identity *authority, const char *path, int days) {
    struct buffer why = {0}, text = {0};
    X509 *old = tls_read_certificate(path, &why);
    X509 *renewed = old == NULL ? NULL : tls_issue_again(authority, old, days);
    if (old != NULL && renewed == NULL) {
        append_format(&why, "%s is not the certificate of a node or a client", path);
    } else if (renewed != NULL && holds_more(path)) {
        append_format(&why, "%s holds more than one certificate, and the rest would be lost", path);
    } else if (renewed != NULL) {
        tls_append_certificate(&text, renewed);
        replace(path, buffer_bytes(&text), &why);
    }
    if (why.size == 0)
        print_end(path, renewed);
    X509_free(old);
    X509_free(renewed);
    buffer_deinit(&text);
    return complain(&why);
}

static int renew(const struct order *order) {
    struct tls_identity authority;
    bool is_done = read_authority(order, &authority);
    for (int i = 0; i < order->count && is_done; i++)
        is_done = renew_one(&authority, order->words[i], order->days);
    tls_identity_free(&authority);
    return is_done ? EXIT_DONE : EXIT_FAILED;
}

static int run(const char *kind, struct order *order) {
    bool is_authority = strcmp(kind, "authority") == 0;
    if (order->days == 0)
        order->days = is_authority ? TLS_AUTHORITY_DAYS : TLS_WHOLE_TERM;
    if (order->authority[0] == 0 || (order->out != NULL && order->out[0] == 0))
        return options_refuse("the name of a directory is empty");
    if (is_authority && order->count == 0)
        return write_and_free(order, "ca", tls_issue_authority(order->days));
    if (strcmp(kind, "node") == 0 && order->count >= 2)
        return issue(order, true);
    if (strcmp(kind, "client") == 0 && order->count == 1)
        return issue(order, false);
    if (strcmp(kind, "renew") == 0 && order->count >= 1)
        return renew(order);
    return options_refuse("write `authority`, `node NAME HOST`, `client NAME` or `renew FILE`");
}

int subcommand_certificate(int argc, char **argv) {
    struct order order = {.authority = "."};
    const struct option_row rows[] = {
        option_text("--authority DIRECTORY", &order.authority,
                    "has ca.pem and ca.key (default: the current directory)"),
        option_of("authority node client",
                  option_text("--out DIRECTORY", &order.out,
                              "where new files go (default: the authority's directory)")),
        option_int("--days NUMBER", &order.days, 1, DAYS_MAX,
                   "how long it is valid (default: as long as its authority, and that 3650)"),
        OPTIONS_END,
    };
    const struct command_entry *chosen =
        command_set_choose(&subcommands_of_certificate, rows, argc, argv);
    struct operands words = command_set_read(&subcommands_of_certificate, chosen, rows, argc, argv);
    order.words = words.items;
    order.count = words.count;
    return run(chosen->name, &order);
}
