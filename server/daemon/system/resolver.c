#include "server/daemon/system/resolver.h"

#include "engine/base/memory.h"
#include "engine/base/check.h"

#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

static const char NO_ANSWER[] = "the name server does not answer";

/* Where threads leave what they found. It outlives the resolver for as long as one of them
 * waits. */
struct mailbox {
    pthread_mutex_t mutex;
    uv_async_t *resolver; /* woken by each letter; null once the resolver is gone */
    struct lookup *done;
    unsigned users;
};

/* The work of one thread. */
struct lookup {
    struct lookup *next;
    struct mailbox *mailbox;
    char host[ADDRESS_TEXT_SIZE];
    struct address_list found;
    const char *problem;
};

/* What is known of a name. There are as many as members have names: they are never forgotten. */
struct name {
    struct name *next;
    char host[ADDRESS_TEXT_SIZE];
    struct address_list found; /* empty: none was ever found */
    uint32_t first;            /* of these, in the next answer */
    const char *problem;       /* of the last look-up */
    const char *told;          /* the problem that the last answer had */
    bool is_looked_up;
};

struct question {
    uv_timer_t patience; /* first */
    struct question *next;
    struct resolver *resolver;
    struct name *name;
    int port;
    uint64_t tag;
};

struct resolver {
    uv_async_t mail; /* first: its address is the resolver's */
    uv_loop_t *loop;
    resolver_callback *callback;
    void *context;
    struct mailbox *mailbox;
    struct name *names;
    struct question *questions;
    unsigned lookups;
};

/* --- the threads ------------------------------------------------------------------------------ */

static void leave_mailbox(struct mailbox *mailbox) {
    bool is_last = --mailbox->users == 0;
    pthread_mutex_unlock(&mailbox->mutex);
    if (!is_last)
        return;
    pthread_mutex_destroy(&mailbox->mutex);
    memory_release(mailbox);
}

static void *run(void *argument) {
    struct lookup *lookup = argument;
    struct mailbox *mailbox = lookup->mailbox;
    lookup->problem = address_look_up(lookup->host, 0, &lookup->found);
    pthread_mutex_lock(&mailbox->mutex);
    if (mailbox->resolver != NULL) {
        lookup->next = mailbox->done;
        mailbox->done = lookup;
        uv_async_send(mailbox->resolver);
    } else {
        memory_release(lookup);
    }
    leave_mailbox(mailbox);
    return NULL;
}

/* Signals are the loop's. */
static bool start_thread(struct lookup *lookup) {
    sigset_t all, before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    pthread_t thread;
    bool started = pthread_create(&thread, NULL, run, lookup) == 0;
    if (started)
        pthread_detach(thread);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    return started;
}

static void look_up(struct resolver *resolver, struct name *name) {
    if (name->is_looked_up || resolver->lookups == RESOLVER_LOOKUPS_MAX)
        return;
    struct lookup *lookup = memory_allocate_zeroed(1, sizeof *lookup);
    strcpy(lookup->host, name->host);
    lookup->mailbox = resolver->mailbox;
    pthread_mutex_lock(&resolver->mailbox->mutex);
    resolver->mailbox->users++;
    pthread_mutex_unlock(&resolver->mailbox->mutex);
    if (start_thread(lookup)) {
        name->is_looked_up = true;
        resolver->lookups++;
        return;
    }
    memory_release(lookup);
    pthread_mutex_lock(&resolver->mailbox->mutex);
    leave_mailbox(resolver->mailbox);
}

/* --- questions -------------------------------------------------------------------------------- */

static void on_question_closed(uv_handle_t *timer) {
    memory_release(timer);
}

/* Answers with the addresses that are known by now. */
static void answer(struct question *question, const char *problem) {
    struct resolver *resolver = question->resolver;
    struct name *name = question->name;
    struct question **place = &resolver->questions;
    while (*place != question)
        place = &(*place)->next;
    *place = question->next;
    struct address_list list = {.count = name->found.count};
    for (uint32_t i = 0; i < list.count; i++) {
        list.items[i] = name->found.items[(name->first + i) % list.count];
        address_set_port(&list.items[i], question->port);
    }
    struct resolver_answer result = {.tag = question->tag,
                                     .host = name->host,
                                     .addresses = &list,
                                     .first = name->first++,
                                     .problem = problem,
                                     .is_news = problem != name->told};
    name->told = problem;
    uv_close((uv_handle_t *)&question->patience, on_question_closed);
    resolver->callback(resolver->context, &result);
}

static void on_impatient(uv_timer_t *timer) {
    struct question *question = (struct question *)timer;
    answer(question, NO_ANSWER);
}

/* A callback may ask again: new questions stand before the ones that this loop walks over. */
static void answer_all(struct resolver *resolver, const struct name *name) {
    struct question *next;
    for (struct question *question = resolver->questions; question != NULL; question = next) {
        next = question->next;
        if (question->name == name)
            answer(question, name->problem);
    }
}

static struct name *find_name(struct resolver *resolver, const char *host) {
    struct name *name = resolver->names;
    while (name != NULL && strcmp(name->host, host) != 0)
        name = name->next;
    return name;
}

static void take(struct resolver *resolver, struct lookup *lookup) {
    struct name *name = find_name(resolver, lookup->host);
    CHECK(name != NULL && name->is_looked_up);
    name->is_looked_up = false;
    resolver->lookups--;
    name->problem = lookup->problem;
    if (lookup->problem == NULL)
        name->found = lookup->found;
    memory_release(lookup);
    answer_all(resolver, name);
}

static void on_mail(uv_async_t *mail) {
    struct resolver *resolver = (struct resolver *)mail;
    pthread_mutex_lock(&resolver->mailbox->mutex);
    struct lookup *lookup = resolver->mailbox->done;
    resolver->mailbox->done = NULL;
    pthread_mutex_unlock(&resolver->mailbox->mutex);
    while (lookup != NULL) {
        struct lookup *next = lookup->next;
        take(resolver, lookup);
        lookup = next;
    }
}

void resolver_ask(struct resolver *resolver, const char *host, int port, uint64_t tag) {
    CHECK(strlen(host) < ADDRESS_TEXT_SIZE);
    struct name *name = find_name(resolver, host);
    if (name == NULL) {
        name = memory_allocate_zeroed(1, sizeof *name);
        strcpy(name->host, host);
        name->next = resolver->names;
        resolver->names = name;
    }
    struct question *question = memory_allocate_zeroed(1, sizeof *question);
    question->resolver = resolver;
    question->name = name;
    question->port = port;
    question->tag = tag;
    question->next = resolver->questions;
    resolver->questions = question;
    uv_timer_init(resolver->loop, &question->patience);
    uv_timer_start(&question->patience, on_impatient, RESOLVER_PATIENCE_MILLISECONDS, 0);
    look_up(resolver, name);
}

void resolver_prefer(struct resolver *resolver, const char *host, uint32_t first) {
    find_name(resolver, host)->first = first;
}

/* --- the whole -------------------------------------------------------------------------------- */

struct resolver *resolver_create(uv_loop_t *loop, resolver_callback *callback, void *context) {
    struct resolver *resolver = memory_allocate_zeroed(1, sizeof *resolver);
    struct mailbox *mailbox = memory_allocate_zeroed(1, sizeof *mailbox);
    resolver->loop = loop;
    resolver->callback = callback;
    resolver->context = context;
    resolver->mailbox = mailbox;
    CHECK(uv_async_init(loop, &resolver->mail, on_mail) == 0);
    pthread_mutex_init(&mailbox->mutex, NULL);
    mailbox->resolver = &resolver->mail;
    mailbox->users = 1;
    return resolver;
}

static void on_resolver_closed(uv_handle_t *mail) {
    struct resolver *resolver = (struct resolver *)mail;
    while (resolver->names != NULL) {
        struct name *name = resolver->names;
        resolver->names = name->next;
        memory_release(name);
    }
    memory_release(resolver);
}

void resolver_destroy(struct resolver *resolver) {
    struct mailbox *mailbox = resolver->mailbox;
    pthread_mutex_lock(&mailbox->mutex);
    mailbox->resolver = NULL;
    while (mailbox->done != NULL) {
        struct lookup *lookup = mailbox->done;
        mailbox->done = lookup->next;
        memory_release(lookup);
    }
    leave_mailbox(mailbox);
    while (resolver->questions != NULL) {
        struct question *question = resolver->questions;
        resolver->questions = question->next;
        uv_close((uv_handle_t *)&question->patience, on_question_closed);
    }
    uv_close((uv_handle_t *)&resolver->mail, on_resolver_closed);
}
