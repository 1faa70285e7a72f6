#include "server/procedures/accept_loss.h"

#include "server/procedures/view/loss_lines.h"
#include "server/subcommand.h"

enum { PAUSE_MILLISECONDS = 250, PATIENCE_MILLISECONDS = 60000 };

static const char *find_unknown_keyspace(const struct loss_acceptance *work) {
    for (int i = 0; i < work->keyspaces.count; i++) {
        bool is_known = false;
        for (uint32_t j = 0; j < work->shown.keyspace_count; j++)
            is_known |=
                loss_acceptance_keyspace_has_name(&work->shown, j, work->keyspaces.items[i]);
        if (!is_known)
            return work->keyspaces.items[i];
    }
    return NULL;
}

static int conclude(const struct tool *tool, int code, const char *sentence) {
    (void)fprintf(tool->out, "%s\n", sentence);
    return code;
}

static void print_new_loss(struct tool *tool, const struct loss_acceptance *work) {
    bool answers;
    VOID_STEPS(struct cluster_view view;) {
        (void)fputs("A new loss has appeared, and is not accepted. Now reported:\n", tool->out);
        AWAIT(answers = loss_acceptance_take_view(tool, work, &my->view));
    }
    if (answers)
        (void)status_losses_print(tool->out, &my->view);
    cluster_view_free(&my->view);
}

/* A loss that the nodes have described can come to be reported in several steps. */
static int accept_again(struct tool *tool, struct loss_acceptance *work) {
    bool answers;
    int code = EXIT_FAILED;
    STEPS(struct cluster_view view;) {
        AWAIT(tool_pause(tool, PAUSE_MILLISECONDS));
        AWAIT(answers = loss_acceptance_take_view(tool, work, &my->view));
        if (answers)
            AWAIT(code = loss_acceptance_send(tool, work, &my->view));
    }
    cluster_view_free(&my->view);
    return code;
}

static int accept_shown(struct tool *tool, struct loss_acceptance *work) {
    int code;
    STEPS(uint64_t until;) {
        my->until = tool->now + PATIENCE_MILLISECONDS;
        AWAIT(code = loss_acceptance_send(tool, work, &work->shown));
        while (code == EXIT_GOES_ON && tool->now < my->until)
            AWAIT(code = accept_again(tool, work));
        if (code == EXIT_NEW_LOSS) {
            AWAIT(print_new_loss(tool, work));
            return EXIT_NEW_LOSS;
        }
    }
    if (code == EXIT_GOES_ON)
        return conclude(tool, code,
                        "The nodes still repair: `dunlin cluster status` shows what is left.");
    if (code != EXIT_DONE)
        return code;
    return conclude(tool, code,
                    work->keyspaces.count > 0
                        ? "The loss in the named keyspaces is accepted. Any other stays reported."
                        : "The loss is accepted.");
}

/* EXIT_GOES_ON when the losses are on the screen, and are to be accepted. */
static int show(const struct tool *tool, const struct loss_acceptance *work,
                struct accept_loss *request) {
    request->unknown = find_unknown_keyspace(work);
    if (request->unknown != NULL)
        return EXIT_USAGE;
    if (!status_losses_print(tool->out, &work->shown))
        return conclude(tool, EXIT_DONE, "No node that answers reports a loss.");
    if (work->keyspaces.count > 0 && loss_acceptance_is_over(work, &work->shown))
        return conclude(tool, EXIT_DONE,
                        "No node that answers reports a loss in the named keyspaces.");
    if (!request->is_sure)
        return conclude(tool, EXIT_FAILED,
                        "Nothing was changed. Add --yes to go on without that data.");
    (void)fflush(tool->out);
    return EXIT_GOES_ON;
}

int accept_loss_run(struct tool *tool, struct accept_loss *request) {
    bool answers = true;
    int code;
    STEPS(struct loss_acceptance work;) {
        my->work.access = request->access;
        my->work.keyspaces = request->keyspaces;
        if (request->is_sure)
            AWAIT(answers = loss_acceptance_describe(tool, &my->work));
        if (answers)
            AWAIT(answers = loss_acceptance_take_view(tool, &my->work, &my->work.shown));
        code = answers ? show(tool, &my->work, request) : EXIT_FAILED;
        if (code == EXIT_GOES_ON)
            AWAIT(code = accept_shown(tool, &my->work));
    }
    loss_acceptance_deinit(&my->work);
    return code;
}
