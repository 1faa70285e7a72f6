#include "server/daemon/config/config_check.h"

#include "engine/base/text.h"
#include "server/client/address.h"
#include "server/daemon/config/advertise.h"

#include <errno.h>
#include <stdio.h>
#include <sys/stat.h>

static bool refuse(struct buffer *problem, const char *key, struct bytes value, const char *why) {
    text_append(problem, key);
    text_append(problem, ": '");
    text_append_quoted(problem, value, ADDRESS_TEXT_SIZE);
    text_append(problem, "' ");
    text_append(problem, why);
    return false;
}

static bool check_address(const char *key, struct bytes address, struct buffer *problem) {
    char text[ADDRESS_TEXT_SIZE + 16], host[ADDRESS_TEXT_SIZE];
    int port;
    (void)snprintf(text, sizeof text, "%.*s", (int)address.size, (const char *)address.data);
    return address_split(text, host, &port) ||
           refuse(problem, key, address, "is not an address: write HOST:PORT");
}

static bool check_members(const struct node_config *node, struct buffer *problem) {
    for (uint32_t i = 0; i < node->member_count; i++) {
        const struct member_config *member = &node->members[i];
        char key[48];
        (void)snprintf(key, sizeof key, "members[%u].client_address", i);
        bool has_own = !bytes_equal(member->client_address, member->address);
        if (has_own && !check_address(key, member->client_address, problem))
            return false;
        (void)snprintf(key, sizeof key, "members[%u].address", i);
        if (!check_address(key, member->address, problem))
            return false;
        for (uint32_t j = 0; j < i; j++) {
            if (bytes_equal(node->members[j].address, member->address))
                return refuse(problem, key, member->address, "is also another member's address");
        }
    }
    return true;
}

static bool check_listeners(const struct server_config *config, struct buffer *problem) {
    struct bytes clients = bytes_of_text(config->listen);
    struct bytes peers = bytes_of_text(config->listen_peers);
    if (!check_address("listen", clients, problem) ||
        !check_address("listen_peers", peers, problem))
        return false;
    return !bytes_equal(clients, peers) || strcmp(strrchr(config->listen, ':'), ":0") == 0 ||
           refuse(problem, "listen_peers", peers, "is also the address for clients");
}

static bool check_metrics(const struct server_config *config, struct buffer *problem) {
    const char *text = config->listen_metrics;
    if (text == NULL)
        return true;
    if (!check_address("listen_metrics", bytes_of_text(text), problem))
        return false;
    bool is_taken = strcmp(text, config->listen) == 0 || strcmp(text, config->listen_peers) == 0;
    return !is_taken || strcmp(strrchr(text, ':'), ":0") == 0 ||
           refuse(problem, "listen_metrics", bytes_of_text(text),
                  "is also the address for clients or peers");
}

/* A directory that is missing is made at the start. */
static bool check_directory(const char *directory, struct buffer *problem) {
    if (directory[0] == 0)
        return refuse(problem, "directory", (struct bytes){0}, "is empty");
    struct stat status;
    bool is_file = stat(directory, &status) == 0 ? !S_ISDIR(status.st_mode) : errno == ENOTDIR;
    return !is_file || refuse(problem, "directory", bytes_of_text(directory), "is not a directory");
}

/* The cause is among the file's warnings. */
static bool check_tls(const struct tls_config *tls, struct buffer *problem) {
    if (tls->fails_handshakes)
        text_append(problem, "tls: these certificates cannot work");
    return !tls->fails_handshakes;
}

bool config_check(const struct server_config *config, const char *join, struct buffer *problem) {
    return check_listeners(config, problem) && check_metrics(config, problem) &&
           advertise_check(config, problem) && check_members(&config->node, problem) &&
           (join == NULL || check_address("--join", bytes_of_text(join), problem)) &&
           check_directory(config->directory, problem) && check_tls(&config->tls, problem);
}
