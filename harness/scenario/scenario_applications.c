/* The key `application` of a group of clients, and the keys that go with it. */
#include "harness/scenario/scenario_units.h"
#include "harness/scenario/scenario_words.h"

enum { USES_PER_LOGIN = 9, HOLDS_PER_LEASE = 10 };

static void refuse_strangers(struct loader *loader, const struct client_file *file,
                             enum application application) {
    const struct {
        const char *key;
        bool is_given;
        enum application of;
    } keys[] = {{"limit", file->limit != NULL, APPLICATION_RATE_LIMIT},
                {"window", file->window != NULL, APPLICATION_RATE_LIMIT},
                {"hold", file->hold != NULL, APPLICATION_LOCK},
                {"release", file->release != NULL, APPLICATION_LOCK}};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (keys[i].is_given && keys[i].of != application)
            loader_refuse(loader, keys[i].key, "goes with application: %s",
                          APPLICATION_WORDS[keys[i].of]);
    }
    if (application != APPLICATION_NONE && file->preload != NULL && *file->preload)
        loader_refuse(loader, "preload", "is one SET of each key: it takes no application");
}

static void load_rate_limit(struct loader *loader, const struct client_file *file,
                            struct client_group *group) {
    uint64_t duration = loader->scenario->duration.nanoseconds;
    if (file->limit == NULL)
        loader_refuse(loader, "application",
                      "rate_limit needs limit: how many requests a user may make in a window");
    loader_number(loader, "limit", file->limit, 1, UINT32_MAX, &group->limit);
    group->window.nanoseconds = duration;
    loader_duration(loader, "window", file->window, &group->window);
    if (group->window.nanoseconds == 0)
        loader_refuse(loader, "window", "is 0");
    if (group->distribution == KEYS_FRESH)
        loader_refuse(loader, "distribution", "fresh does not go with application: rate_limit");
    if (loader->failed || group->window.nanoseconds == 0)
        return;
    uint64_t windows = (duration - 1) / group->window.nanoseconds + 1;
    if (windows > SCENARIO_KEYS_MAX / group->keys)
        loader_refuse(loader, "window",
                      "each of %u users has a key for each window, and that makes more than %d: "
                      "write a longer window, or fewer keys",
                      group->keys, SCENARIO_KEYS_MAX);
    group->users = group->keys;
    group->keys *= loader->failed ? 1 : (uint32_t)windows;
}

static void load_lock(struct loader *loader, const struct client_file *file,
                      struct client_group *group) {
    if (file->ttl == NULL)
        loader_refuse(loader, "application", "lock needs ttl: its lease");
    if (file->read_after != NULL)
        loader_refuse(loader, "read_after", "does not go with application: lock");
    group->hold.nanoseconds =
        duration_of_milliseconds(group->ttl.low).nanoseconds / HOLDS_PER_LEASE;
    loader_duration(loader, "hold", file->hold, &group->hold);
    group->releases_own = loader_choice(loader, "release", file->release, RELEASE_WORDS, 0) != 0;
}

static void set_usual_mix(struct client_group *group) {
    if (group->application == APPLICATION_NONE || group->application == APPLICATION_CART)
        return;
    memset(group->mix, 0, sizeof group->mix);
    if (group->application == APPLICATION_RATE_LIMIT)
        group->mix[group->ttl.high != 0 ? ACTION_MULTI : ACTION_INCR] = 1;
    group->mix[ACTION_SETNX] = group->application == APPLICATION_LOCK;
    if (group->application == APPLICATION_SESSION) {
        group->mix[ACTION_SET] = 1;
        group->mix[ACTION_GETEX] = USES_PER_LOGIN;
    }
}

void scenario_load_application(struct loader *loader, const struct client_file *file,
                               struct client_group *group) {
    group->application = (enum application)loader_choice(loader, "application", file->application,
                                                         APPLICATION_WORDS, APPLICATION_NONE);
    refuse_strangers(loader, file, group->application);
    if (group->application == APPLICATION_RATE_LIMIT)
        load_rate_limit(loader, file, group);
    if (group->application == APPLICATION_LOCK)
        load_lock(loader, file, group);
    if (group->application == APPLICATION_SESSION && file->ttl == NULL)
        loader_refuse(loader, "application", "session needs ttl: how long one lasts unused");
    if (file->mix == NULL)
        set_usual_mix(group);
}

/* Groups that share a rate limit must agree on which key is whose, and when. */
void scenario_check_applications(struct loader *loader) {
    const struct scenario *scenario = loader->scenario;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        loader_enter(loader, "clients[%u]", i);
        for (const struct client_group *other = scenario->groups; other < group; other++) {
            if (group->application == APPLICATION_RATE_LIMIT &&
                other->application == APPLICATION_RATE_LIMIT &&
                strcmp(group->key_prefix, other->key_prefix) == 0 &&
                group->database == other->database &&
                (group->users != other->users || group->limit != other->limit ||
                 group->window.nanoseconds != other->window.nanoseconds))
                loader_refuse(loader, "",
                              "shares its rate limit with '%s': give both the same keys, limit and "
                              "window, or another key_prefix",
                              other->name);
        }
    }
}
