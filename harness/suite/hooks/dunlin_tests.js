// Tells dunlin-sim when each test of Mocha, Jest, AVA or node:test begins and ends. The first three
// run only some tests if it asks.
"use strict";
const EventEmitter = require("events");
const { existsSync, openSync, readFileSync, writeSync } = require("fs");
const Module = require("module");
const { basename, relative } = require("path");
const { setImmediate } = require("timers"); // Tests may replace the global one with a fake.

const log = openSync(process.env.DUNLIN_TEST_LOG || "/dev/null", "a");
const only = process.env.DUNLIN_TEST_ONLY && process.env.DUNLIN_TEST_ONLY.split("\n");
const { DUNLIN_TEST_SKIP: skipFile, DUNLIN_TEST_STOP: stopFile } = process.env;
const skipped = new Set(skipFile ? readFileSync(skipFile, "utf8").split("\n") : []);
const followed = new WeakSet();
const directory = process.cwd(); // Tests may change it.
const isStartedByTest = Boolean(process.env.DUNLIN_TEST_IN_FILE);
const running = new Set(); // Tests of node:test that have begun, and have had no subtest yet.
let hasNodeFailure = false;

/** @param {string} title dunlin-sim knows it without control characters, and by 299 bytes. */
function shorten(title) {
  const plain = Buffer.from(title.replace(/\x1b\[[0-9;]*m/g, "").replace(/\p{Cc}/gu, " "));
  return plain.toString("utf8", 0, 299).replace(/\ufffd$/, "");
}

/** @param {string} title */
function wants(title) {
  if (stopFile && existsSync(stopFile)) return false;
  return only ? only.includes(shorten(title)) : !skipped.has(shorten(title));
}

/** @param {string} title dunlin-sim counts the tests that it has left out by their names. */
function tellIfOmitted(title) {
  if (skipped.has(shorten(title))) tell("omit");
}

/** @param {string} line */
function tell(line) {
  writeSync(log, line.replace(/\x1b\[[0-9;]*m/g, "").replace(/[\r\n]/g, " ") + "\n");
}

/**
 * Mocha reports a result before the afterEach hooks, so a test ends when something else begins.
 * @param {any} runner The prototype of Mocha's Runner.
 */
function followMocha(runner) {
  if (followed.has(runner)) return;
  followed.add(runner);
  const run = runner.run;
  runner.run = function (...words) {
    let result = "";
    const end = () => {
      if (result) tell(result);
      result = "";
    };
    const { _grep: pattern, _invert: inverts } = this;
    if (only || skipFile || stopFile)
      this.grep({ test: (title) => wants(title) && pattern.test(title) !== Boolean(inverts) });
    tell("hook");
    if (skipFile) this.suite.eachTest((test) => tellIfOmitted(test.fullTitle()));
    this.on("suite", end).on("suite end", end).on("end", end);
    this.on("test", (test) => {
      // A second attempt would hide a failure, and look like the program's resend.
      test.retries = () => 0;
      end();
      tell(`begin ${test.fullTitle()}`);
      result = "skip";
    });
    this.on("pass", () => (result = result === "skip" ? "pass" : result));
    this.on("fail", (test, error) => {
      if (!result) tell(`begin ${test.fullTitle()}`);
      result = `fail ${error.message}`;
    });
    return run.apply(this, words);
  };
}

/** @param {any} environment The prototype of one of Jest's test environments. */
function followJest(environment) {
  const nameOf = (block) => (block.parent ? `${nameOf(block.parent)} ${block.name}`.trim() : "");
  const left = new WeakSet();
  environment.handleTestEvent = ({ name, test }) => {
    if (name === "setup") {
      tell("hook");
    } else if (name === "test_start" && !wants(nameOf(test))) {
      test.mode = "skip";
      left.add(test);
      tellIfOmitted(nameOf(test));
    } else if (name === "test_start") {
      tell(`begin ${nameOf(test)}`);
    } else if ((name === "test_skip" || name === "test_todo") && !left.has(test)) {
      tell("skip");
    } else if (name === "test_done") {
      tell(test.errors.length > 0 ? `fail ${test.errors.flat()[0]}` : "pass");
    }
  };
}

/**
 * A test includes its hooks. AVA reports a rejection that nobody handles only when its file ends.
 * @param {any} runner AVA's Runner of one file, which runs its tests one at a time.
 */
function followAva(runner) {
  const { emit, runTest } = runner;
  const nameOf = (title) => `${relative(runner.projectDir, runner.file)} › ${title}`;
  const reasonOf = (error) =>
    error.originalError?.cause?.message || error.message || error.formattedDetails?.[0]?.label;
  const rejections = new Map();
  let reasons = null; // Null between two tests.
  const end = () => {
    reasons.push(...rejections.values());
    tell(reasons.length > 0 ? `fail ${reasons[0] ?? ""}` : "pass");
    reasons = null;
    rejections.clear();
  };
  const begin = (title) => {
    tell(`begin ${nameOf(title)}`);
    reasons = [];
  };
  const fail = (title, reason) => {
    if (reasons) return void reasons.push(reason);
    begin(title);
    reasons.push(reason);
    end();
  };
  tell("hook");
  process.on("unhandledRejection", (error, promise) => rejections.set(promise, error?.message));
  process.on("rejectionHandled", (promise) => rejections.delete(promise));
  process.on("uncaughtExceptionMonitor", (error) => fail("an uncaught error", error?.message));
  process.on("exit", () => {
    if (reasons || rejections.size > 0) fail("an unhandled rejection", "its file has ended");
    if (reasons) end();
  });
  runner.emit = function (event, state) {
    if (state?.type === "test-failed" || state?.type === "hook-failed")
      fail(state.title, reasonOf(state.err));
    return emit.call(this, event, state);
  };
  runner.runTest = async function (task, ...rest) {
    if (!wants(nameOf(task.title))) {
      tellIfOmitted(nameOf(task.title));
      // AVA would fail for a test without a result.
      this.emit("stateChange", { type: "test-passed", title: task.title, duration: 0, logs: [] });
      return true;
    }
    begin(task.title);
    const hasPassed = await runTest.call(this, task, ...rest);
    await new Promise((resolve) => setImmediate(resolve));
    end();
    return hasPassed;
  };
}

/**
 * Reporters get these events later, and in another process. A suite is no test, but can fail.
 * @param {EventEmitter} stream The TestsStream of node:test.
 */
function followNode(stream) {
  if (isStartedByTest) return;
  const names = new Map();
  const suites = new Set(); // The event of a dequeued test can have the type of its parent.
  let isIgnored;
  stream.on("test:enqueue", ({ testId, parentId, nesting, name, type, file = "", line }) => {
    // The process that starts the files has a test for each, and only repeats their events.
    isIgnored ??= testId === undefined || (line === 1 && basename(name) === basename(file));
    const parent = nesting > 0 ? names.get(parentId) : relative(directory, file);
    names.set(testId, `${parent} › ${name}`);
    if (type === "suite") suites.add(testId);
  });
  stream.on("test:dequeue", ({ testId, parentId }) => {
    if (isIgnored) return;
    if (running.delete(parentId)) tell("parent");
    if (suites.has(testId)) return;
    running.add(testId);
    tell(`begin ${names.get(testId)}`);
  });
  stream.on("test:complete", ({ testId, name, details, skip, todo, expectFailure }) => {
    if (isIgnored) return;
    const { passed, error, type } = details;
    const title = names.get(testId) ?? name;
    const isExcused =
      skip !== undefined || todo !== undefined || (passed && expectFailure !== undefined);
    const hasOwnFailure = !passed && error?.failureType !== "subtestsFailed";
    if (type === "suite" && !isExcused && !hasOwnFailure) return;
    if (!running.delete(testId)) tell(`begin ${title}`);
    hasNodeFailure ||= !passed && !isExcused;
    tell(isExcused ? `skip ${title}` : passed ? "pass" : `fail ${error?.message ?? ""}`);
  });
}

// AVA runs all tests at once unless it gets --serial. Its workers inherit the variable. Their
// Runner is in an ES module and is handed to nobody, so it is caught as it sets a field.
if (/\/(ava|ava\/entrypoints\/cli\.m?js)$/.test(process.argv[1])) {
  process.argv.splice(2, 0, "--serial");
  process.env.DUNLIN_TEST_IN_AVA = "1";
} else if (process.env.DUNLIN_TEST_IN_AVA) {
  delete process.env.DUNLIN_TEST_IN_AVA;
  Object.defineProperty(Object.prototype, "activeRunnables", {
    configurable: true,
    set(value) {
      Reflect.deleteProperty(Object.prototype, "activeRunnables");
      this.activeRunnables = value;
      followAva(this);
    },
  });
}

// `node --test` runs each file in a process, and prints their results in order even if they overlap.
// The processes that a test starts inherit both variables.
if (process.env.NODE_TEST_CONTEXT && !isStartedByTest) {
  process.env.DUNLIN_TEST_IN_FILE = "1";
  tell("open");
  process.on("exit", (code) => {
    if (code !== 0 && !hasNodeFailure) {
      if (running.size === 0) tell(`begin ${relative(directory, process.argv[1])}`);
      tell(`fail its file exits with ${code}`);
    }
    tell("close");
  });
}

// Only a process's first TestsStream counts. Later ones are for hooks, and for the tests that a
// filter leaves out. With --test-isolation=none, the first is made before this file is loaded.
const laterStreams = new WeakSet();
let hasFirstStream = process.execArgv.includes("--test");
if (hasFirstStream) {
  const { prototype } = require("stream").Readable;
  prototype.emit = function (event, ...rest) {
    if (event === "test:enqueue" && !laterStreams.has(this)) {
      Reflect.deleteProperty(prototype, "emit");
      followNode(this);
    }
    return EventEmitter.prototype.emit.call(this, event, ...rest);
  };
}

// Mocha 12 is an ES module, which Module.prototype.load never sees. Its Runner is an EventEmitter,
// whose constructor calls this function. The Runner of old versions does not call that constructor.
const init = EventEmitter.init;
EventEmitter.init = function (...words) {
  if ("grepTotal" in this && this.constructor.name === "Runner")
    followMocha(this.constructor.prototype);
  init.apply(this, words);
  if (this.constructor?.name !== "TestsStream") return;
  if (hasFirstStream) laterStreams.add(this);
  else followNode(this);
  hasFirstStream = true;
};

const load = Module.prototype.load;
Module.prototype.load = function (file, ...rest) {
  load.call(this, file, ...rest);
  if (/\/mocha\/lib\/runner\.c?js$/.test(file) && this.exports.prototype)
    followMocha(this.exports.prototype);
  if (/\/jest-environment-(node|jsdom)\/build\/index\.js$/.test(file))
    followJest((this.exports.default || this.exports).prototype);
};
