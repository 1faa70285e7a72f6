/* dunlin init: the configuration files of a new cluster, or of nodes that join one. It writes all
 * of them or none, and never replaces a file: that might hold the only copy of a password. */
#include "server/daemon/config/server_config.h"
#include "server/options/options.h"
#include "server/subcommand.h"
#include "server/text/quoting.h"
#include "server/tools/init_model.h"
#include "server/tools/new_files.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/random.h>
#include <unistd.h>

/* The ports for metrics begin a hundred below those for peers. */
enum { PER_HOST_MAX = 100 };

static const char USAGE[] =
    "usage: dunlin init [NAME=]HOST[:PORT] ... [OPTIONS]\n"
    "\n"
    "Writes a commented configuration file for each node of a new cluster, with random\n"
    "secrets. Nodes are called n1, n2, ... unless you name them. A host that is given several\n"
    "times gets several nodes. Nodes beyond loopback get certificates, and use TLS between them.\n"
    "No file is replaced, and no host is contacted.\n"
    "\n" OPTIONS_HERE "\n"
    "exit code: 0 done, 1 a file exists or cannot be written, 2 wrong usage\n"
    "\n"
    "examples:\n"
    "  dunlin init 10.0.0.1 10.0.0.2 10.0.0.3 --cluster shop --out shop\n"
    "  dunlin init 10.0.0.1 10.0.0.2 10.0.0.3 --nodes-per-host 8\n"
    "  dunlin init 10.0.0.4 --join shop/n1.yaml\n"
    "  dunlin init east=db1.example west=db2.example north=db3.example:7100\n"
    "  dunlin init localhost localhost localhost --dir data\n";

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

/* --- certificates ----------------------------------------------------------------------------- */

static bool write_certificate(const struct tls_identity *authority, const struct init_node *node,
                              struct new_files *files) {
    const char *host = node->host;
    struct tls_identity own = tls_issue_node(authority, node->name, &host, 1, TLS_WHOLE_TERM);
    bool is_written = new_files_write_identity(files, node->name, &own);
    tls_identity_free(&own);
    return is_written;
}

static bool write_new_authority(const struct init_plan *plan, struct new_files *files) {
    struct tls_identity authority = tls_issue_authority(TLS_AUTHORITY_DAYS);
    bool is_written = new_files_write_identity(files, "ca", &authority);
    for (uint32_t i = 0; i < plan->nodes.count && is_written; i++)
        is_written = write_certificate(&authority, &plan->nodes.items[i], files);
    tls_identity_free(&authority);
    return is_written;
}

static bool exists(const char *directory, const char *name, const char *ending) {
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/%s%s", directory, name, ending);
    return access(path, F_OK) == 0;
}

/* A certificate that is there already is kept: it may have more names, or another issuer. */
static bool certify(const struct init_node *node, const char *directory, struct new_files *files) {
    if (exists(files->directory, node->name, ".pem") &&
        exists(files->directory, node->name, ".key")) {
        printf("%s/%s.pem  is there already, and is kept\n", files->directory, node->name);
        return true;
    }
    struct tls_identity authority;
    struct buffer why = {0};
    bool is_written = tls_read_authority(&authority, directory, &why) &&
                      write_certificate(&authority, node, files);
    if (why.size > 0)
        (void)fprintf(
            stderr,
            "dunlin: %.*s; nothing was written. Name the directory with ca.pem and ca.key "
            "by --authority, or put %s.pem and %s.key of your own into %s\n",
            (int)why.size, (const char *)why.data, node->name, node->name, files->directory);
    tls_identity_free(&authority);
    buffer_deinit(&why);
    return is_written;
}

/* --- the whole -------------------------------------------------------------------------------- */

struct places {
    const char *out, *authority;
};

static int write_node(const struct init_plan *plan, uint32_t index, struct places places,
                      struct new_files *files) {
    const struct init_node *node = &plan->nodes.items[index];
    struct buffer text = {0};
    init_plan_append_file(plan, index, &text);
    bool is_written =
        new_files_write(files, node->name, ".yaml", buffer_bytes(&text), 0600) &&
        (plan->known == 0 || !plan->has_tls || certify(node, places.authority, files));
    buffer_deinit(&text);
    if (!is_written)
        return EXIT_FAILED;
    /* Only a founder's file is checked: a model may name files that only the hosts have. */
    return index == 0 ? check_file(files->paths.items[files->paths.count - 1]) : EXIT_DONE;
}

static int write_files(const struct init_plan *plan, struct places places) {
    struct new_files files = {.directory = places.out};
    bool founds = plan->known == 0;
    int code = EXIT_DONE;
    if (founds && plan->has_tls && !write_new_authority(plan, &files))
        code = EXIT_FAILED;
    for (uint32_t i = plan->known; i < plan->nodes.count && code == EXIT_DONE; i++)
        code = write_node(plan, i, places, &files);
    if (code == EXIT_DONE && founds && !write_secrets(plan, &files))
        code = EXIT_FAILED;
    if (code == EXIT_DONE && init_plan_has_ticket(plan) &&
        !new_files_write(&files, plan->nodes.items[0].name, ".yaml" FOUNDING_TICKET,
                         bytes_of_text("The node's first start removes this file.\n"), 0600))
        code = EXIT_FAILED;
    new_files_close(&files, code == EXIT_DONE);
    return code;
}

static void print_machine_steps(const struct init_plan *plan) {
    const struct init_node *first = &plan->nodes.items[plan->known];
    printf("For all nodes of %s at once:\n  install -m 640 -g dunlin %s-* %s%s/etc/dunlin/\n"
           "  systemctl enable --now",
           first->host, first->place.machine, plan->has_tls ? plan->tls.authority : "",
           plan->has_tls ? " " : "");
    for (int i = 0; i < plan->per_host; i++)
        printf(" dunlin@%s", first[i].name);
    puts("\nFrom then on, `systemctl start`, `stop` and `restart` take dunlin.target for them.");
}

/* No file is replaced, so the operator must do that. */
static void print_changed_shares(const struct init_plan *plan) {
    for (uint32_t i = 0; i < plan->known; i++) {
        const struct init_node *old = &plan->nodes.items[i];
        bool has_new_neighbour = false;
        for (uint32_t j = plan->known; j < plan->nodes.count; j++)
            has_new_neighbour |= init_nodes_share_host(old, &plan->nodes.items[j]);
        if (has_new_neighbour)
            printf("If %s still runs on %s, give it `nodes_per_host: %u`, so that it takes only "
                   "its share of memory after its next restart.\n",
                   old->name, old->host, init_plan_count_beside(plan, old));
    }
}

static void print_start(const struct init_plan *plan, const char *name) {
    struct buffer files = {0};
    append_format(&files, "%s.yaml", name);
    if (plan->has_tls)
        append_format(&files, " %s.pem %s.key %s", name, name, plan->tls.authority);
    buffer_put_u8(&files, 0);
    printf("\nCopy each node's files to its host (for the first: %s), and start it there:\n"
           "  dunlin serve --config %s.yaml\n"
           "or, with the Debian package:\n"
           "  install -m 640 -g dunlin %s /etc/dunlin/\n"
           "  systemctl enable --now dunlin@%s\n",
           (const char *)files.data, name, (const char *)files.data, name);
    buffer_deinit(&files);
}

static void print_next_steps(const struct init_plan *plan, const char *out) {
    for (uint32_t i = plan->known; i < plan->nodes.count; i++)
        printf("%s/%s.yaml  for %s, clients at port %d\n", out, plan->nodes.items[i].name,
               plan->nodes.items[i].host, plan->nodes.items[i].port);
    const char *name = plan->nodes.items[plan->known].name;
    if (plan->known == 0)
        printf("%s/admin.password  for you: dunlin cluster status --password-file admin.password\n"
               "%s/app.password  for applications, which log in as `app`\n"
               "%s/peers.secret  the secret of the nodes, which their files have too\n",
               out, out, out);
    if (plan->known == 0 && plan->has_tls)
        printf("%s/ca.pem  for every node, and for clients that use TLS\n"
               "%s/ca.key  signs the certificates of later nodes: keep it off the nodes\n",
               out, out);
    print_start(plan, name);
    if (plan->per_host > 1)
        print_machine_steps(plan);
    if (plan->known == 0)
        printf("%s found the cluster, on the host of %s only, and never again:\n"
               "  dunlin serve --config %s.yaml --found\n"
               "or, with the Debian package:\n"
               "  runuser -u dunlin -- dunlin serve --config /etc/dunlin/%s.yaml --found\n",
               init_plan_has_ticket(plan) ? "If you copy the files, then" : "Then", name, name,
               name);
    print_changed_shares(plan);
    if (plan->known == 0)
        printf("\nKeep these files. To add a machine: dunlin init HOST --join %s/%s.yaml%s\n", out,
               name, plan->per_host > 0 ? " --nodes-per-host COUNT" : "");
    else
        puts("\nThen review the change with `dunlin cluster plan`, and let the node in with\n"
             "`dunlin cluster commit --wait`.");
}

static int init(struct init_plan *plan, struct places places, int count, char **hosts) {
    if (count == 0 || count > RING_MEMBERS_MAX)
        return options_refuse("give from 1 to 1024 hosts");
    plan->cluster = plan->cluster != NULL ? plan->cluster : "dunlin";
    plan->data = plan->data != NULL ? plan->data : "/var/lib/dunlin";
    if (places.out[0] == 0 || plan->data[0] == 0)
        return options_refuse("the name of a directory is empty");
    if (!is_utf8(bytes_of_text(plan->cluster)) || !is_utf8(bytes_of_text(plan->data)))
        return options_refuse("YAML holds only UTF-8, which --cluster or --dir is not");
    int code = EXIT_DONE;
    for (int i = 0; i < count && code == EXIT_DONE; i++)
        code = init_plan_add(plan, hosts[i]) ? EXIT_DONE : EXIT_USAGE;
    if (code == EXIT_DONE)
        init_plan_choose_tls(plan);
    if (code == EXIT_DONE && plan->has_tls && !init_plan_check_tls(plan))
        code = EXIT_USAGE;
    draw_secrets(plan);
    if (code == EXIT_DONE) {
        init_plan_place(plan);
        code = write_files(plan, places);
    }
    if (code == EXIT_DONE)
        print_next_steps(plan, places.out);
    return code;
}

/* `path` is the model's; null for a new cluster. */
static int init_after(const char *path, struct init_plan *plan, struct places places, int count,
                      char **hosts) {
    if (path == NULL && places.authority != NULL)
        return options_refuse("--authority goes with --join");
    if (plan->has_tls && plan->declines_tls)
        return options_refuse("give either --tls or --no-tls");
    if (path != NULL && (plan->cluster != NULL || plan->has_tls || plan->declines_tls))
        return options_refuse("with --join, the file says what --cluster, --tls or --no-tls would");
    if (path != NULL && plan->grows_to > 0)
        return options_refuse("--grow-to is for a new cluster: the partitions of one never change");
    if (path != NULL && plan->is_linearizable)
        return options_refuse("--linearizable is for a new cluster: a node that joins takes the "
                              "cluster's keyspaces");
    if (plan->grows_to > 0 && plan->grows_to < count)
        return options_refuse("--grow-to is less than the number of hosts");
    if (count * plan->per_host > (plan->grows_to > 0 ? plan->grows_to : RING_MEMBERS_MAX))
        return options_refuse("that makes %d nodes, which is more than %s", count * plan->per_host,
                              plan->grows_to > 0 ? "--grow-to" : "the 1024 of a cluster");
    struct init_model model = {0};
    int code = EXIT_USAGE;
    if (path == NULL || init_model_read(&model, path, plan)) {
        const char *here = path != NULL ? model.directory : ".";
        places.out = places.out != NULL ? places.out : here;
        places.authority = places.authority != NULL ? places.authority : here;
        code = init(plan, places, count, hosts);
    }
    init_model_free(&model);
    LIST_DEINIT(&plan->nodes);
    return code;
}

int subcommand_init(int argc, char **argv) {
    struct init_plan plan = {.port = 7000, .tls.authority = "ca.pem"};
    struct places places = {0};
    const char *model = NULL;
    const struct option_row rows[] = {
        option_text("--out DIRECTORY", &places.out,
                    "where the files go (default: the current directory)"),
        option_text("--cluster NAME", &plan.cluster, "the cluster's name (default dunlin)"),
        option_text("--dir DIRECTORY", &plan.data,
                    "on the hosts: nodes keep their data below it (default /var/lib/dunlin). A "
                    "relative path starts at the node's file"),
        option_int("--port PORT", &plan.port, 1, UINT16_MAX,
                   "for clients (default 7000). Peers listen 1000 ports higher"),
        option_int("--nodes-per-host COUNT", &plan.per_host, 1, PER_HOST_MAX,
                   "so many nodes for each host, on consecutive ports. They share its memory and "
                   "cores, and never hold replicas of one key. NAME is then the host's (default "
                   "h1, h2, ...), and its nodes are NAME-1, NAME-2, ..."),
        option_int("--grow-to NODES", &plan.grows_to, 1, RING_MEMBERS_MAX,
                   "the most nodes that the cluster may ever have. It decides the number of "
                   "partitions (default: three times as many as now, and at least 100)"),
        option_flag("--linearizable", &plan.is_linearizable, INIT_LINEARIZABLE_HELP),
        option_flag("--tls", &plan.has_tls, "requires TLS of clients too, and also on loopback"),
        option_flag("--no-tls", &plan.declines_tls,
                    "no certificates: all data crosses the network in plain text"),
        option_text("--join FILE", &model,
                    "the nodes are to join the cluster of the member that has this file. They get "
                    "its secrets, users and settings, and certificates if it uses TLS. The files "
                    "go beside FILE, and the data where that member has it"),
        option_text("--authority DIRECTORY", &places.authority,
                    "for --join: has ca.pem and ca.key (default: that of FILE)"),
        OPTIONS_END,
    };
    struct operands hosts = options_read("dunlin init", USAGE, rows, argc, argv);
    return init_after(model, &plan, places, hosts.count, hosts.items);
}
