#include "engine/node/listing/key_flush.h"

#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/listing/flush_pages.h"
#include "engine/node/listing/key_page.h"
#include "engine/node/listing/listing.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"
#include "engine/redis/glob.h"
#include "engine/store/store_prefetch.h"

enum {
    PAGE_KEYS = 1000,
    UNDER_WAY_MAX = 512,  /* deletes, which share their syncs */
    REQUESTS_DIVISOR = 4, /* a flush alone must not overload a node that allows few requests */
    TRIES_MAX = 4,
    LISTS_KEY_BY_KEY = 16,  /* follow a page of deletes that has failed */
    CLOCK_WAIT_DIVISOR = 8, /* of request_timeout */
    CLOCK_WAITS_MAX = 4,
    ABANDONED_MAX = 16, /* a client that times out sends its flush again and again */
};

struct page_start {
    uint32_t position;
    struct buffer key;
};

struct key_flush {
    struct key_flush *next;
    struct deadline timer;  /* Its owner is the upper half of each operation's tag. */
    struct operation asked; /* without its bytes */
    struct buffer patterns;
    uint64_t map; /* that `asked.keyspaces` goes by */
    struct page_start page, next_page;
    struct flush_cutoff cutoff;
    enum { AWAITS_CLOCKS, AWAITS_TURN, FOLLOWS, PAGE_UNLISTED, PAGE_LISTED, PAGE_IS_LAST } state;
    const struct key_flush *leader; /* FOLLOWS: the later flush that does its work too */
    struct flush_pages whole;       /* These are deleted first, and what fails joins `keys`. */
    uint32_t lists_key_by_key;
    struct buffer keys; /* of the page: struct flushed_key, encoded */
    struct reader unsent;
    struct buffer failed; /* These keys are left for the next try. */
    uint32_t under_way, tries;
    uint32_t prefetched; /* of the unsent keys */
    uint64_t deleted;
    bool is_submitting, may_have_written, leaves_keys;
    enum operation_status failure; /* of this try */
    struct buffer reason;          /* of the last failure */
};

static struct key_flush **find(struct node *node, uint64_t tag) {
    struct key_flush **place = &node->flushes;
    while (*place != NULL && (*place)->timer.owner >> 32 != tag >> 32)
        place = &(*place)->next;
    return place;
}

static void destroy(struct key_flush *flush) {
    flush_cutoff_deinit(&flush->cutoff);
    flush_pages_clear(&flush->whole);
    buffer_deinit(&flush->patterns);
    buffer_deinit(&flush->page.key);
    buffer_deinit(&flush->next_page.key);
    buffer_deinit(&flush->keys);
    buffer_deinit(&flush->failed);
    buffer_deinit(&flush->reason);
    memory_release(flush);
}

void key_flush_deinit(struct node *node) {
    for (struct key_flush *flush; (flush = node->flushes) != NULL;) {
        node->flushes = flush->next;
        destroy(flush);
    }
}

bool node_is_flushing(const struct node *node) {
    return node->flushes != NULL;
}

static bool is_abandoned(const struct node *node, const struct key_flush *flush) {
    const struct node_link *link = link_find(node, flush->asked.link);
    return link == NULL || link->may_be_gone;
}

static bool have_same_keys(const struct key_flush *a, const struct key_flush *b) {
    return a->asked.databases == b->asked.databases &&
           bytes_equal(buffer_bytes(&a->patterns), buffer_bytes(&b->patterns));
}

static void list_page(struct node *node, struct key_flush *flush, bool yields);

/* Flushes that ran side by side would each list and delete every key. So one runs at a time. The
 * newest of those that wait has asked for the clocks last, so it deletes all that they must. */
static void begin_next(struct node *node, const struct key_flush *like) {
    struct key_flush *newest = NULL;
    for (struct key_flush *other = node->flushes; other != NULL; other = other->next) {
        if (other->state >= PAGE_UNLISTED && have_same_keys(other, like))
            return;
    }
    for (struct key_flush *other = node->flushes; other != NULL; other = other->next) {
        if (other->state != AWAITS_TURN || !have_same_keys(other, like))
            continue;
        MARK_IF(node, newest != NULL, FLUSHES_SHARE_LISTING);
        other->state = FOLLOWS;
        other->leader = newest;
        newest = newest == NULL ? other : newest;
    }
    if (newest != NULL)
        list_page(node, newest, false);
}

/* An answer may let its client begin another flush, so the list is searched anew for each. */
static void answer_followers(struct node *node, const struct key_flush *leader,
                             struct operation_result result) {
    result.cursor = 0;
    for (struct key_flush *other = node->flushes; other != NULL;) {
        if (other->leader != leader) {
            other = other->next;
            continue;
        }
        *find(node, other->timer.owner) = other->next;
        node->complete(node, other->asked.link, other->asked.tag, &result);
        destroy(other);
        other = node->flushes;
    }
}

static void end(struct node *node, struct key_flush *flush) {
    CHECK(flush->under_way == 0 && flush->timer.position == 0);
    struct operation_result result = {.status = flush->failure, .cursor = flush->deleted};
    if (flush->may_have_written && flush->leaves_keys) {
        result.status = OPERATION_IN_DOUBT;
        narrate_bytes(node, NOTE_WARNING, "a flush has left keys", buffer_bytes(&flush->reason));
    } else if (flush->leaves_keys && result.status == OPERATION_OK) {
        result.status = OPERATION_UNAVAILABLE;
    }
    node->figures.flushes_incomplete += flush->leaves_keys;
    buffer_put_u8(&flush->reason, 0);
    result.reason = (const char *)flush->reason.data;
    *find(node, flush->timer.owner) = flush->next;
    node->complete(node, flush->asked.link, flush->asked.tag, &result);
    answer_followers(node, flush, result);
    begin_next(node, flush);
    destroy(flush);
}

/* --- one page --------------------------------------------------------------------------------- */

struct flushed_key {
    struct bytes key;
    struct timestamp cutoff;
};

static void put_flushed(struct buffer *to, struct flushed_key flushed) {
    buffer_put_bytes(to, flushed.key);
    buffer_put_u64(to, flushed.cutoff.value);
}

static struct flushed_key take_flushed(struct reader *from) {
    struct bytes key = reader_bytes(from);
    return (struct flushed_key){key, {reader_u64(from)}};
}

/* The lower half of a delete's tag is the offset of its key. */
static struct flushed_key flushed_at(const struct key_flush *flush, uint64_t tag) {
    uint32_t offset = (uint32_t)tag;
    CHECK(offset < flush->keys.size);
    struct reader rest = reader_of(bytes_of(flush->keys.data + offset, flush->keys.size - offset));
    return take_flushed(&rest);
}

/* Like any write, a flush does not begin to delete for a command that may be an old one. */
static struct operation part_of(struct node *node, struct key_flush *flush,
                                enum operation_kind kind, struct bytes key) {
    struct operation part = flush->asked;
    part.kind = kind;
    part.key = key;
    part.from_session = false;
    part.tag = flush->timer.owner;
    if (flush->may_have_written)
        part.heard = node->now;
    if (is_abandoned(node, flush))
        part.link = (struct link_id){0};
    flush->under_way++;
    return part;
}

static void list_page(struct node *node, struct key_flush *flush, bool yields) {
    flush->state = PAGE_UNLISTED;
    flush->failure = OPERATION_OK;
    struct operation page = part_of(node, flush, OPERATION_LIST, buffer_bytes(&flush->page.key));
    page.cursor = flush->page.position;
    page.count = PAGE_KEYS;
    page.yields = yields;
    page.cutoff = flush->cutoff.at;
    page.may_miss_hints = flush_cutoff_may_miss_hints(&flush->cutoff);
    if (flush->map != node->map)
        page.keyspaces = (uint32_t)(((uint64_t)1 << node->keyspace_count) - 1);
    if (!node->close_began)
        listing_begin(node, &page);
    else
        operation_fail(node, &page, OPERATION_UNAVAILABLE, "this node is stopping");
}

static bool is_wanted(const struct node *node, const struct key_flush *flush, struct key_name key) {
    bool matches = false;
    for (struct reader patterns = reader_of(buffer_bytes(&flush->patterns));
         patterns.left > 0 && !matches;)
        matches = glob_matches(reader_bytes(&patterns), key.name, false);
    return matches && databases_have(flush->asked.databases, key.database) &&
           !node_keyspace_at(node, key_scope_of(key))->survives_flush;
}

static void keep_reason(struct key_flush *flush, const char *reason) {
    buffer_clear(&flush->reason);
    text_append(&flush->reason, reason != NULL ? reason : "");
}

static uint32_t most_under_way(const struct node *node) {
    return min_u32(UNDER_WAY_MAX, node->config.requests_max / REQUESTS_DIVISOR + 1);
}

/* A later timestamp that proves nothing becomes the key's own cutoff. */
static void take_key(struct node *node, struct key_flush *flush, struct bytes key,
                     struct timestamp written) {
    if (flush_cutoff_spares(node, &flush->cutoff, key, written)) {
        MARK(node, LISTED_KEY_SPARED);
        node->figures.flush_keys_spared++;
        return;
    }
    struct page_entry entry = {.key = key, .cutoff = timestamp_later(flush->cutoff.at, written)};
    if (flush->cutoff.at.value == 0 || flush->lists_key_by_key > 0 || node->close_began ||
        !flush_pages_add(node, &flush->whole, &entry, most_under_way(node)))
        put_flushed(&flush->keys, (struct flushed_key){key, entry.cutoff});
}

/* An expired key is deleted too, because a node with a slower clock still shows it. */
static void take_page(struct node *node, struct key_flush *flush, const struct key_page *page) {
    struct buffer key = {0};
    buffer_clear(&flush->keys);
    buffer_clear(&flush->failed);
    for (uint32_t i = 0; i < page->count; i++) {
        if (!is_wanted(node, flush, page->keys[i].key))
            continue;
        buffer_clear(&key);
        full_key_append(page->keys[i].key, &key);
        take_key(node, flush, buffer_bytes(&key), page->keys[i].written);
    }
    buffer_deinit(&key);
    if (page->gap != NULL) {
        MARK(node, LISTING_HAS_GAP);
        flush->leaves_keys = true;
        keep_reason(flush, page->gap);
    }
    flush->lists_key_by_key -= flush->lists_key_by_key > 0;
    flush->state = page->is_last ? PAGE_IS_LAST : PAGE_LISTED;
    flush->next_page.position = page->next_position;
    buffer_clear(&flush->next_page.key);
    buffer_append(&flush->next_page.key, page->next_key);
}

static void prefetch_unsent(struct node *node, struct key_flush *flush) {
    struct reader rest = flush->unsent;
    struct bytes names[STORE_PREFETCH_MAX];
    uint8_t database = 0;
    uint32_t count = 0;
    while (count < STORE_PREFETCH_MAX && rest.left > 0) {
        struct key_name key = full_key_split(take_flushed(&rest).key);
        database = count == 0 ? key.database : database;
        names[count++] = key.name;
    }
    flush->prefetched = count;
    if (node->phase == NODE_SERVING && store_gains_by_prefetch(node->store))
        node_prefetch_keys(node, database, names, count);
}

static void delete_keys(struct node *node, struct key_flush *flush) {
    uint32_t most = most_under_way(node);
    flush->is_submitting = true;
    while (flush->unsent.left > 0 && flush->under_way < most) {
        if (flush->prefetched == 0)
            prefetch_unsent(node, flush);
        flush->prefetched--;
        size_t offset = flush->keys.size - flush->unsent.left;
        struct flushed_key flushed = take_flushed(&flush->unsent);
        struct operation part = part_of(node, flush, OPERATION_DELETE, flushed.key);
        part.cutoff = flushed.cutoff;
        part.tag += offset;
        if (node->close_began)
            operation_fail(node, &part, OPERATION_UNAVAILABLE, "this node is stopping");
        else
            coordinator_put(node, &part);
    }
    flush->is_submitting = false;
}

static void leave_to_single_deletes(struct key_flush *flush, const struct flush_page *page) {
    struct page_reader entries = page_reader_of(buffer_bytes(&page->entries), false);
    for (struct page_entry entry; page_reader_next(NULL, &entries, &entry);)
        put_flushed(&flush->keys, (struct flushed_key){entry.key, entry.cutoff});
    page_reader_deinit(&entries);
}

/* The lower half of a page's tag is its index. */
static void delete_pages(struct node *node, struct key_flush *flush) {
    flush->is_submitting = true;
    for (uint32_t i = 0; i < flush->whole.count; i++) {
        const struct flush_page *page = &flush->whole.items[i];
        struct page_reader entries = page_reader_of(buffer_bytes(&page->entries), false);
        struct page_entry first;
        if (page->count > 1 && page_reader_next(NULL, &entries, &first)) {
            struct operation part = part_of(node, flush, OPERATION_DELETE, first.key);
            part.value = buffer_bytes(&page->entries);
            part.tag += i;
            delete_page_begin(node, &part, &page->route);
        } else {
            leave_to_single_deletes(flush, page);
        }
        page_reader_deinit(&entries);
    }
    flush->is_submitting = false;
}

static void take_whole(struct node *node, struct key_flush *flush, uint64_t tag,
                       enum operation_status status) {
    CHECK((uint32_t)tag < flush->whole.count);
    const struct flush_page *page = &flush->whole.items[(uint32_t)tag];
    flush->may_have_written |= status == OPERATION_OK || status == OPERATION_IN_DOUBT;
    if (status == OPERATION_OK) {
        flush->deleted += page->count;
        return;
    }
    MARK(node, PAGE_FAILED);
    flush->lists_key_by_key = LISTS_KEY_BY_KEY;
    leave_to_single_deletes(flush, page);
}

/* A flush that has changed nothing fails at once, and leaves the retry to its client. */
static void end_page(struct node *node, struct key_flush *flush) {
    bool has_failed = flush->failure != OPERATION_OK;
    bool may_go_on = flush->may_have_written && node->phase == NODE_SERVING;
    if (has_failed && may_go_on && ++flush->tries < TRIES_MAX) {
        struct duration pause = {node->config.request_timeout.nanoseconds / TRIES_MAX *
                                 flush->tries};
        deadlines_set(&node->deadlines, &flush->timer, instant_after(node->now, pause));
        return;
    }
    flush->leaves_keys |= has_failed;
    if (flush->state != PAGE_LISTED || (has_failed && !may_go_on)) {
        end(node, flush);
        return;
    }
    struct page_start done = flush->page;
    flush->page = flush->next_page;
    flush->next_page = done;
    flush->tries = 0;
    list_page(node, flush, true);
}

/* --- events ----------------------------------------------------------------------------------- */

/* A command takes effect at most once on a linearizable key, so a delete in doubt is not
 * repeated. */
static void note_failed(struct node *node, struct key_flush *flush, uint64_t tag,
                        bool is_in_doubt) {
    struct flushed_key flushed = flushed_at(flush, tag);
    if (is_in_doubt && node_keyspace_of(node, flushed.key)->linearizable)
        flush->leaves_keys = true;
    else
        put_flushed(&flush->failed, flushed);
}

static void take_failure(struct node *node, struct key_flush *flush, uint64_t tag,
                         enum operation_status status, const char *reason) {
    flush->may_have_written |= status == OPERATION_IN_DOUBT;
    flush->failure = status;
    keep_reason(flush, reason);
    if (flush->state != PAGE_UNLISTED)
        note_failed(node, flush, tag, status == OPERATION_IN_DOUBT);
}

/* A linearizable key is deleted by an update, whose guard compares the key's revision. */
static void take_deleted(struct node *node, struct key_flush *flush, uint64_t tag,
                         const struct key_state *before) {
    bool was_guarded = flush->cutoff.at.value != 0 && before != NULL && before->exists;
    if (was_guarded && before->revision.value == 0) {
        take_failure(node, flush, tag, OPERATION_BUSY, "a keyspace has changed meanwhile");
        return;
    }
    bool is_spared =
        was_guarded && timestamp_is_later(before->revision, flushed_at(flush, tag).cutoff);
    MARK_IF(node, is_spared, DELETE_SPARES_KEY);
    node->figures.flush_keys_spared += is_spared;
    flush->may_have_written = true;
    flush->deleted += !is_spared;
}

void key_flush_take(struct node *node, uint64_t tag, const struct operation_result *result) {
    struct key_flush *flush = *find(node, tag);
    CHECK(flush != NULL && flush->under_way > 0 && result->status != OPERATION_LARGE);
    flush->under_way--;
    bool is_listed = flush->state == PAGE_UNLISTED && result->status == OPERATION_OK;
    bool deletes_pages = is_listed || flush->whole.count > 0;
    if (is_listed) {
        take_page(node, flush, result->page);
        delete_pages(node, flush);
    } else if (deletes_pages) {
        take_whole(node, flush, tag, result->status);
    } else if (result->status != OPERATION_OK) {
        take_failure(node, flush, tag, result->status, result->reason);
    } else {
        take_deleted(node, flush, tag, result->before);
    }
    if (flush->is_submitting || (deletes_pages && flush->under_way > 0))
        return;
    if (deletes_pages) {
        flush_pages_clear(&flush->whole);
        flush->unsent = reader_of(buffer_bytes(&flush->keys));
    }
    delete_keys(node, flush);
    if (flush->under_way == 0)
        end_page(node, flush);
}

static void end_wait_for_clocks(struct node *node, struct key_flush *flush) {
    deadlines_cancel(&node->deadlines, &flush->timer);
    flush_cutoff_set(node, &flush->cutoff);
    flush->tries = 0;
    flush->state = AWAITS_TURN;
    begin_next(node, flush);
}

/* Writes that begin during the wait are deleted too. So it is short for a single member, without
 * which the others still meet each write quorum of two or more. */
static void await_clocks(struct node *node, struct key_flush *flush) {
    struct duration wait = {node->config.request_timeout.nanoseconds / CLOCK_WAIT_DIVISOR};
    if (flush->cutoff.awaited == 0 || (flush->tries > 0 && flush->cutoff.unheard == 1) ||
        flush->tries++ == CLOCK_WAITS_MAX)
        end_wait_for_clocks(node, flush);
    else
        deadlines_set(&node->deadlines, &flush->timer, instant_after(node->now, wait));
}

void key_flush_hear(struct node *node, uint32_t member, const struct peer_message *reply) {
    struct key_flush *flush = node->flushes;
    while (flush != NULL && !flush_cutoff_hear(node, &flush->cutoff, member, reply))
        flush = flush->next;
    if (flush != NULL)
        end_wait_for_clocks(node, flush);
}

void key_flush_on_timer(struct node *node, uint64_t tag) {
    struct key_flush *flush = *find(node, tag);
    CHECK(flush != NULL);
    if (flush->state == AWAITS_CLOCKS) {
        await_clocks(node, flush);
        return;
    }
    if (flush->state == PAGE_UNLISTED) {
        list_page(node, flush, false);
        return;
    }
    buffer_deinit(&flush->keys);
    flush->keys = flush->failed;
    flush->failed = (struct buffer){0};
    flush->unsent = reader_of(buffer_bytes(&flush->keys));
    flush->failure = OPERATION_OK;
    delete_keys(node, flush);
    if (flush->under_way == 0)
        end_page(node, flush);
}

void key_flush_begin(struct node *node, const struct operation *operation) {
    struct key_flush **first = &node->flushes;
    uint32_t abandoned = 0;
    for (const struct key_flush *other = *first; other != NULL; other = other->next)
        abandoned += is_abandoned(node, other);
    if (abandoned >= ABANDONED_MAX) {
        operation_fail(node, operation, OPERATION_BUSY, "too many flushes are under way");
        return;
    }
    uint64_t tag = *first == NULL ? (uint64_t)1 << 63 : (*first)->timer.owner + ((uint64_t)1 << 32);
    struct key_flush *flush = memory_allocate(sizeof *flush);
    *flush = (struct key_flush){.next = *first,
                                .timer = {.kind = TIMER_FLUSH, .owner = tag},
                                .asked = *operation,
                                .map = node->map};
    buffer_append(&flush->patterns, operation->value);
    set_aside_flush(node, operation->databases, operation->value);
    flush->asked.value = (struct bytes){0};
    *first = flush;
    if (!cluster_allows(node, PROTOCOL_DEFAULTS)) {
        list_page(node, flush, false);
        return;
    }
    flush_cutoff_ask(node, &flush->cutoff);
    await_clocks(node, flush);
}
