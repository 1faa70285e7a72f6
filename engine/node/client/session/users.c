#include "engine/node/client/session/users.h"

#include "engine/node/core/node_config.h"
#include "engine/redis/glob.h"

static_assert((int)USER_PATTERN_BYTES_MAX <= (int)GLOB_BYTES_MAX, "every pattern can match");

static void add(struct users *users, const struct user_config *user) {
    struct bytes *patterns = arena_allocate(&users->memory, user->pattern_count * sizeof *patterns);
    for (uint32_t i = 0; i < user->pattern_count; i++)
        patterns[i] = arena_copy(&users->memory, user->patterns[i]);
    struct user_config *copy = &users->all[users->count++];
    *copy = *user;
    copy->name = arena_copy(&users->memory, user->name);
    copy->patterns = patterns;
}

void users_init(struct users *users, const struct node_config *config) {
    *users = (struct users){0};
    users->all = arena_allocate(&users->memory, (config->user_count + 1) * sizeof *users->all);
    if (config->password.size > 0 || config->user_count == 0) {
        struct bytes every_key = bytes_of_text("*");
        struct user_config user = {.name = bytes_of_text(USER_DEFAULT),
                                   .patterns = &every_key,
                                   .pattern_count = 1,
                                   .rights = RIGHTS_ALL};
        secrets_add(&user.passwords, config->password);
        secrets_add(&user.passwords, config->second_password);
        add(users, &user);
    }
    for (uint32_t i = 0; i < config->user_count; i++)
        add(users, &config->users[i]);
}

void users_deinit(struct users *users) {
    arena_deinit(&users->memory);
    *users = (struct users){0};
}

const struct user_config *users_find(const struct users *users, struct bytes name) {
    for (uint32_t i = 0; i < users->count; i++) {
        if (bytes_equal(users->all[i].name, name))
            return &users->all[i];
    }
    return NULL;
}

/* An unknown name costs the same work as a wrong password. */
const struct user_config *users_log_in(const struct users *users, struct bytes name,
                                       struct bytes password) {
    static const struct secrets NONE = {.count = 0};
    const struct user_config *user = users_find(users, name);
    struct sha256 digest = sha256_of(password);
    bool is_right = secrets_contain(user == NULL ? &NONE : &user->passwords, &digest);
    return is_right || user == users_anonymous(users) ? user : NULL;
}

const struct user_config *users_anonymous(const struct users *users) {
    return users->all[0].passwords.count == 0 ? &users->all[0] : NULL;
}

bool user_has_every_key(const struct user_config *user) {
    for (uint32_t i = 0; i < user->pattern_count; i++) {
        if (user->patterns[i].size == 1 && user->patterns[i].data[0] == '*')
            return user->denied_databases == 0;
    }
    return false;
}

bool user_has_key(const struct user_config *user, struct key_name key) {
    for (uint32_t i = 0; i < user->pattern_count; i++) {
        if (glob_matches(user->patterns[i], key.name, false))
            return user_has_database(user, key.database);
    }
    return false;
}
