/* dunlin init: the configuration files of a new cluster. It writes all of them or none, and never
 * replaces a file: that might hold the only copy of a running cluster's password. */
#include "engine/base/text.h"
#include "server/daemon/server_config.h"
#include "server/subcommand.h"
#include "server/text/quoting.h"
#include "server/tools/init_plan.h"
#include "server/tools/new_files.h"

#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/random.h>

static const char USAGE[] =
    "usage: dunlin init [NAME=]HOST[:PORT] ... [OPTIONS]\n"
    "\n"
    "Writes a commented configuration file for each node of a new cluster, with random\n"
    "secrets. Nodes are called n1, n2, ... unless you name them. A host that is given several\n"
    "times gets several nodes. No file is replaced, and no host is contacted.\n"
    "\n"
    "  --out DIRECTORY  where the files go (default: the current directory)\n"
    "  --cluster NAME   the cluster's name (default dunlin)\n"
    "  --dir DIRECTORY  on the hosts: nodes keep their data below it (default /var/lib/dunlin)\n"
    "  --port PORT      for clients (default 7000). Peers listen 1000 ports higher\n"
    "  --tls            also makes an authority and the nodes' certificates, and requires TLS\n"
    "\n"
    "exit code: 0 done, 1 a file exists or cannot be written, 2 wrong usage\n"
    "\n"
    "examples:\n"
    "  dunlin init 10.0.0.1 10.0.0.2 10.0.0.3 --cluster shop --out shop\n"
    "  dunlin init east=db1.example west=db2.example north=db3.example:7100\n"
    "  dunlin init localhost localhost localhost --dir data\n";

static const struct option OPTIONS[] = {
    {"out", required_argument, NULL, 'o'},
    {"cluster", required_argument, NULL, 'c'},
    {"dir", required_argument, NULL, 'd'},
    {"port", required_argument, NULL, 'p'},
    {"tls", no_argument, NULL, 't'},
    {"help", no_argument, NULL, 'h'},
    {NULL, 0, NULL, 0},
};

static int wrong_usage(const char *why) {
    (void)fprintf(stderr, "dunlin: %s`dunlin init --help` tells the options\n", why);
    return EXIT_USAGE;
}

static void draw_secrets(struct init_plan *plan) {
    uint8_t random[INIT_PASSWORD_BYTES];
    for (size_t secret = 0; secret < INIT_SECRETS; secret++) {
        CHECK(getrandom(random, sizeof random, 0) == (ssize_t)sizeof random);
        for (size_t i = 0; i < sizeof random; i++)
            (void)snprintf(plan->secrets[secret] + 2 * i, 3, "%02x", random[i]);
    }
}

static bool write_secrets(const struct init_plan *plan, struct new_files *files) {
    static const char *const NAMES[INIT_SECRETS] = {[INIT_ADMIN_PASSWORD] = "admin.password",
                                                    [INIT_APP_PASSWORD] = "app.password",
                                                    [INIT_PEER_SECRET] = "peers.secret"};
    for (size_t i = 0; i < INIT_SECRETS; i++) {
        char line[sizeof plan->secrets[i] + 1];
        (void)snprintf(line, sizeof line, "%s\n", plan->secrets[i]);
        if (!new_files_write(files, NAMES[i], "", bytes_of_text(line), 0600))
            return false;
    }
    return true;
}

/* The daemon's own reader has the last word on what is valid. */
static int check_file(const char *path) {
    struct buffer problem = {0};
    struct server_config config;
    bool is_valid = server_config_load(&config, path, &(struct server_overrides){0}, &problem);
    if (is_valid) {
        server_config_deinit(&config);
    } else {
        (void)fprintf(stderr, "dunlin: %.*s; nothing was written\n", (int)problem.size,
                      (const char *)problem.data);
    }
    buffer_deinit(&problem);
    return is_valid ? EXIT_DONE : EXIT_USAGE;
}

static bool write_certificates(const struct init_plan *plan, struct new_files *files) {
    struct tls_identity authority = tls_issue_authority(TLS_AUTHORITY_DAYS);
    bool is_written = new_files_write_identity(files, "ca", &authority);
    for (uint32_t i = 0; i < plan->count && is_written; i++) {
        const char *name = plan->nodes[i].name, *host = plan->nodes[i].host;
        struct tls_identity node = tls_issue_node(&authority, name, &host, 1, TLS_CERTIFICATE_DAYS);
        is_written = new_files_write_identity(files, name, &node);
        tls_identity_free(&node);
    }
    tls_identity_free(&authority);
    return is_written;
}

static int write_files(const struct init_plan *plan, const char *out) {
    struct new_files files = {.directory = out};
    int code = !plan->has_tls || write_certificates(plan, &files) ? EXIT_DONE : EXIT_FAILED;
    for (uint32_t i = 0; i < plan->count && code == EXIT_DONE; i++) {
        struct buffer text = {0};
        init_plan_append_file(plan, i, &text);
        if (!new_files_write(&files, plan->nodes[i].name, ".yaml", buffer_bytes(&text), 0600))
            code = EXIT_FAILED;
        else if (i == 0)
            code = check_file(files.paths.items[files.paths.count - 1]);
        buffer_deinit(&text);
    }
    if (code == EXIT_DONE && !write_secrets(plan, &files))
        code = EXIT_FAILED;
    new_files_close(&files, code == EXIT_DONE);
    return code;
}

static void print_next_steps(const struct init_plan *plan, const char *out) {
    for (uint32_t i = 0; i < plan->count; i++)
        printf("%s/%s.yaml  for %s, clients at port %d\n", out, plan->nodes[i].name,
               plan->nodes[i].host, plan->nodes[i].port);
    const char *name = plan->nodes[0].name;
    printf("%s/admin.password  for you: dunlin cluster status --password-file admin.password\n"
           "%s/app.password  for applications, which log in as `app`\n"
           "%s/peers.secret  for nodes that join later: --peer-secret-file peers.secret\n",
           out, out, out);
    printf("\nCopy each node's file to its host, and start it there:\n"
           "  dunlin serve --config %s.yaml\n"
           "or, with the Debian package:\n"
           "  install -m 640 -g dunlin %s.yaml /etc/dunlin/ && systemctl enable --now dunlin@%s\n",
           name, name, name);
    if (plan->has_tls)
        printf("\nEach node needs ca.pem, its certificate and its key beside its file:\n"
               "  install -m 640 -g dunlin ca.pem %s.pem %s.key /etc/dunlin/\n"
               "Clients need ca.pem. Keep ca.key off the nodes: `dunlin certificate` signs with "
               "it.\n",
               name, name);
}

static int init(struct init_plan *plan, const char *out, int count, char **hosts) {
    if (count == 0 || count > RING_MEMBERS_MAX)
        return wrong_usage("give from 1 to 1024 hosts; ");
    if (out[0] == 0 || plan->data[0] == 0)
        return wrong_usage("the name of a directory is empty; ");
    if (!is_utf8(bytes_of_text(plan->cluster)) || !is_utf8(bytes_of_text(plan->data)))
        return wrong_usage("YAML holds only UTF-8, which --cluster or --dir is not; ");
    plan->nodes = calloc((size_t)count, sizeof plan->nodes[0]);
    CHECK(plan->nodes != NULL);
    int code = EXIT_DONE;
    for (int i = 0; i < count && code == EXIT_DONE; i++)
        code = init_plan_add(plan, hosts[i]) ? EXIT_DONE : EXIT_USAGE;
    if (code == EXIT_DONE && plan->has_tls && !init_plan_check_tls(plan))
        code = EXIT_USAGE;
    draw_secrets(plan);
    if (code == EXIT_DONE)
        code = write_files(plan, out);
    if (code == EXIT_DONE)
        print_next_steps(plan, out);
    free(plan->nodes);
    return code;
}

int subcommand_init(int argc, char **argv) {
    struct init_plan plan = {.cluster = "dunlin", .data = "/var/lib/dunlin", .port = 7000};
    const char *out = ".";
    uint64_t port;
    int option;
    while ((option = getopt_long(argc, argv, "", OPTIONS, NULL)) != -1) {
        switch (option) {
        case 'o':
            out = optarg;
            break;
        case 'c':
            plan.cluster = optarg;
            break;
        case 'd':
            plan.data = optarg;
            break;
        case 'p':
            if (!text_parse_u64(bytes_of_text(optarg), &port) || port == 0 || port > UINT16_MAX)
                return wrong_usage("--port takes the number of a port; ");
            plan.port = (int)port;
            break;
        case 't':
            plan.has_tls = true;
            break;
        case 'h':
            (void)fputs(USAGE, stdout);
            return EXIT_DONE;
        default:
            return wrong_usage("");
        }
    }
    return init(&plan, out, argc - optind, argv + optind);
}
