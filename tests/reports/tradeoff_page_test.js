/* The page about N, R and W, in a browser: node tradeoff_page_test.js DUNLIN_SIM DIRECTORY (see
 * scripts/check-page). */
"use strict";
const assert = require("node:assert/strict");
const {spawnSync} = require("node:child_process");
const fs = require("node:fs");
const path = require("node:path");
const {tryClaims} = require("../support/browser.js");

const [program, directory] = process.argv.slice(2);

const SCENARIO = `
name: small
duration: 10s
cluster: {nodes: 4}
clients: [{count: 20, nodes: n1 n2 n3, rate: 400, start: 1s, keys: 4, mix: {read: 1, set: 1}}]
faults: [{at: 4s, for: 5s, kind: partition, groups: [n1 n2 n3 client, n4]}]
tradeoff: {r: [1, 2, 3], w: [1, 2, 3], faults_mean: a node is cut off}
`;

function write() {
  const scenario = path.join(directory, "small.yaml"), out = path.join(directory, "small");
  fs.writeFileSync(scenario, SCENARIO);
  const run = spawnSync(program, ["tradeoff", scenario, "-o", out, "--seeds", "1..3"], {encoding: "utf8"});
  assert.equal(run.status, 0, run.stderr);
  return "file://" + path.resolve(out, "page.html");
}

const address = write();
const seen = page => page.locator("#settings li:visible b").allTextContents();
const slide = (page, name, place) => page.locator(`input[name=${name}]`).evaluate((slider, to) => {
  slider.value = to === "last" ? slider.max : to;
  slider.dispatchEvent(new Event("input", {bubbles: true}));
}, place);

const claims = {
  async "every setting has its sentence, and the default is marked"(page) {
    await page.goto(address);
    assert.equal((await seen(page)).length, 9);
    assert.match(await page.textContent("body"), /: 4 simulated nodes, N=3; [0-9]+,[0-9]{3} requests in 3 runs/);
    const marked = await page.locator("#settings li", {hasText: "(default)"}).textContent();
    assert.match(marked, /^R=2 W=2 \(default\): 99.9 % of reads take at most [0-9.]+ ms/);
  },

  async "a cart, sessions and an order book get a setting to begin with, whose writes have two copies"(page) {
    const settings = await page.locator("#uses tbody b").allTextContents();
    assert.equal(settings.length, 3);
    assert.ok(settings.every(name => !name.includes("W=1")), settings.join());
    assert.equal(settings[0], "R=2 W=2");
  },

  async "sliders leave the settings that give what one needs, in the pictures too"(page) {
    await slide(page, "reads", 0);
    const left = await seen(page);
    // Their reads wait for one copy each: what differs is chance.
    assert.deepEqual(left, ["R=1 W=1", "R=1 W=2", "R=1 W=3"]);
    assert.match(await page.textContent("#found"), new RegExp(`^${left.length} of 9 `));
    assert.ok(await page.locator("svg g.missed").count() > 0);
    await slide(page, "reads", "last");
    assert.equal((await seen(page)).length, 9);
    assert.equal(await page.locator("svg g.missed").count(), 0);
  },

  async "a box leaves the settings whose quorums overlap"(page) {
    await page.check("input[name=guaranteed]");
    assert.deepEqual(await seen(page), ["R=1 W=3", "R=2 W=2", "R=2 W=3", "R=3 W=1", "R=3 W=2", "R=3 W=3"]);
    await page.uncheck("input[name=guaranteed]");
  },

  async "settings sort by speed and back"(page) {
    const before = await seen(page);
    await page.selectOption("select", "speed");
    const sorted = await page.locator("#settings li").evaluateAll(all =>
      all.map(one => +one.dataset.reads + +one.dataset.writes));
    assert.deepEqual(sorted, [...sorted].sort((a, b) => a - b));
    await page.selectOption("select", "");
    assert.deepEqual(await seen(page), before);
  },

  async "it reads well without script: all sentences, pictures and figures, and no dead controls"(page) {
    const context = await page.context().browser().newContext({javaScriptEnabled: false});
    const still = await context.newPage();
    await still.goto(address);
    assert.equal(await still.locator("#settings li:visible").count(), 9);
    assert.equal(await still.locator("svg:visible").count(), 5);
    assert.equal(await still.locator("#figures tbody tr:visible").count(), 9);
    assert.equal(await still.locator("#uses tbody tr:visible").count(), 3);
    assert.ok(!await still.isVisible("#needs"));
    await context.close();
  },

  async "paper gets no controls, and nothing is cut off at its side"(page) {
    await page.emulateMedia({media: "print"});
    await page.setViewportSize({width: 718, height: 1000}); // A4 within its margins
    assert.ok(!await page.isVisible("#needs"));
    assert.ok(await page.evaluate(() =>
      [...document.querySelectorAll("svg, table")].every(one => one.getBoundingClientRect().right <= innerWidth)));
  },
};

tryClaims(claims, {width: 1200, height: 900});
