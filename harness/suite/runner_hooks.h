/* runner_hooks: makes test runners report each test (test_timeline.h), and run only some.
 * Environment variables make the runners load the files of hooks/, which also works through `npm
 * test` or make.
 *
 *     runner_hooks_prepare(scratch);
 *     runner_hooks_enable(scratch, "test_cart.py::test_pays");
 */
#ifndef DUNLIN_HARNESS_RUNNER_HOOKS_H
#define DUNLIN_HARNESS_RUNNER_HOOKS_H

/* Writes the hooks, and sets what runners need even without them. If it fails, stderr says why. */
bool runner_hooks_prepare(const char *directory);
/* Changes this process's environment for good. `only` has a name on each line.
 * If it is null, all tests run. */
void runner_hooks_enable(const char *directory, const char *only);

#endif
