#include "harness/clients/simulated_client_internal.h"

#include "harness/clients/node_choice.h"

enum { EXPIRE_MILLISECONDS = 1000 };

/* --- nodes ------------------------------------------------------------------------------------ */

static struct node_set silent_nodes(const struct client *client) {
    enum { AVOIDED_TIMEOUTS = 5 };
    struct node_set silent = {0};
    for (uint32_t i = 0; i < client->setup->node_count; i++) {
        uint64_t failed_at = client->first->links[i].failed_at;
        if (failed_at != 0 && client_now(client).nanoseconds - failed_at <
                                  AVOIDED_TIMEOUTS * client->group->timeout.nanoseconds)
            node_set_add(&silent, i);
    }
    return silent;
}

/* A client with a data centre avoids silent nodes from its first attempt on. Otherwise each request
 * would return to a region that is down. */
static struct node_wish wish_of_first_attempt(const struct client *client) {
    struct node_wish wish = {.turn = client->setup->client};
    if (client->setup->datacentre != NULL)
        wish.silent = silent_nodes(client);
    return wish;
}

void client_change_node(struct client *client) {
    uint32_t failed = client->node;
    /* A node that answers with an error is there, and no reason to leave its data centre. */
    if (!client->request.was_refused)
        client->first->links[failed].failed_at = client_now(client).nanoseconds;
    node_set_add(&client->tried, failed);
    if (node_set_count(client->tried) == client->setup->node_count)
        client->tried = node_set_of(failed);
    struct node_wish wish = {
        .tried = client->tried, .silent = silent_nodes(client), .prng = &client->prng};
    client->node = node_choice(client->setup, &wish);
    if (client->first->home == failed)
        client->first->home = client->node;
}

/* --- operations that the scenario writes out -------------------------------------------------- */

static const struct scenario_operation *next_operation(struct client *client) {
    const struct scenario *scenario = client->history->scenario;
    while (client->operation < scenario->operation_count &&
           scenario->operations[client->operation].client != client->setup->client)
        client->operation++;
    return client->operation < scenario->operation_count ? &scenario->operations[client->operation]
                                                         : NULL;
}

static void take_operation(struct client *client) {
    const struct scenario_operation *next =
        client->is_auditing ? &client->audited : next_operation(client);
    const struct client_setup *setup = client->setup;
    client->operation++;
    client->written = next;
    client->action = next->action;
    client->key = client->history->group_key_first[setup->group_index] + next->key;
    client->value_size = next->value_size;
    client->retries_left = client->group->retries;
    struct node_wish wish = wish_of_first_attempt(client);
    client->node = node_choice(setup, &wish);
    uint32_t node = next->node;
    if (node == SCENARIO_MARKED_NODE)
        node = setup->waits[client->wait].node;
    client->wait += next->when.is_set;
    for (uint32_t i = 0; i < setup->node_count; i++)
        client->node = setup->nodes[i] == node ? i : client->node;
}

static struct instant due_as_written(struct client *client, struct instant now) {
    const struct scenario_operation *next = next_operation(client);
    if (next == NULL)
        return INSTANT_NEVER;
    struct duration at = next->at;
    if (next->when.is_set) {
        const struct mark_wait *wait = &client->setup->waits[client->wait];
        if (!wait->is_over)
            return INSTANT_NEVER;
        at.nanoseconds = wait->due;
    }
    struct instant due = instant_after(client->zero, at);
    return instant_before(due, now) ? now : due;
}

/* The operation is taken at once, so that no other auditor waits for the same one. */
static struct instant due_in_audit(struct client *client, struct instant now) {
    struct audit_queue *queue = client->setup->audit;
    bool has_ended_one = client->is_auditing;
    queue->under_way -= has_ended_one;
    client->is_auditing = queue->taken < queue->limit;
    if (client->is_auditing) {
        client->audited = queue->operations.items[queue->taken++];
        queue->under_way++;
        return now;
    }
    if (has_ended_one && queue->under_way == 0)
        world_interrupt(client->setup->world);
    return INSTANT_NEVER;
}

/* --- operations that are drawn ---------------------------------------------------------------- */

static enum client_action draw_action(struct client *client) {
    uint32_t sum = 0;
    for (uint32_t i = 0; i < ACTION_COUNT; i++)
        sum += client->group->mix[i];
    uint32_t drawn = prng_below(&client->prng, sum);
    for (uint32_t i = 0; i < ACTION_COUNT; i++) {
        if (drawn < client->group->mix[i])
            return (enum client_action)i;
        drawn -= client->group->mix[i];
    }
    CHECK_UNREACHABLE("what was drawn lies below the sum of the weights");
}

/* Key i is about 1 / (i + 1) as likely as key 0, by whole numbers only: first a power of two, each
 * equally likely, then evenly within it. */
static uint32_t draw_zipf(struct prng *prng, uint32_t keys) {
    uint32_t doublings = 32 - (uint32_t)__builtin_clz(keys);
    for (;;) {
        uint32_t doubling = prng_below(prng, doublings);
        uint32_t key = ((uint32_t)1 << doubling) - 1 + prng_below(prng, (uint32_t)1 << doubling);
        if (key < keys)
            return key;
    }
}

/* The clients of a group that preloads take its keys in turn. Their numbers follow each other. */
static uint64_t next_to_preload(const struct client *client) {
    uint32_t count = client->group->count;
    return client->setup->client % count + (uint64_t)client->setup->sequence * count;
}

bool client_has_preloaded(const struct client *client) {
    return client_draws(client) && !client->reads_after &&
           next_to_preload(client) >= client->group->keys;
}

/* Most operations that can create a key take the next unused one. The others go back to a used
 * one, the newest most often. */
static uint32_t draw_fresh(struct client *client) {
    enum { ONE_OLD_IN = 4 };
    uint32_t *used = &client->setup->first_of_group->sequence;
    bool creates =
        action_is(client->action, ACTION_VALUE | ACTION_ADDS) && client->action != ACTION_SETXX;
    if (*used == 0 ||
        (creates && *used < client->group->keys && prng_below(&client->prng, ONE_OLD_IN) != 0))
        return (*used)++;
    return *used - 1 - draw_zipf(&client->prng, *used);
}

static uint32_t draw_key(struct client *client) {
    const struct client_group *group = client->group;
    uint32_t first = client->history->group_key_first[client->setup->group_index];
    uint32_t keys = group->keys;
    if (group->application == APPLICATION_RATE_LIMIT) {
        uint64_t lead_in = client->history->scenario->lead_in.nanoseconds;
        uint64_t window = (client_now(client).nanoseconds - lead_in) / group->window.nanoseconds;
        uint32_t last = keys / group->users - 1;
        keys = group->users;
        first += (window < last ? (uint32_t)window : last) * keys;
    }
    if (group->preloads) {
        uint32_t key = (uint32_t)next_to_preload(client);
        client->setup->sequence++;
        return first + key;
    }
    switch (group->distribution) {
    case KEYS_UNIFORM:
        return first + prng_below(&client->prng, keys);
    case KEYS_ZIPF:
        return first + draw_zipf(&client->prng, keys);
    case KEYS_SEQUENTIAL:
        return first + client->setup->sequence++ % keys;
    case KEYS_FRESH:
        return first + draw_fresh(client);
    }
    CHECK_UNREACHABLE("keys have a known distribution");
}

static enum client_action reading(enum client_action write) {
    return action_is(write, ACTION_BLIND | ACTION_ADDS | ACTION_DATES) ? ACTION_GET : ACTION_READ;
}

bool client_draws(const struct client *client) {
    if (client->group->preloads)
        return true;
    return !client->group->audits && scenario_draws_for(client->history->scenario, client->group);
}

void client_draw_operation(struct client *client) {
    if (!client_draws(client)) {
        take_operation(client);
        return;
    }
    bool unlocks = client->reads_after && client->group->application == APPLICATION_LOCK;
    enum client_action release = client->group->releases_own ? ACTION_DELIFEQ : ACTION_REMOVE;
    client->action = unlocks               ? release
                     : client->reads_after ? reading(client->action)
                                           : draw_action(client);
    client->key = client->reads_after ? client->key : draw_key(client);
    client->reads_after = false;
    /* A second DEL might take the lock from its next holder. */
    client->retries_left = unlocks ? 0 : client->group->retries;
    struct node_wish wish = wish_of_first_attempt(client);
    wish.preferred = client->group->choice == CHOICE_ANY ? NULL : &client->node;
    wish.prng = &client->prng;
    client->node = node_choice(client->setup, &wish);
}

static struct instant later_by(struct instant now, const struct distribution *distribution,
                               struct prng *prng) {
    uint64_t drawn = distribution_sample(distribution, prng);
    return instant_after(now, (struct duration){drawn > 0 ? drawn : 1});
}

/* Pauses grow with the time since the last change, so each time scale after it gets about as many
 * operations, and a long rest costs few. */
static struct instant due_after_change(struct client *client, struct instant now) {
    enum { GROWTH = 4 };
    uint64_t since = client_now(client).nanoseconds - client->changed_at;
    uint64_t most = client->group->after_changes.nanoseconds + GROWTH * since;
    return instant_after(now, (struct duration){1 + prng_below_u64(&client->prng, most)});
}

struct instant client_draw_due(struct client *client, struct instant now) {
    const struct client_group *group = client->group;
    if (client->reads_after && group->application == APPLICATION_LOCK)
        return instant_after(now, (struct duration){group->hold.nanoseconds + 1});
    if (client->reads_after)
        return later_by(now, &group->read_after, &client->prng);
    if (group->audits)
        return due_in_audit(client, now);
    if (!client_draws(client))
        return due_as_written(client, now);
    struct instant due = later_by(now, &group->think_time, &client->prng);
    return group->after_changes.nanoseconds == 0
               ? due
               : instant_earlier(due, due_after_change(client, now));
}

uint64_t client_draw_ttl(struct client *client, enum client_action action) {
    const struct value_range *ttl = &client->group->ttl;
    if (!action_is(action, ACTION_TTL))
        return 0;
    if (client->written != NULL && client->written->ttl != 0)
        return client->written->ttl;
    if (ttl->high == 0)
        return action_is(action, ACTION_DATES) ? EXPIRE_MILLISECONDS : 0;
    return prng_between(&client->prng, ttl->low, ttl->high);
}

enum ttl_form client_draw_ttl_form(struct client *client) {
    enum ttl_form form =
        client->written != NULL ? client->written->ttl_form : client->group->ttl_form;
    return form == TTL_ANY ? (enum ttl_form)prng_below(&client->prng, TTL_ANY) : form;
}

enum expire_if client_draw_expire_if(struct client *client, enum client_action action) {
    enum expire_if condition =
        client->written != NULL ? client->written->expire_if : client->group->expire_if;
    if (!action_is(action, ACTION_EXPIRE_IF))
        return EXPIRE_ALWAYS;
    return condition == EXPIRE_ANY ? (enum expire_if)prng_below(&client->prng, EXPIRE_ANY)
                                   : condition;
}

int64_t client_draw_amount(const struct client *client, enum client_action action) {
    int64_t by = 1 + (client->history->write_count - 1) % SCENARIO_BY_MAX;
    if (client->group->application == APPLICATION_RATE_LIMIT)
        by = 1;
    if (client->written != NULL)
        by = client->written->by != 0 ? client->written->by : 1;
    return !action_is(action, ACTION_ADDS) ? 0 : action == ACTION_DECR ? -by : by;
}

uint32_t client_draw_value_size(struct client *client) {
    const struct value_range *size = &client->group->value_size;
    if (client->value_size != 0)
        return client->value_size;
    if (size->low == size->high)
        return (uint32_t)size->low;
    return (uint32_t)prng_between(&client->prng, size->low, size->high);
}
