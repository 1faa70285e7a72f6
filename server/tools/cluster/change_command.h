/* change_command: `dunlin cluster add`, `remove` and the others that change a running cluster. */
#ifndef DUNLIN_SERVER_CHANGE_COMMAND_H
#define DUNLIN_SERVER_CHANGE_COMMAND_H

/* argv[0] is the name of the subcommand. Returns the exit code. */
int run_cluster_change(int argc, char **argv);

#endif
