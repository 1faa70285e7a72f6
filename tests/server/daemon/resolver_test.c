/* The resolver asks a name server that does as a test says, far more often than it may wait for
 * answers at once. Each question is answered with what is true by then. */
#include "server/daemon/system/resolver.h"
#include "tests/server/support/name_answer.h"

#include <netdb.h>
#include <netinet/in.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { NAMES = 3, QUESTIONS = 5 * RESOLVER_LOOKUPS_MAX, PORT = 8000 };

/* What the name server says; 0: it knows no such name. */
static atomic_uint address_now;

int getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
                struct addrinfo **result) {
    (void)host, (void)service;
    uint32_t address = atomic_load(&address_now);
    if (address == 0)
        return EAI_NONAME;
    *result = name_answer(address, 0, hints);
    return *result == NULL ? EAI_MEMORY : 0;
}

void freeaddrinfo(struct addrinfo *answer) {
    free(answer);
}

struct heard {
    uint64_t tag;
    uint32_t address; /* 0: none */
    int port;
    bool is_well, is_news;
};

static void on_answer(void *context, const struct resolver_answer *answer) {
    const struct sockaddr_in *address =
        answer->addresses->count == 0 ? NULL : (const struct sockaddr_in *)answer->addresses->items;
    *(struct heard *)context = (struct heard){
        .tag = answer->tag,
        .address = address == NULL ? 0 : address->sin_addr.s_addr,
        .port = address == NULL ? 0 : ntohs(address->sin_port),
        .is_well = answer->problem == NULL,
        .is_news = answer->is_news,
    };
}

/* What is to be told of a name. */
struct known {
    uint32_t address;
    bool is_troubled;
};

static void ask(uv_loop_t *loop, struct resolver *resolver, struct heard *heard, uint64_t question,
                struct known names[NAMES]) {
    char host[8];
    struct known *known = &names[question % NAMES];
    snprintf(host, sizeof host, "db%d", (int)(question % NAMES));
    /* Long rows of failures, and a single one between answers. */
    bool fails = question % (2 * QUESTIONS / 5) < QUESTIONS / 5 + NAMES || question % 7 == 0;
    atomic_store(&address_now, fails ? 0 : (uint32_t)question + 1);
    resolver_ask(resolver, host, PORT, question);
    heard->tag = UINT64_MAX;
    while (heard->tag == UINT64_MAX)
        uv_run(loop, UV_RUN_ONCE);
    if (!fails)
        known->address = (uint32_t)question + 1;
    assert_int_equal(heard->tag, question);
    assert_int_equal(heard->address, known->address);
    assert_int_equal(heard->port, known->address == 0 ? 0 : PORT);
    assert_int_equal(heard->is_well, !fails);
    assert_int_equal(heard->is_news, fails != known->is_troubled);
    known->is_troubled = fails;
}

static void it_goes_on_asking_however_often_there_was_no_answer(void **state) {
    (void)state;
    uv_loop_t loop;
    struct heard heard = {0};
    struct known names[NAMES] = {0};
    assert_int_equal(uv_loop_init(&loop), 0);
    struct resolver *resolver = resolver_create(&loop, on_answer, &heard);
    for (uint64_t question = 0; question < QUESTIONS; question++)
        ask(&loop, resolver, &heard, question, names);
    resolver_destroy(resolver);
    uv_run(&loop, UV_RUN_DEFAULT);
    assert_int_equal(uv_loop_close(&loop), 0);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_goes_on_asking_however_often_there_was_no_answer),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
