#include "server/daemon/config/config_secrets.h"

#include "engine/base/text.h"
#include "server/client/address.h"
#include "server/daemon/config/server_config.h"
#include "server/text/quoting.h"
#include "server/text/secret_file.h"
#include "server/yaml/config_file.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/random.h>

struct reading {
    struct server_config *config;
    const char *path;
    struct bytes text;
    struct config_problem *problem;
    char group[32]; /* where the keys are: "" or "users[2]." */
};

static void refuse(struct reading *reading, const char *key, const char *suffix, const char *why) {
    char whole[sizeof reading->problem->key];
    (void)snprintf(whole, sizeof whole, "%s%s%s", reading->group, key, suffix);
    config_refuse(reading->problem, reading->text, whole, "%s", why);
}

/* --- one secret ------------------------------------------------------------------------------- */

/* Takes over `secret`. A zero follows the bytes. */
static struct bytes keep(struct reading *reading, char *secret) {
    struct bytes kept =
        arena_copy(&reading->config->secrets.memory, bytes_of(secret, strlen(secret) + 1));
    free(secret);
    return bytes_of(kept.data, kept.size - 1);
}

static struct bytes fetch(struct reading *reading, const char *key, const char *suffix,
                          char *(*from)(const char *, struct buffer *), const char *name) {
    struct buffer why = {0};
    char *secret = from(name, &why);
    buffer_put_u8(&why, 0);
    if (secret == NULL)
        refuse(reading, key, suffix, (const char *)why.data);
    buffer_deinit(&why);
    return secret == NULL ? (struct bytes){0} : keep(reading, secret);
}

/* A relative path starts at the directory of the node's file. */
static struct bytes fetch_file(struct reading *reading, const char *key, const char *name) {
    const char *slash = name[0] == '/' ? NULL : strrchr(reading->path, '/');
    struct buffer path = {0};
    append_format(&path, "%.*s%s", slash == NULL ? 0 : (int)(slash + 1 - reading->path),
                  reading->path, name);
    buffer_put_u8(&path, 0);
    struct bytes secret = fetch(reading, key, "_file", secret_from_file, (const char *)path.data);
    buffer_deinit(&path);
    return secret;
}

/* Empty when it is not given, or only as a digest. An empty one is more often an accident than a
 * wish to serve everybody: "password: #Xy7pQ" is a comment. */
static struct bytes read_secret(struct reading *reading, const char *key,
                                const struct secret_source *source) {
    struct bytes secret = {0};
    int sources = (source->text != NULL) + (source->file != NULL) + (source->env != NULL) +
                  (source->sha256 != NULL);
    if (sources > 1)
        refuse(reading, key,
               source->file != NULL  ? "_file"
               : source->env != NULL ? "_env"
                                     : "",
               "another key gives the same secret: keep one of them");
    else if (source->file != NULL)
        secret = fetch_file(reading, key, source->file);
    else if (source->env != NULL)
        secret = fetch(reading, key, "_env", secret_from_environment, source->env);
    else if (source->text != NULL && source->text[0] == 0)
        refuse(reading, key, "",
               "the password is empty: quote it if it begins with a symbol such as #, or leave "
               "the key out to have none");
    else if (source->text != NULL)
        secret = bytes_of_text(source->text);
    if (secret.size > SECRET_BYTES_MAX)
        refuse(reading, key, "", "must not be longer than 1024 characters");
    return secret;
}

static bool parse_digest(const char *text, struct sha256 *digest) {
    enum { DIGITS = 2 * SHA256_BYTES };
    if (strlen(text) != DIGITS || strspn(text, "0123456789abcdefABCDEF") != DIGITS)
        return false;
    for (size_t i = 0; i < SHA256_BYTES; i++)
        digest->bytes[i] = (uint8_t)strtoul((char[]){text[2 * i], text[2 * i + 1], 0}, NULL, 16);
    return true;
}

/* --- users ------------------------------------------------------------------------------------ */

/* Returns the password, unless the file has only its digest. */
static struct bytes add_password(struct reading *reading, const char *key,
                                 const struct secret_source *source, struct secrets *passwords) {
    struct bytes password = read_secret(reading, key, source);
    secrets_add(passwords, password);
    if (source->sha256 == NULL || password.size > 0)
        return password;
    struct sha256 *digest = &passwords->digests[passwords->count++];
    struct sha256 of_nothing = sha256_of(password);
    if (!parse_digest(source->sha256, digest))
        refuse(reading, key, "_sha256",
               "must be 64 hexadecimal digits, as of `printf %s \"$PASSWORD\" | sha256sum`");
    else if (sha256_equal(digest, &of_nothing))
        refuse(reading, key, "_sha256", "is the digest of an empty password");
    return password;
}

static uint32_t read_rights(struct reading *reading, const struct user_file *from) {
    static const char *const NAMES[] = USER_RIGHT_NAMES;
    uint32_t rights = 0;
    for (uint32_t i = 0; i < from->allow_count; i++) {
        uint32_t right = 0;
        while (right < USER_RIGHT_COUNT && strcmp(NAMES[right], from->allow[i]) != 0)
            right++;
        if (right == USER_RIGHT_COUNT)
            refuse(reading, "allow", "", "may list only read, write, admin and scripting");
        rights |= 1u << right;
    }
    return rights;
}

static uint32_t read_denied_databases(struct reading *reading, const struct user_file *from) {
    uint32_t denied = from->databases_count > 0 ? DATABASES_ALL : 0;
    for (uint32_t i = 0; i < from->databases_count; i++) {
        uint64_t database;
        if (text_parse_u64(bytes_of_text(from->databases[i]), &database) &&
            database < DATABASES_MAX)
            denied &= ~(1U << database);
        else
            refuse(reading, "databases", "", "may list only numbers from 0 to 15");
    }
    return denied;
}

static struct user_config read_user(struct reading *reading, const struct user_file *from) {
    struct config_secrets *secrets = &reading->config->secrets;
    struct bytes *patterns = arena_allocate(&secrets->memory, from->keys_count * sizeof *patterns);
    for (uint32_t i = 0; i < from->keys_count; i++)
        patterns[i] = bytes_of_text(from->keys[i]);
    struct user_config user = {.name = bytes_of_text(from->name),
                               .patterns = patterns,
                               .pattern_count = from->keys_count,
                               .rights = read_rights(reading, from),
                               .denied_databases = read_denied_databases(reading, from)};
    struct bytes password = add_password(reading, "password", &from->password, &user.passwords);
    (void)add_password(reading, "second_password", &from->second_password, &user.passwords);
    if (secrets->login.password == NULL && password.size > 0 && (user.rights & RIGHT_ADMIN) != 0)
        secrets->login = (struct login){from->name, (const char *)password.data};
    return user;
}

static void read_users(struct reading *reading) {
    struct server_config *config = reading->config;
    uint32_t count = config->file->users_count;
    struct user_config *users = arena_allocate(&config->secrets.memory, count * sizeof *users);
    for (uint32_t i = 0; i < count; i++) {
        (void)snprintf(reading->group, sizeof reading->group, "users[%u].", i);
        users[i] = read_user(reading, &config->file->users[i]);
    }
    reading->group[0] = 0;
    config->node.users = users;
    config->node.user_count = count;
}

/* --- the ports -------------------------------------------------------------------------------- */

/* The port for peers gives away all keys, so users would be no limit without a secret on it. A node
 * that has peers is refused for that (user_config.h). One that is alone needs no peers. */
static void shut_out_peers(struct reading *reading) {
    struct server_config *config = reading->config;
    uint8_t *drawn = arena_allocate(&config->secrets.memory, SHA256_BYTES);
    CHECK(getrandom(drawn, SHA256_BYTES, 0) == SHA256_BYTES);
    config->node.peer_secret = bytes_of(drawn, SHA256_BYTES);
    config->secrets.admits_no_peers = true;
    text_append(&config->warnings, "there are `users` but no `peer_secret`, so this node links "
                                   "with no other\n");
}

/* Anybody who reaches an open port owns the data: so nobody may reach it from outside. */
static void check_port(struct reading *reading, const char *key, const char *address, bool is_open,
                       const char *other_guard) {
    if (is_open && !address_is_loopback(address))
        config_refuse(reading->problem, reading->text, key,
                      "'%s' reaches beyond loopback, and no password is set: set `password` (or "
                      "--password-file) or `%s`, or listen on 127.0.0.1",
                      address, other_guard);
}

/* --password "$UNSET" must neither take the file's password away, nor stand for none. */
static struct bytes read_password(struct reading *reading, const struct server_overrides *flags) {
    if (flags->password != NULL && flags->password[0] != 0)
        return bytes_of_text(flags->password);
    if (flags->password_file != NULL)
        return fetch(reading, "--password", "_file", secret_from_file, flags->password_file);
    struct bytes password = read_secret(reading, "password", &reading->config->file->password);
    if (flags->password != NULL && password.size == 0)
        refuse(reading, "--password", "", "is empty: leave the option out to have no password");
    return password;
}

void config_secrets_apply(struct server_config *config, const struct server_overrides *overrides,
                          const char *path, struct bytes text, struct config_problem *problem) {
    struct reading reading = {config, path, text, problem, ""};
    const struct config_file *file = config->file;
    struct node_config *node = &config->node;
    node->password = read_password(&reading, overrides);
    node->second_password = read_secret(&reading, "second_password", &file->second_password);
    node->peer_secret = overrides->peer_secret_file != NULL
                            ? fetch(&reading, "--peer_secret", "_file", secret_from_file,
                                    overrides->peer_secret_file)
                            : read_secret(&reading, "peer_secret", &file->peer_secret);
    node->second_peer_secret =
        read_secret(&reading, "second_peer_secret", &file->second_peer_secret);
    config->secrets.login.password = (const char *)node->password.data;
    read_users(&reading);
    bool has_password = node->password.size > 0;
    if (!has_password && node->peer_secret.size + node->second_peer_secret.size == 0 &&
        node->user_count > 0 && node->member_count == 1 && overrides->discover == NULL)
        shut_out_peers(&reading);
    check_port(&reading, "listen", config->listen, !has_password && node->user_count == 0, "users");
    check_port(&reading, "listen_peers", config->listen_peers,
               !has_password && node->peer_secret.size == 0, "peer_secret");
}
