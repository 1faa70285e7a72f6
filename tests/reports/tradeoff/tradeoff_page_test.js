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
duration: 7s
cluster: {nodes: 4}
clients: [{count: 20, nodes: n1 n2 n3, rate: 400, start: 1s, keys: 4, mix: {read: 1, set: 1}}]
faults: [{at: 2s, for: 4s, kind: partition, groups: [n1 n2 n3 client, n4]}]
tradeoff:
  faults_mean: "</script><b>n4</b> is cut off"
  guarantees: [survives_disk_loss]
  objectives: [{during: node_down, at_least: 95%}]
`;
const REGIONS = `
name: regions
duration: 2s
cluster:
  nodes: 4
  hedge_after: 120ms
  keyspace: {n: {us: 2, eu: 2}, r: local, w: local}
  node_settings: [{nodes: n1 n2, datacentre: us}, {nodes: n3 n4, datacentre: eu}]
network: {datacentres: [{from: us, to: eu, link: {latency: 40ms}}]}
clients: [{count: 6, rate: 900, mix: {get: 1, set: 1}}]
tradeoff: {guarantees: [fresh_reads], objectives: [{during: partition, at_least: 95%}]}
`;

function write(name, text, ...options) {
  const scenario = path.join(directory, name + ".yaml"), out = path.join(directory, name);
  fs.writeFileSync(scenario, text);
  const run = spawnSync(program, ["tradeoff", scenario, "-o", out, "--json", "--seed", "1", ...options], {encoding: "utf8"});
  assert.equal(run.status, 0, run.stderr);
  return {address: "file://" + path.resolve(out, "page.html"), ...JSON.parse(run.stdout)};
}

const small = write("small", SCENARIO), regions = write("regions", REGIONS, "--r", "1,local", "--w", "local,each");
const VIEWS = ["#plot", "#grids", "#figures", "#availability", "#latency"];
const names = (page, selector) => page.locator(selector).evaluateAll(all => all.map(one => one.dataset.setting));
const cell = (page, name, place) => page.textContent(`#figures [data-setting="${name}"] td:nth-of-type(${place}) span`);
const READ = 5, WRITE = 7, ANSWERED = 9;
const open = async (page, {address}) => {
  await page.goto("about:blank");
  await page.goto(address);
};

/* Every view marks the setting that the answer names, and the same settings as missing the need. */
async function assertOneState(page) {
  const advised = (await page.textContent("#answer h2 b")).match(/R=\w+ W=\w+/)[0];
  const out = (await names(page, "#figures .out")).sort();
  for (const view of VIEWS) {
    assert.deepEqual(await names(page, `${view} .advised`), [advised], view);
    assert.deepEqual((await names(page, `${view} .out`)).sort(), out, view);
  }
  return advised;
}

const claims = {
  async "a laptop's first screen has the program's answer, with the lines for a node's file"(page) {
    await open(page, small);
    assert.equal(await page.textContent("#answer h2 b"), small.answer.choice.setting);
    assert.ok((await page.textContent("#answer pre")).includes(small.answer.choice.config));
    const box = await page.locator("#answer").boundingBox();
    assert.ok(box.y + box.height <= page.viewportSize().height);
    assert.match(await page.textContent("header"), /: 4 simulated nodes, [0-9]+(,[0-9]{3})+ requests in 1 run/);
    assert.match(await page.textContent("#assumed"), /between hosts 0.(29|30) ms \(0.50 ms\)/);
    assert.match(await page.textContent("#fault"), /<\/script><b>n4<\/b> is cut off/);
    await assertOneState(page);
  },

  async "one node down is the first fault, and R=2 answers everything in it"(page) {
    assert.match(await page.textContent("#figures thead"), /while one node is down/);
    assert.equal(await cell(page, "R=2 W=2", ANSWERED), "100 %");
  },

  async "all requests answered and the quickest writes: the advice follows, and warns of W=1"(page) {
    await page.uncheck("[name=survives_disk_loss]");
    await page.fill("[name=answered]", "100");
    await page.selectOption("#minimise", "write_latency");
    assert.match(await assertOneState(page), /W=1$/);
    assert.match(await page.textContent("#answer"), /can be lost with one disk/);
    assert.match(await page.textContent('#figures [data-setting="R=3 W=3"]'), /misses: .*100 % of requests/);
  },

  async "a setting that fails with one node down is advised only if the need allows that"(page) {
    await open(page, small);
    await page.check("[name=fresh_reads]");
    await page.uncheck("[name=objective1]");
    await page.selectOption("#minimise", "read_latency");
    assert.equal(await assertOneState(page), "R=2 W=2");
    await page.fill("[name=answered]", "10");
    assert.equal(await assertOneState(page), "R=1 W=3");
    const steps = await page.textContent("#answer pre");
    assert.match(steps, /keyspace n=3 r=1 w=3.*\n.* plan\n.* commit --wait/);
  },

  async "the grid and the plot have the table's figures, in every mode and fault"(page) {
    await open(page, small);
    const shares = new Set();
    for (const mode of ["sloppy: true", "sloppy: false", "strict: true"]) {
      for (const fault of ["node_down", "faults"]) {
        await page.selectOption("#mode", mode);
        await page.selectOption("#fault", fault);
        await assertOneState(page);
        const [name, row] = ["R=2 W=3", '[data-setting="R=2 W=3"]'], share = await cell(page, name, ANSWERED);
        const measured = small.settings.find(one => one.name === name && one.mode === mode).during[fault].answered;
        assert.ok(Math.abs(parseFloat(share) - 100 * measured.value) <= 0.1);
        assert.equal(await page.textContent(`#grids ${row} span:last-child`), share);
        assert.deepEqual((await page.locator(`#plot ${row} .bar > span`).evaluateAll(all =>
          all.map(one => one.firstChild.data))).slice(0, 2), [await cell(page, name, READ), await cell(page, name, WRITE)]);
        shares.add(Math.round(parseFloat(share) / 25));
      }
    }
    assert.ok(shares.size > 1);
  },

  async "after leaving and pressing Back, the controls and the views are as they were"(page) {
    await page.selectOption("#mode", "sloppy: false");
    await page.fill("[name=read]", "50");
    await page.uncheck("[name=objective1]");
    const table = await page.textContent("#figures");
    await page.goto(regions.address);
    await page.goBack();
    assert.equal(await page.inputValue("#mode"), "sloppy: false");
    assert.equal(await page.inputValue("[name=read]"), "50");
    assert.ok(!await page.isChecked("[name=objective1]"));
    assert.equal(await page.textContent("#figures"), table);
    await page.click("#again");
    assert.equal(await page.textContent("#answer h2 b"), small.answer.choice.setting);
    assert.equal(await page.inputValue("[name=read]"), "");
  },

  async "a click on a column sorts by it, the best first, and another the other way"(page) {
    const before = await names(page, "#figures tbody tr");
    for (const [place, sign] of [[WRITE, 1], [WRITE, -1], [ANSWERED, -1]]) {
      await page.click(`#sort${place}`);
      const values = (await page.locator(`#figures td:nth-of-type(${place}) span`).allTextContents()).map(parseFloat);
      assert.ok(new Set(values).size > 1);
      assert.deepEqual(values, [...values].sort((a, b) => sign * (a - b)));
    }
    await page.click("#sort0");
    assert.deepEqual(await names(page, "#figures tbody tr"), before);
  },

  async "if nothing fits, it names the program's nearest settings and what they miss"(page) {
    await open(page, regions);
    assert.equal(regions.answer.nearest.length, 2);
    assert.deepEqual(await page.locator("#answer h3").allTextContents(), regions.answer.nearest.map(near => near.setting));
    assert.match(await page.textContent("#answer"), /Missed95% of requests answered while data centre eu is cut off: [45]/);
    await page.uncheck("[name=objective1]");
    assert.match(await assertOneState(page), /W=each$/);
  },

  async "an interval that is cut has an arrow and says where it ends"(page) {
    await page.evaluate(() => byId("plot").replaceChildren(
      bar({value: 38, low: 37, high: 256}, 40), bar({value: 38, low: 37, high: 41}, 40)));
    assert.deepEqual(await page.locator("#plot .bar").allTextContents(), ["38.0 ms to 256 ms", "38.0 ms"]);
    assert.equal(await page.locator("#plot .cut").count(), 1);
  },

  async "a phone's page does not scroll sideways"(page) {
    await page.setViewportSize({width: 360, height: 740});
    for (const one of [regions, small]) {
      await open(page, one);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
    }
  },

  async "without script it has the answer, the table and the plot, and no dead controls"(page) {
    const context = await page.context().browser().newContext({javaScriptEnabled: false});
    const still = await context.newPage();
    await still.goto(small.address);
    const text = await still.locator("noscript pre").textContent();
    assert.ok(text.includes(small.answer.choice.setting) && /\nR=3 W=3 /.test(text));
    assert.ok(await still.isVisible("noscript svg") && !await still.isVisible("#need"));
    await context.close();
  },

  async "paper gets no controls, and nothing is cut off at its side"(page) {
    await page.emulateMedia({media: "print"});
    await page.setViewportSize({width: 718, height: 1000}); // A4 within its margins
    await page.evaluate(() => onbeforeprint());
    assert.ok(!await page.isVisible("#need"));
    assert.ok(await page.evaluate(() =>
      [...document.querySelectorAll("svg, table")].every(one => one.getBoundingClientRect().right <= innerWidth)));
  },
};

tryClaims(claims, {width: 1366, height: 700});
