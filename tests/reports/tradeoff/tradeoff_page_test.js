/* The page about N, R and W, in a browser: node tradeoff_page_test.js DUNLIN_SIM DIRECTORY (see
 * scripts/checks/check-page). */
"use strict";
const assert = require("node:assert/strict");
const {spawnSync} = require("node:child_process");
const fs = require("node:fs");
const path = require("node:path");
const {tryClaims} = require("../../support/browser.js");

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
const seen = page => page.locator("#figures tr[data-setting]:visible").evaluateAll(rows =>
  rows.map(row => row.dataset.setting));
const lit = page => page.locator("#broad g:not(.missed) > title").allTextContents().then(names =>
  [...new Set(names.filter(name => name.startsWith("R=")))].sort());
const column = (page, place) => page.locator("#figures tr[data-setting]:visible").evaluateAll((rows, at) =>
  rows.map(row => +row.cells[at].dataset.value), place);
const slide = (page, name, place) => page.locator(`input[name=${name}]`).evaluate((slider, to) => {
  slider.value = to === "last" ? slider.max : to;
  slider.dispatchEvent(new Event("input", {bubbles: true}));
}, place);

const claims = {
  async "a laptop's first screen has the plot and the grid, with the advised settings marked"(page) {
    await page.goto(address);
    assert.match(await page.textContent("header"), /: 4 simulated nodes, N=3; [0-9]+(,[0-9]{3})+ requests in 3 runs/);
    for (const part of ["#broad svg", ".grid"]) {
      const box = await page.locator(part).boundingBox();
      assert.ok(box.y + box.height <= page.viewportSize().height, part);
    }
    assert.match(await page.textContent("#broad"), /R=2 W=2\s+cart[^]*R=2 W=2 strict\s+orders/);
    assert.match(await page.textContent("#assumed"), /between hosts 0.(29|30) ms \(0.50 ms\)/);
    assert.equal(await page.locator(".grid td[data-setting]").count(), 9);
    assert.match(await page.textContent('.grid .advised[data-setting="R=1 W=2"]'), /^sessions/);
  },

  async "a cart, sessions and an order book each get a setting, with its cost"(page) {
    assert.deepEqual(await page.locator("#advice dd:first-of-type").allTextContents(),
      ["N=3 R=2 W=2", "N=3 R=1 W=2", "N=3 R=2 W=2, strict: true"]);
    for (const card of await page.locator("#advice article").allTextContents())
      assert.match(card, /3 times the data on disk, [0-9.]+ k?B of traffic/);
  },

  async "sliders leave the settings that give what one needs, in the table, the plot and the grid"(page) {
    await slide(page, "reads", 0);
    const left = await seen(page);
    assert.ok(left.length > 0 && left.every(name => name.startsWith("R=1 ")), left.join());
    assert.match(await page.textContent("#found"), new RegExp(`^${left.length} of 9 `));
    assert.deepEqual(await lit(page), left);
    assert.equal(await page.locator(".grid .missed").count(), 9 - left.length);
    await slide(page, "reads", "last");
    assert.equal((await seen(page)).length, 9);
    assert.equal(await page.locator(".missed").count(), 0);
  },

  async "a guarantee is shown and filtered with the availability that it leaves"(page) {
    await slide(page, "answered", 0);
    assert.ok((await seen(page)).includes("R=1 W=3"));
    await page.selectOption("select", "replicas guaranteed");
    assert.deepEqual(await seen(page), ["R=2 W=2"]);
    await slide(page, "answered", "last");
    assert.deepEqual(await seen(page), ["R=1 W=3", "R=2 W=2", "R=2 W=3", "R=3 W=1", "R=3 W=2", "R=3 W=3"]);
    await page.selectOption("select", "linearizable");
    assert.deepEqual(await lit(page), ["R=1 W=3", "R=2 W=2", "R=2 W=3", "R=3 W=2", "R=3 W=3"]);
    await page.selectOption("select", "sloppy");
  },

  async "a click on a column sorts by it, the best first, and another the other way"(page) {
    const before = await seen(page), heads = page.locator("#heads button");
    for (const [place, sign] of [[7, 1], [7, -1], [12, -1]]) {
      await heads.nth(place).click();
      const values = await column(page, place);
      assert.ok(new Set(values).size > 1);
      assert.deepEqual(values, [...values].sort((a, b) => sign * (a - b)));
    }
    await heads.first().click();
    assert.deepEqual(await seen(page), before);
  },

  async "a phone gets a plot of its own width, and the page does not scroll sideways"(page) {
    await page.setViewportSize({width: 360, height: 740});
    assert.ok(await page.isVisible("#narrow svg") && !await page.isVisible("#broad svg"));
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
  },

  async "it reads well without script: every kind of keyspace, and no dead controls"(page) {
    const context = await page.context().browser().newContext({javaScriptEnabled: false});
    const still = await context.newPage();
    await still.goto(address);
    assert.equal(await still.locator("#figures tr[data-setting]:visible").count(), 9 + 9 + 5 + 1);
    assert.equal(await still.locator("details svg").count(), 4);
    assert.equal(await still.locator("#advice article:visible").count(), 3);
    assert.ok(!await still.isVisible("#needs"));
    await context.close();
  },

  async "paper gets no controls, and nothing is cut off at its side"(page) {
    await page.emulateMedia({media: "print"});
    await page.setViewportSize({width: 718, height: 1000}); // A4 within its margins
    await page.evaluate(() => onbeforeprint());
    assert.ok(!await page.isVisible("#needs"));
    assert.ok(await page.evaluate(() =>
      [...document.querySelectorAll("svg, table")].every(one => one.getBoundingClientRect().right <= innerWidth)));
  },
};

tryClaims(claims, {width: 1366, height: 700});
