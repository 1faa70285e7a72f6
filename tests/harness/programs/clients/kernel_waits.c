/* Waits in the ways that the tracer serves, and asserts what the manual pages promise. It passes in
 * wall time too, so the kernel itself checks the expectations.
 *
 *     kernel_waits MILLISECONDS [exact]    the unit of its waits; `exact` forbids any delay
 */
#undef NDEBUG
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

enum { MILLION = 1000000, LARGE = 3 << 20 };
static int unit, cluster;
static bool is_exact;
static long long mark;
static char sent[LARGE], received[LARGE];
static sem_t posted;

static long long microseconds(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * MILLION + now.tv_nsec / 1000;
}

/* Whether so many units have passed since the case began. */
static bool is_at(int units) {
    long long late = microseconds() - mark - 1000LL * units * unit;
    return late >= 0 && (!is_exact || late < 20000);
}

static struct timespec span(long units) {
    return (struct timespec){units * unit / 1000, units * unit % 1000 * MILLION};
}

static struct timeval one_unit(void) {
    return (struct timeval){unit / 1000, unit % 1000 * 1000L};
}

static void rest(int units) {
    struct timespec time = span(units);
    assert(nanosleep(&time, NULL) == 0);
}

static void reap(int expected) {
    int status;
    assert(wait(&status) > 0 && status == expected);
}

static void ignore(int number) {
    (void)number;
}

static void post(union sigval value) {
    sem_post(value.sival_ptr);
}

static void interrupt_each_unit(int flags) {
    sigaction(SIGALRM, &(struct sigaction){.sa_handler = ignore, .sa_flags = flags}, NULL);
    setitimer(ITIMER_REAL, &(struct itimerval){one_unit(), one_unit()}, NULL);
}

static int dial(in_port_t port) {
    struct sockaddr_in to = {AF_INET, port, {htonl(INADDR_LOOPBACK)}, {0}};
    int dialled = socket(AF_INET, SOCK_STREAM, 0);
    return connect(dialled, (struct sockaddr *)&to, sizeof to) == 0 ? dialled : -1;
}

static void connect_pair(int ends[2]) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    assert(bind(listener, (struct sockaddr *)&address, sizeof address) == 0);
    getsockname(listener, (struct sockaddr *)&address, &(socklen_t){sizeof address});
    assert(dial(address.sin_port) < 0 && errno == ECONNREFUSED && listen(listener, 1) == 0);
    ends[0] = dial(address.sin_port);
    assert(ends[0] >= 0);
    ends[1] = accept(listener, NULL, NULL);
}

static void timeouts_expire(void) {
    struct timeval time = one_unit();
    struct timespec exact = span(1);
    sigset_t none = {0};
    fd_set set = {0};
    int ends[2];
    connect_pair(ends);
    FD_SET(ends[0], &set);
    setsockopt(ends[0], SOL_SOCKET, SO_RCVTIMEO, &time, sizeof time);
    assert(read(ends[0], received, 1) < 0 && errno == EAGAIN && is_at(1));
    assert(select(ends[0] + 1, &set, NULL, NULL, &time) == 0 && is_at(2));
    assert(!FD_ISSET(ends[0], &set) && !timerisset(&time));
    assert(poll(&(struct pollfd){ends[0], POLLIN, 0}, 1, unit) == 0 && is_at(3));
    assert(epoll_pwait(epoll_create1(0), &(struct epoll_event){0}, 1, unit, &none) == 0 &&
           is_at(4));
    assert(sigtimedwait(&none, NULL, &exact) < 0 && errno == EAGAIN && is_at(5));
    clock_gettime(CLOCK_REALTIME, &exact);
    assert(sem_timedwait(&posted, &exact) < 0 && errno == ETIMEDOUT && is_at(5));
    assert(nanosleep(&(struct timespec){-1, 0}, NULL) < 0 && errno == EINVAL);
}

static void only_a_handler_ends_a_wait(void) {
    struct timespec left = {1000, 0};
    int ends[2];
    assert(pipe(ends) == 0);
    if (fork() == 0) {
        rest(1);
        _exit(0);
    }
    assert(poll(NULL, 0, 2 * unit) == 0 && is_at(2));
    interrupt_each_unit(0);
    assert(nanosleep(&left, &left) < 0 && errno == EINTR && is_at(3) && left.tv_sec < 1000);
    assert(read(ends[0], received, 1) < 0 && errno == EINTR && is_at(4));
    assert(sem_wait(&posted) < 0 && errno == EINTR && is_at(5));
    assert(write(ends[1], sent, LARGE) == fcntl(ends[1], F_GETPIPE_SZ) && is_at(6));
}

static void a_handler_can_restart_a_wait(void) {
    interrupt_each_unit(SA_RESTART);
    if (fork() == 0) {
        rest(3);
        _exit(0);
    }
    reap(0);
    assert(is_at(3));
}

static void large_transfers_are_whole(void) {
    struct iovec pieces[] = {
        {sent, 5}, {sent + 5, MILLION}, {sent + 5 + MILLION, LARGE - 5 - MILLION}};
    int ends[2], file = memfd_create("sent", 0);
    connect_pair(ends);
    assert(getrandom(sent, LARGE, 0) == LARGE && pwrite(file, sent, LARGE, 0) == LARGE);
    if (fork() == 0) {
        assert(write(ends[0], sent, LARGE) == LARGE && writev(ends[0], pieces, 3) == LARGE);
        assert(sendmsg(ends[0], &(struct msghdr){.msg_iov = pieces, .msg_iovlen = 3}, 0) == LARGE);
        assert(sendfile(ends[0], file, NULL, LARGE) == LARGE);
        _exit(shutdown(ends[0], SHUT_WR));
    }
    for (int i = 0; i < 4; i++)
        assert(recv(ends[1], received, LARGE, MSG_WAITALL) == LARGE &&
               !memcmp(sent, received, LARGE));
    assert(read(ends[1], received, 1) == 0 && is_at(0));
    reap(0);
}

static void timers_are_independent(void) {
    struct sigevent event = {.sigev_notify = SIGEV_THREAD, .sigev_value.sival_ptr = &posted};
    int file = timerfd_create(CLOCK_MONOTONIC, 0);
    timer_t timers[2];
    uint64_t count;
    event.sigev_notify_function = post;
    assert(alarm(1000) == 0 && alarm(0) > 900);
    timerfd_settime(file, 0, &(struct itimerspec){span(2), span(2)}, NULL);
    for (int i = 0; i < 2; i++) {
        assert(timer_create(CLOCK_MONOTONIC, &event, &timers[i]) == 0);
        timer_settime(timers[i], 0, &(struct itimerspec){.it_value = span(1 + 4 * i)}, NULL);
    }
    assert(sem_wait(&posted) == 0 && is_at(1) && sem_wait(&posted) == 0 && is_at(5));
    assert(read(file, &count, sizeof count) > 0 && (is_exact ? count == 2 : count >= 2));
    assert(read(file, &count, sizeof count) > 0 && is_at(6) && timer_delete(timers[0]) == 0);
}

static void a_stopped_process_waits_for_sigcont(void) {
    int status;
    pid_t child = fork();
    if (child == 0)
        _exit(raise(SIGSTOP));
    assert(waitpid(child, &status, WUNTRACED) == child && WIFSTOPPED(status));
    rest(2);
    assert(waitpid(child, &status, WNOHANG) == 0 && kill(child, SIGCONT) == 0);
    reap(0);
}

static void a_fifo_and_a_lock_wait_for_the_other_side(void) {
    assert(mkfifo("fifo", 0600) == 0);
    if (fork() == 0) {
        flock(creat("lock", 0600), LOCK_EX);
        rest(1);
        assert(write(open("fifo", O_WRONLY), "x", 1) == 1);
        rest(1);
        _exit(0);
    }
    assert(read(open("fifo", O_RDONLY), received, 1) == 1 && is_at(1));
    assert(flock(open("lock", O_RDONLY), LOCK_EX) == 0 && is_at(2));
}

static void *end_later(void *program) {
    rest(1);
    if (program != NULL)
        execlp(program, program, NULL);
    return NULL;
}

static void a_thread_outlives_or_replaces_the_main_one(void) {
    for (int way = 0; way < 3; way++) {
        if (fork() == 0) {
            pthread_create(&(pthread_t){0}, NULL, end_later, way == 1 ? "false" : NULL);
            if (way == 2)
                kill(getpid(), SIGKILL);
            if (way == 1)
                pause();
            pthread_exit(NULL);
        }
        reap(way == 2 ? SIGKILL : W_EXITCODE(way, 0));
    }
    assert(is_at(2));
}

static void *count_on_the_cluster(void *name) {
    for (int i = 0; i < 5; i++) {
        char reply;
        dprintf(cluster, "APPEND order %s\r\n", (char *)name);
        assert(read(cluster, &reply, 1) == 1);
    }
    return NULL;
}

static void threads_share_a_connection(void) {
    pthread_t other;
    const char *port = getenv("REDIS_PORT");
    assert(port != NULL);
    cluster = dial(htons((uint16_t)strtol(port, NULL, 10)));
    pthread_create(&other, NULL, count_on_the_cluster, "a");
    count_on_the_cluster("b");
    pthread_join(other, NULL);
    shutdown(cluster, SHUT_WR);
    while (read(cluster, received, LARGE) > 0)
        continue;
}

int main(int count, char **words) {
    void (*const cases[])(void) = {timeouts_expire,
                                   only_a_handler_ends_a_wait,
                                   a_handler_can_restart_a_wait,
                                   large_transfers_are_whole,
                                   timers_are_independent,
                                   a_stopped_process_waits_for_sigcont,
                                   a_fifo_and_a_lock_wait_for_the_other_side,
                                   a_thread_outlives_or_replaces_the_main_one,
                                   threads_share_a_connection};
    const char *shared = getenv("DUNLIN_SHARED");
    assert(count > 1 && shared != NULL && chdir(shared) == 0 && sem_init(&posted, 0, 0) == 0);
    unit = (int)strtol(words[1], NULL, 10);
    is_exact = count > 2;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        dprintf(STDOUT_FILENO, "case %zu\n", i + 1);
        if (fork() == 0) {
            mark = microseconds();
            cases[i]();
            _exit(0);
        }
        int status;
        if (wait(&status) < 0 || status != 0)
            return 1;
    }
    return 0;
}
