#include "engine/node/core/user_config.h"

#include "engine/base/text.h"
#include "engine/node/core/node_config.h"

static bool name_is_valid(struct bytes name) {
    for (size_t i = 0; i < name.size; i++) {
        if (name.data[i] <= ' ' || name.data[i] > '~')
            return false;
    }
    return name.size > 0 && name.size <= USER_NAME_MAX;
}

/* Null, or the rest of the sentence after "users[1]". */
static const char *find_fault(const struct node_config *config, uint32_t index) {
    const struct user_config *user = &config->users[index];
    if (!name_is_valid(user->name))
        return ".name: a name has from 1 to 64 ASCII characters, and no space";
    for (uint32_t i = 0; i < index; i++) {
        if (bytes_equal(config->users[i].name, user->name))
            return ".name: another user has the same name";
    }
    if (config->password.size > 0 && bytes_equal(user->name, bytes_of_text(USER_DEFAULT)))
        return ".name: `password` already defines the user default: keep one of the two";
    if (user->passwords.count == 0)
        return ": needs password, password_file, password_env or password_sha256";
    if (user->pattern_count == 0 && (user->rights & (RIGHT_READ | RIGHT_WRITE)) != 0)
        return ": may read or write, but has no keys: write keys: [\"*\"] for all of them";
    for (uint32_t i = 0; i < user->pattern_count; i++) {
        if (user->patterns[i].size > USER_PATTERN_BYTES_MAX)
            return ".keys: a pattern has 256 bytes at most";
    }
    return NULL;
}

static const char *find_fault_of_secrets(const struct node_config *config) {
    if (config->password.size > SECRET_BYTES_MAX)
        return "password: must not be longer than 1024 characters";
    if (config->second_password.size > 0 && config->password.size == 0)
        return "second_password: needs `password` beside it";
    if (config->password.size > 0 || config->peer_secret.size > 0)
        return NULL;
    if (config->second_peer_secret.size > 0)
        return "second_peer_secret: needs `peer_secret` beside it";
    if (config->user_count > 0)
        return "users: the port for peers would give anybody all keys: set `peer_secret`, the same "
               "on every node";
    return NULL;
}

bool user_configs_are_valid(const struct node_config *config, struct buffer *problem) {
    for (uint32_t i = 0; i < config->user_count; i++) {
        const char *fault = find_fault(config, i);
        if (fault == NULL)
            continue;
        text_append(problem, "users[");
        text_append_u64(problem, i);
        text_append(problem, "]");
        text_append(problem, fault);
        return false;
    }
    const char *fault = find_fault_of_secrets(config);
    if (fault != NULL)
        text_append(problem, fault);
    return fault == NULL;
}
