/* The dashboard of a run under load, and the page of `compare` on a phone.
 * usage: node dashboard_test.js DUNLIN_SIM DIRECTORY */
"use strict";
const assert = require("node:assert/strict");
const path = require("node:path");
const {tryClaims} = require("../../support/browser.js");
const {replay, simulate, directory} = require("../../support/run_pages.js");

const LOAD = `name: shop
duration: 6s
cluster: {nodes: 5}
clients: [{name: web, count: 5, node: any, rate: 300, mix: {get: 1, set: 1}}]
faults: [{at: 2s, for: 2s, kind: crash, nodes: n2}]
expect: {objectives: [{within: 5ms, at_least: 99%}]}
`;
/* As the page opens by itself. */
async function open(page, ...given) {
  const replayed = await replay(page, ...given);
  await page.reload();
  return replayed;
}

const fits = page => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth);

tryClaims(
  {
    async "a run under load opens on large plots, with its fault and objective"(page) {
      await open(page, LOAD);
      const latency = page.locator("figure", {hasText: "Latency"});
      const plot = await latency.locator("svg").boundingBox();
      assert.ok(plot.height >= 200 && plot.width >= 500);
      assert.match(await latency.textContent(), /objective: 5 ms/);
      const band = await latency.locator(".faults rect").boundingBox();
      assert.ok(Math.abs(band.width / plot.width - 0.3) < 0.03);
      assert.ok(await page.isHidden("#chart"));
    },
    async "the curves add up to the run's metrics"(page) {
      const {metric} = await open(page, LOAD);
      const {clients, nodes} = await page.evaluate(() => run.load);
      const mean = values => values.reduce((sum, value) => sum + value, 0) / values.length;
      const total = field => Math.round(6 * mean(clients.map(window => window[field])));
      assert.equal(total("due"), metric("requests_due"));
      assert.equal(total("failed"), metric("requests_unanswered"));
      const busiest = 10 * Math.max(...nodes.processor.map(mean));
      assert.ok(Math.abs(busiest - metric("processor_busy_permille_max")) < 1.5);
      assert.deepEqual([nodes.hints[0][30], nodes.hints[1][70]], [0, null]);
      assert.ok(nodes.hints[0][70] > 0);
    },
    async "a click leads to that moment of the timeline"(page) {
      await page.locator(".faults rect").first().click({force: true});
      assert.ok(await page.isVisible("#chart"));
      assert.ok(Math.abs(parseFloat(await page.textContent("#now")) - 3) < 0.05);
      await page.click("#to-dashboard");
      assert.ok(await page.isHidden("#chart"));
    },
    async "a fault that strikes as another ends is listed, and that end is not"(page) {
      await open(page, LOAD.replace("n2}]", "n2}, {at: 4s, kind: disk_wipe, nodes: n3}]"));
      const listed = await page.locator("p", {has: page.locator("mark")}).first().textContent();
      assert.match(listed, /kills n2.*wipes the disk of n3/);
      assert.doesNotMatch(listed, /starts n/);
    },
    async "a key or a view that was asked for opens the timeline"(page) {
      for (const option of ["--key=k1", "--view=gossip"]) {
        await open(page, LOAD, option);
        assert.ok(await page.isVisible("#chart"));
      }
    },
    async "the dashboard and a comparison fit a phone"(page) {
      await page.setViewportSize({width: 360, height: 700});
      await open(page, LOAD);
      assert.ok(await fits(page));
      const [scenario, out] = ["viewed.yaml", "compared"].map(name => path.join(directory, name));
      simulate("compare", scenario, "--vary", "cluster.nodes=4,5", "--seed", "1", "-o", out);
      await page.goto(`file://${out}/page.html`);
      assert.ok(await fits(page));
      for (const part of await page.locator("td, svg:visible").all()) {
        const {x, width} = await part.boundingBox();
        assert.ok(x + width <= 360);
      }
    },
  },
  {width: 1280, height: 800},
);
