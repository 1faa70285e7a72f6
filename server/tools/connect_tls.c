#include "server/tools/connect_tls.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"
#include "server/tools/connect_options.h"

#include <getopt.h>
#include <pthread.h>

static struct {
    bool is_asked_for, is_settled;
    struct tls_files files;
    const struct tls_context *context;
    struct setting_problem problem;
} tls;

bool connect_tls_take(int option) {
    if (option == OPTION_TLS_AUTHORITY)
        tls.files.authority = optarg;
    else if (option == OPTION_TLS_CERTIFICATE)
        tls.files.certificate = optarg;
    else if (option == OPTION_TLS_KEY)
        tls.files.key = optarg;
    else if (option != OPTION_TLS)
        return false;
    tls.is_asked_for = true;
    return true;
}

void connect_tls_use(const struct tls_context *context) {
    if (!tls.is_settled && context != NULL)
        tls.context = tls_context_share(context);
    tls.is_settled = true;
}

static void load(void) {
    struct tls_files files = {
        .certificate = connect_or_environment(tls.files.certificate, "DUNLIN_TLS_CERTIFICATE"),
        .key = connect_or_environment(tls.files.key, "DUNLIN_TLS_KEY"),
        .authority = connect_or_environment(tls.files.authority, "DUNLIN_TLS_AUTHORITY")};
    if (tls.is_settled)
        return;
    if ((files.certificate == NULL) != (files.key == NULL)) {
        tls.problem.key = files.key == NULL ? "key" : "certificate";
        text_append(&tls.problem.why, "is missing: a certificate and its key go together");
    } else if (tls.is_asked_for || files.authority != NULL || files.key != NULL) {
        tls.context = tls_context_open(&files, &tls.problem);
    }
}

const struct tls_context *connect_tls_context(struct buffer *problem) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, load);
    if (tls.problem.why.size > 0) {
        append_format(problem, "--tls-%s: ", tls.problem.key);
        buffer_append(problem, buffer_bytes(&tls.problem.why));
    }
    return tls.context;
}
