/* The peer's entries that differ: asked for in pages, checked, and stored. */
#include "engine/node/core/core.h"
#include "engine/node/repair/anti_entropy.h"
#include "engine/node/repair/tree_payload.h"
#include "engine/node/replica/replica.h"

/* Bytes that may be on their way here, or wait to be merged. */
static uint64_t fetch_window(const struct node *node, const struct exchange *exchange) {
    uint32_t sharers = replica_trust(node)->partner_count + 1;
    uint64_t share = node->budget.bytes_max / EXCHANGE_MEMORY_PARTS / sharers;
    /* Until an entry has found space here again, a page has only one. */
    bool probes = exchange_terms_probes_self(&exchange->terms) && replica_lacks_space(node);
    uint64_t paced = probes ? 1 : pace_bytes(&exchange->pace);
    return scheduler_window(&node->scheduler, paced < share ? paced : share, exchange->pace.least);
}

static void ask_for_page(struct node *node, uint32_t member, uint32_t flags,
                         const uint32_t *numbers, uint32_t count) {
    struct exchange *exchange = exchange_at(node, member);
    struct buffer payload = {0};
    uint64_t welcome = fetch_window(node, exchange);
    exchange->page_bytes = welcome < EXCHANGE_PAGE_BYTES ? welcome : EXCHANGE_PAGE_BYTES;
    uint64_t piece = scheduler_piece(&node->scheduler, exchange->page_bytes);
    if (scheduler_is_paced(&node->scheduler, GROUP_STREAMING))
        exchange->page_bytes = piece;
    scheduler_note_question(&node->scheduler, piece);
    buffer_put_varint(&payload, exchange->page_bytes);
    if ((flags & PEER_FLAG_MORE) == 0)
        tree_put_numbers(&payload, numbers, count);
    struct peer_message question = {
        .kind = PEER_TREE_FETCH, .flags = flags, .payload = buffer_bytes(&payload)};
    exchange->asked_at[(exchange->asked_first + exchange->asked++) % EXCHANGE_PAGES] = node->now;
    bool asked = exchange_ask(node, member, &question, NUMBER_PLACE_NONE);
    buffer_deinit(&payload);
    if (!asked)
        exchange_fail(node, member);
}

/* Asks for the next pages before the last ones have come: so the time between two nodes costs
 * little. */
static void ask_for_more(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    while (exchange->phase == EXCHANGE_FETCHING && exchange->has_more &&
           exchange->asked < EXCHANGE_PAGES) {
        uint64_t waiting = exchange->arrived.size + exchange->reader.left;
        uint64_t under_way = exchange->asked * exchange->page_bytes + waiting;
        if (under_way > 0 && under_way + exchange->page_bytes > fetch_window(node, exchange))
            return;
        if (!scheduler_may_ask_ahead(&node->scheduler, exchange->asked, exchange->last_bytes) ||
            exchange_awaits_rate(node, member))
            return;
        ask_for_page(node, member, PEER_FLAG_MORE, NULL, 0);
    }
}

/* Pages that were asked for in vain are still to come. The next set does not wait for them: they
 * answer an earlier generation. */
static void end_pages(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    exchange->asked = 0;
    exchange->generation++;
    exchange_end_set(node, member);
}

static void expect_pages(struct exchange *exchange) {
    exchange->phase = EXCHANGE_FETCHING;
    exchange->reader = (struct reader){0};
    exchange->has_more = true;
    exchange->place = 0;
    buffer_clear(&exchange->arrived);
}

void exchange_begin_fetching(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    LIST_OF(uint32_t) ids = {0};
    for (uint32_t i = 0; exchange_terms_stores(&exchange->terms) && i < exchange->found.count;
         i++) {
        if ((exchange->found.items[i].digest & EXCHANGE_IS_PUSHED) == 0)
            *LIST_ADD(&ids) = exchange->found.items[i].id;
    }
    expect_pages(exchange);
    if (ids.count > 0)
        ask_for_page(node, member, 0, ids.items, ids.count);
    else
        exchange_end_set(node, member);
    LIST_DEINIT(&ids);
}

void exchange_begin_fetching_all(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    exchange->is_richer = exchange->is_cut = false;
    exchange->pushed = exchange->returned = 0;
    expect_pages(exchange);
    ask_for_page(node, member, PEER_FLAG_ALL, exchange->leaves.items + exchange->leaf_next,
                 exchange->set_count);
    /* Whole trees most likely fill more than one page. Of a peer that has told nothing yet, one is
     * looked at first. */
    if (exchange->synced > 0)
        ask_for_more(node, member);
}

/* Whatever a peer sends, it lies in one of the leaves that were asked about. The leaves come in
 * their order, so the search goes on where the last one has ended. */
static bool is_in_set(const struct node *node, struct exchange *exchange, struct bytes key,
                      const struct placement *place) {
    for (uint32_t i = 0; i < exchange->set_count; i++) {
        uint32_t position = exchange->set[exchange->place];
        if (partition_of_tree(position >> 8) == place->partition &&
            (position & 255) == place->leaf && tree_has_key(node, position >> 8, key))
            return true;
        exchange->place = (exchange->place + 1) % exchange->set_count;
    }
    return false;
}

/* Moves the reader on only past an entry. Without `spare`, its key must lie in the page. */
static bool read_entry(struct reader *from, struct store_entry *entry, struct buffer *spare) {
    struct reader reader = *from;
    bool lacks_leaf = false;
    entry->key =
        spare != NULL ? full_key_take(&reader, spare) : full_key_take_sent(&reader, &lacks_leaf);
    entry->value = reader_bytes(&reader);
    if (reader.failed || lacks_leaf || entry->key.size > PEER_KEY_MAX || entry->value.size == 0)
        return false;
    *from = reader;
    return true;
}

/* Returns how many of the next entries went into the leaf with one write. */
static uint32_t fill_batch(struct node *node, uint32_t member, struct empty_leaf *leaf) {
    struct exchange *exchange = exchange_at(node, member);
    struct store_entry entries[STORE_BATCH_MAX + 1], *entry = entries;
    struct reader taken = exchange->reader, ahead = taken;
    for (; read_entry(&ahead, entry, NULL) && empty_leaf_add(node, leaf, entry->key, entry->value);
         entry++)
        taken = ahead;
    struct origin origin = {.kind = ORIGIN_EXCHANGE, .number = exchange_waiter(node, member)};
    if (!empty_leaf_write(node, leaf, &origin))
        return 0;
    exchange->reader = taken;
    exchange->merging++;
    for (const struct store_entry *stored = entries; stored < entry; stored++)
        exchange_count_entry(node, member, stored->key, stored->value);
    return (uint32_t)(entry - entries);
}

/* Returns how many of the next entries needed no merge. */
static uint32_t fill_leaf(struct node *node, uint32_t member, const struct placement *place) {
    struct empty_leaf leaf;
    uint32_t count = 0;
    bool goes_on = empty_leaf_begin(node, place, &leaf);
    while (goes_on && count < EXCHANGE_LEAF_SLICE) {
        uint32_t stored = fill_batch(node, member, &leaf);
        count += stored;
        goes_on = stored == STORE_BATCH_MAX;
    }
    return count;
}

/* Takes the next entry, or several. Returns how many; 0 when the exchange has failed. */
static uint32_t take_entries(struct node *node, uint32_t member, struct buffer *spare) {
    struct exchange *exchange = exchange_at(node, member);
    struct reader behind = exchange->reader;
    struct store_entry entry;
    if (!read_entry(&behind, &entry, spare))
        return 0;
    struct placement place = placement_of(node, entry.key);
    if (!is_in_set(node, exchange, entry.key, &place))
        return 0;
    uint32_t count = fill_leaf(node, member, &place);
    if (count > 0)
        return count;
    exchange->reader = behind;
    exchange_count_entry(node, member, entry.key, entry.value);
    return exchange_merge(node, member, entry.key, entry.value);
}

/* What has come since the last turn. */
static void turn_page(struct exchange *exchange) {
    struct buffer page = exchange->arrived;
    exchange->arrived = exchange->page;
    exchange->page = page;
    buffer_clear(&exchange->arrived);
    exchange->reader = reader_of(buffer_bytes(&exchange->page));
}

/* While the store has no room, each further entry would become a job that is tried again and again,
 * and its leaf would no longer be empty. The answer to the last merge lets the exchange go on. */
static bool awaits_merges(const struct node *node, const struct exchange *exchange) {
    return exchange->merging >= EXCHANGE_MERGES_MAX ||
           (exchange->merging > 0 && (replica_lacks_room(node) || replica_lacks_jobs(node)));
}

void exchange_fetch(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    do {
        if (exchange->reader.left == 0)
            turn_page(exchange);
        if (awaits_merges(node, exchange))
            return;
        if (exchange->reader.left == 0) {
            ask_for_more(node, member);
            if (exchange->phase == EXCHANGE_FETCHING && !exchange->has_more &&
                exchange->merging == 0)
                end_pages(node, member);
            return;
        }
        struct buffer spare = {0};
        uint32_t taken = take_entries(node, member, &spare);
        buffer_deinit(&spare);
        if (taken == 0) {
            exchange_fail(node, member);
            return;
        }
    } while (scheduler_goes_on(&node->scheduler));
    ask_for_more(node, member);
    exchange_pause(node, member);
}

void exchange_on_entries(struct node *node, uint32_t member, const struct peer_message *message) {
    struct exchange *exchange = exchange_at(node, member);
    if (exchange->phase != EXCHANGE_FETCHING || exchange->asked == 0 ||
        message->request != exchange_waiter(node, member))
        return;
    exchange->terms.has_fetched = true;
    bool more = (message->flags & PEER_FLAG_MORE) != 0;
    /* A page without entries that says that there are more would be asked for again, for ever. */
    if (message->status != PEER_OK || (more && message->payload.size == 0)) {
        exchange_fail(node, member);
        return;
    }
    trust_session_answered(replica_trust_to_change(node), member, message->incarnation);
    pace_answered(&exchange->pace, message->payload.size, exchange->asked_at[exchange->asked_first],
                  node->now);
    exchange->asked_first = (exchange->asked_first + 1) % EXCHANGE_PAGES;
    exchange->asked--;
    exchange->has_more = more;
    exchange->last_bytes = message->payload.size;
    scheduler_note_excess(&node->scheduler, message->payload.size);
    buffer_append(&exchange->arrived, message->payload);
    exchange_touch(node, member);
    exchange_fetch(node, member);
}
