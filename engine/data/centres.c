#include "engine/data/centres.h"

#include "engine/base/text.h"

enum { NAME_SHOWN_MAX = 63 };

static struct bytes trim(struct bytes text) {
    while (text.size > 0 && text.data[0] <= ' ')
        text = bytes_slice(text, 1, text.size - 1);
    while (text.size > 0 && text.data[text.size - 1] <= ' ')
        text.size--;
    return text;
}

/* Cuts off what stands before the separator, or all. */
static struct bytes take_until(struct bytes *text, uint8_t separator) {
    size_t end = 0;
    while (end < text->size && text->data[end] != separator)
        end++;
    struct bytes taken = bytes_slice(*text, 0, end);
    size_t next = end < text->size ? end + 1 : end;
    *text = bytes_slice(*text, next, text->size - next);
    return trim(taken);
}

/* False when there is no room for it, or it is there already. */
static bool insert(struct centres *centres, struct centre centre) {
    uint32_t at = centres->count;
    if (at == CENTRES_MAX)
        return false;
    for (; at > 0 && bytes_compare(centres->list[at - 1].name, centre.name) >= 0; at--) {
        if (bytes_equal(centres->list[at - 1].name, centre.name))
            return false;
    }
    memmove(&centres->list[at + 1], &centres->list[at],
            (centres->count - at) * sizeof *centres->list);
    centres->list[at] = centre;
    centres->count++;
    return true;
}

void centres_add_replica(struct centres *centres, struct bytes name) {
    CHECK(centres_total(centres) < CENTRE_REPLICAS_MAX);
    (void)insert(centres, (struct centre){name, 0});
    for (struct centre *at = centres->list; at < centres->list + centres->count; at++)
        at->n = (uint8_t)(at->n + bytes_equal(at->name, name));
}

bool centres_parse(struct bytes text, struct centres *centres) {
    *centres = (struct centres){0};
    text = trim(text);
    if (text.size >= 2 && text.data[0] == '{' && text.data[text.size - 1] == '}')
        text = trim(bytes_slice(text, 1, text.size - 2));
    while (text.size > 0) {
        struct bytes entry = take_until(&text, ',');
        struct bytes name = take_until(&entry, ':');
        uint64_t n;
        if (name.size == 0 || !text_parse_u64(trim(entry), &n) || n > CENTRE_REPLICAS_MAX ||
            (n > 0 && !insert(centres, (struct centre){name, (uint8_t)n})))
            return false;
    }
    uint32_t total = centres_total(centres);
    return total >= 1 && total <= CENTRE_REPLICAS_MAX;
}

void centres_append(struct buffer *to, const struct centres *centres) {
    text_append(to, "{");
    for (uint32_t i = 0; i < centres->count; i++) {
        text_append(to, i == 0 ? "" : ", ");
        text_append_quoted(to, centres->list[i].name, NAME_SHOWN_MAX);
        text_append(to, ": ");
        text_append_u64(to, centres->list[i].n);
    }
    text_append(to, "}");
}

void centres_encode(const struct centres *centres, struct buffer *to) {
    buffer_put_u8(to, centres->count);
    for (uint32_t i = 0; i < centres->count; i++) {
        buffer_put_bytes(to, centres->list[i].name);
        buffer_put_u8(to, centres->list[i].n);
    }
}

void centres_decode(struct reader *from, struct centres *centres) {
    *centres = (struct centres){0};
    uint8_t count = reader_u8(from);
    for (uint32_t i = 0; i < count && !from->failed; i++) {
        struct centre centre = {.name = reader_bytes(from)};
        centre.n = reader_u8(from);
        from->failed |= centre.n == 0 || !insert(centres, centre) ||
                        !bytes_equal(centres->list[i].name, centre.name);
    }
    from->failed |= centres_total(centres) > CENTRE_REPLICAS_MAX;
}

uint32_t centres_total(const struct centres *centres) {
    uint32_t total = 0;
    for (uint32_t i = 0; i < centres->count; i++)
        total += centres->list[i].n;
    return total;
}

uint8_t centres_n(const struct centres *centres, struct bytes name) {
    for (uint32_t i = 0; i < centres->count; i++) {
        if (bytes_equal(centres->list[i].name, name))
            return centres->list[i].n;
    }
    return 0;
}

static bool holds(const struct centres *large, const struct centres *small) {
    for (uint32_t i = 0; i < small->count; i++) {
        if (centres_n(large, small->list[i].name) < small->list[i].n)
            return false;
    }
    return true;
}

bool centres_equal(const struct centres *left, const struct centres *right) {
    return holds(left, right) && holds(right, left);
}

bool centres_nest(const struct centres *left, const struct centres *right) {
    return holds(left, right) || holds(right, left);
}

const char CENTRES_DO_NOT_NEST[] =
    "n: another keyspace has more replicas in one data centre and fewer in another one. That needs "
    "the cluster's version 14: run `dunlin cluster upgrade` first";

void centres_complain(struct buffer *problem, const struct centre *centre, uint32_t hosts) {
    text_append(problem, hosts == 0   ? "no member is"
                         : hosts == 1 ? "there is only "
                                      : "there are only ");
    if (hosts > 0) {
        text_append_u64(problem, hosts);
        text_append(problem, hosts == 1 ? " host" : " hosts");
    }
    text_append(problem, " in data centre ");
    text_append_quoted(problem, centre->name, NAME_SHOWN_MAX);
    text_append(problem, ", for ");
    text_append_u64(problem, centre->n);
    text_append(problem, centre->n == 1 ? " replica" : " replicas");
}

uint8_t centres_quorum(const struct centres *centres, enum quorum_place place) {
    uint8_t least = CENTRE_REPLICAS_MAX;
    uint8_t sum = 0;
    for (uint32_t i = 0; i < centres->count; i++) {
        uint8_t most = most_of(centres->list[i].n);
        least = most < least ? most : least;
        sum = (uint8_t)(sum + most);
    }
    return place == QUORUM_EACH ? sum : least;
}
