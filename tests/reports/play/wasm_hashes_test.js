/* node wasm_hashes_test.js DUNLIN_SIM DIRECTORY PLAY_HTML SCENARIO...
 * The engine in play.html gives each scenario the hash of the native program. */
"use strict";
const assert = require("node:assert/strict");
const {pathToFileURL} = require("node:url");
const {tryClaims} = require("../../support/browser.js");
const {simulate} = require("../../support/run_pages.js");
const {Player} = require("./player.js");

const [file, ...scenarios] = process.argv.slice(4);
assert.ok(scenarios.length > 0);

async function opens(page) {
  await page.emulateMedia({reducedMotion: "reduce"});
  await new Player(page).visit(pathToFileURL(file).href);
}

const hasNativeHash = path => async page => {
  const hash = await page.evaluate(
    async scenario => {
      const outcome = await playground.engine(
        {scenario, seed: "1", hashOnly: true},
        new AbortController().signal,
      );
      return outcome.answer?.hash ?? outcome.messages;
    },
    simulate("replay", path, "--seed", "1", "--print").stdout,
  );
  assert.equal(hash, simulate("run", path, "--jsonl").stdout.match(/"hash": *"(\w+)"/)[1]);
};

const claims = Object.fromEntries(scenarios.map(path => [path, hasNativeHash(path)]));
tryClaims({opens, ...claims}, undefined, /^(file|blob):/);
