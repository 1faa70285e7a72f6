/* set_aside_command: `dunlin backup set-aside` lists the values that nodes have taken for deleted
 * (engine/node/replica/loss/set_aside.h), and writes them again.
 *
 *     dunlin backup set-aside --restore user:
 */
#ifndef DUNLIN_SERVER_SET_ASIDE_COMMAND_H
#define DUNLIN_SERVER_SET_ASIDE_COMMAND_H

/* Returns the exit code. */
int run_backup_set_aside(int argc, char **argv);

#endif
