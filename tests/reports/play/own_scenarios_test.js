/* node own_scenarios_test.js DUNLIN_SIM DIRECTORY [PLAY_HTML]: the playground on scenarios like
 * its users', with a load or with two regions. */
"use strict";
const assert = require("node:assert/strict");
const fs = require("node:fs");
const {program, directory, simulate, assertReadable} = require("../../support/run_pages.js");
const {linkTo, playgroundOf} = require("./player.js");

const {open, check} = playgroundOf(program, process.argv[4]);

const SHOP = `name: shop
duration: 10s
cluster: {nodes: 5, keyspace: {n: 3, r: 2, w: 2}}
clients: [{name: shop, count: 4, keys: 100, rate: 100, mix: {get: 1, set: 1}}]
`;
const SPLIT = "faults: [{at: 2s, for: 7s, kind: partition, groups: [n1 n2, rest]}]\n";
const REGIONS = `name: regions
duration: 5s
cluster:
  nodes: 12
  keyspace: {n: {east: 3, west: 3}, r: local, w: local}
  node_settings: [{nodes: n1..n6, datacentre: east}, {nodes: n7..n12, datacentre: west}]
network: {datacentres: [{from: east, to: west, link: {latency: 40ms}}]}
clients: [{name: web, count: 2, keys: 3, key_prefix: cart, datacentre: east}]
operations: [{at: 2s, client: web1, node: n1, set: cart0}]
`;

const figure = (page, name) => page.evaluate(name => playground.played.data.figures[name], name);
const keyspace = page => page.evaluate(() => playground.played.tree.cluster.keyspace);
const storyLines = page => page.locator("#tale-lines > *").allTextContents();

check({
  async "the verdict leads to each stale read, and tells it as the command line does"(page) {
    const player = await open(page, linkTo(SHOP + SPLIT)),
      count = await figure(page, "stale_reads");
    assert.ok(count > 16, "more than get their stories at once");
    assert.equal(await page.locator("#key option").count(), 100);
    assert.ok((await page.locator("#marks .stale").count()) > 0);
    await player.click(`#verdict :text-is("${count} stale reads")`);

    const path = `${directory}/shop.yaml`;
    fs.writeFileSync(path, SHOP + SPLIT + "expect: {figures: [{figure: stale_reads, at_most: 0}]}");
    const told = simulate("run", path).stdout.match(/\[ +\d+\.\d+\] .*/g);
    assert.deepEqual(await storyLines(page), told);

    const reads = new Set();
    for (let number = 1; number <= count; number++) {
      const summary = await player.text("#tale-summary"),
        story = (await storyLines(page)).join("\n");
      const [, key, client, write] = summary.match(
        /of (k\d+) by (\w+) misses .* (#\d+)\. A sloppy/,
      );
      assert.match(story, RegExp(`holds ${write}\\b[^]*${write} is acknowledged[^]*read reply`));
      reads.add(story.match(RegExp(`.*${client} > reads ${key} .*missed ${write}\\b`))[0]);
      assert.equal(await player.text("#key :checked"), key);
      if (number < count) await player.click("#later");
    }
    assert.equal(reads.size, count);
    assert.ok(await page.isDisabled("#later"));
  },

  async "a lost write and a write that lost to a clock have their stories"(page) {
    const writes = `name: own\nduration: 5s\ncluster: {nodes: 4, keyspace: {n: 4, r: 1, w: 1}}
clients: [{name: web, keys: 1}]
operations: [{at: 2s, client: web1, node: n1, set: k0}, {at: 3s, client: web1, node: n3, set: k0}]\n`;
    for (const [faults, count, summary, story] of [
      [
        "{at: 4s, for: 500ms, kind: disk_wipe, nodes: all}",
        "lost write",
        /is lost: its last copy is gone\. Faults destroyed the disks/,
        /is acknowledged.*wipes the disk/,
      ],
      [
        `{at: 1s, for: 3s, kind: partition, groups: [n1 n2, rest]},
         {at: 1500ms, kind: clock_step, nodes: n1 n2, by: 2s}`,
        "1 write that lost to a clock",
        /#2 of k0 is acknowledged, but loses.*#1 has a later timestamp/,
        /steps the clock of n1.*#1 is acknowledged.*#2 is acknowledged/,
      ],
    ]) {
      const player = await open(page, linkTo(`${writes}faults: [${faults}]`));
      await player.click(`#verdict .tells:has-text("${count}")`);
      assert.match(await player.text("#tale-summary"), summary);
      assert.match(await player.text("#tale-lines"), story);
    }
  },

  async "a failed run tells why, and a run with one operation is no failure"(page) {
    const player = await open(page, linkTo(SHOP + SPLIT + "expect: {stale_reads: checked}"));
    await player.click('#verdict :text-is("Why?")');
    assert.match(await player.text("#tale-lines"), /is acknowledged.*> reads k\d+ /);
    const bound = "expect: {figures: [{figure: read_microseconds_p99, at_most: 1s}]}";
    for (const more of ["faults: [{at: 1s, kind: crash, nodes: n1}]", bound]) {
      await open(page, linkTo(`${REGIONS}proves: little\n${more}`));
      assert.match(await player.text("#verdict"), /^nothing to judge yet/);
      assert.doesNotMatch(await player.text("#task"), /fails/);
    }
  },

  async "any key of a load takes any number of requests, and the load goes on"(page) {
    const player = await open(page, linkTo(SHOP.replace("10s", "4s").replace("100,", "2000,")));
    const reads = await figure(page, "reads");
    page.once("dialog", asked => asked.accept("k1999"));
    await player.select("#key", "another …");
    await page.fill("#time", "1000000");
    for (const operation of ["set", "get", "get"]) await player.send(operation, "n2");
    assert.match(await player.text("#latest"), /Your GET k1999 through n2Got #/);
    assert.ok((await figure(page, "reads")) >= reads);
    assert.equal(await page.evaluate(() => playground.played.tree.clients.length), 2);
  },

  async "a split between regions has two named sides, and each has a client"(page) {
    const player = await open(page, linkTo(REGIONS));
    await player.click("#skip");
    await player.split("n1", "n2", "n3", "n4", "n5", "n6");
    await player.send("set", "n1");
    await player.at("n8", "[data-send=get]", "#skip");
    assert.match(await player.text("#latest"), /Got #1\. Stale: it misses the .* #2.*A local read/);
    assert.match(await player.text(".sides"), /A n1\.\.n6 in east.*B n7\.\.n12 in west/);
    assert.equal((await page.locator(".side text").allTextContents()).join(""), "AAAAAABBBBBB");
    await player.click(".tabs :text('gossip')");
    assert.equal(await page.locator("svg.beliefs :text-is('n12')").count(), 2);
    await assertReadable(page.locator("svg.beliefs"));
  },

  async "each region has its N, and local stays until it is chosen away"(page) {
    const player = await open(page, linkTo(REGIONS));
    await player.select("#n-0", "5");
    assert.deepEqual(await keyspace(page), {n: {east: "5", west: "3"}, r: "local", w: "local"});
    for (const r of ["3", "2", "local"]) {
      await player.select("#r", r);
      assert.deepEqual(await keyspace(page), {n: {east: "5", west: "3"}, r, w: "local"});
      assert.match(
        await player.text(".lead"),
        RegExp(`5 in east . 3 in west, R.=.${r}, W.=.local`),
      );
      assert.equal(await player.text("#changes"), "");
    }
  },

  async "a control names each other setting that it has to change"(page) {
    const player = await open(page, linkTo("name: own\nduration: 2s\ncluster: {nodes: 5}"));
    await player.select("#n", "5");
    assert.deepEqual([await page.inputValue("#r"), await player.text("#changes")], ["2", ""]);
    await player.select("#kind", "strict");
    assert.match(await player.text("#changes"), /r is 3 instead of 2; w is 3 instead of 2/);
    await player.select("#n", "1");
    assert.match(await player.text("#changes"), /r is 1 instead of 3; w is 1 instead of 3/);
  },

  async "too few nodes for a region are reported where they are named"(page) {
    const player = await open(page, linkTo(REGIONS));
    await player.edit("#yaml", REGIONS.replace("nodes: 12", "nodes: 10"));
    assert.match(await player.text("#mistakes"), /'n7\.\.n12' names no node/);
    assert.doesNotMatch(await player.text("#mistakes"), /no member/);
  },

  async "the client's box holds a long name"(page) {
    const player = await open(page, linkTo(REGIONS.replaceAll("web", "checkout_east")));
    await page.fill("#time", "2500000");
    assert.match(await player.text(".client"), /checkout_east1write #1OK/);
    const [box, name] = await Promise.all(
      ["rect", "text"].map(part => page.locator(`.client ${part}`).first().boundingBox()),
    );
    assert.ok(box.x <= name.x && name.x + name.width <= box.x + box.width);
  },
});
