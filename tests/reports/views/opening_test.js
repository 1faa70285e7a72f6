/* Where a page opens, how soon, and that it stays readable (scripts/checks/check-page). */
"use strict";
const assert = require("node:assert/strict");
const fs = require("node:fs");
const {tryClaims} = require("../../support/browser.js");
const {
  VIEWS,
  directory,
  simulate,
  shipped,
  replay,
  look,
  texts,
  assertReadable,
} = require("../../support/run_pages.js");

const tab = page => page.textContent("#views .tabs [aria-pressed=true]");
const now = async page => parseFloat(await page.textContent("#now"));
const drawn = page =>
  page.evaluate(() => new Promise(done => requestAnimationFrame(() => setTimeout(done))));

/* Text on a canvas has no boxes, so the page draws again while its labels are measured. */
const labelsOffChart = page =>
  page.evaluate(() => {
    const pen = picture.getContext("2d"),
      off = [];
    pen.fillText = (words, x) => {
      const {width} = pen.measureText(words),
        left = x - width * ({center: 0.5, right: 1}[pen.textAlign] ?? 0);
      if (words && (left < 0 || left + width > chart.clientWidth + 1)) off.push(words);
    };
    drawPicture(chart.clientWidth, chart.clientHeight);
    delete pen.fillText;
    return off;
  });

async function assertAllReadable(page, seconds) {
  for (const width of [400, 1280]) {
    await page.setViewportSize({width, height: 900});
    assert.deepEqual(await labelsOffChart(page), []);
    for (const view of VIEWS) {
      await look(page, view, seconds);
      await assertReadable(page.locator(".view"));
    }
  }
}

/* By the CPU time of the page's thread, which a busy machine changes little. */
async function assertOpensSoon(page, file) {
  const fresh = await page.context().browser().newPage(),
    tools = await fresh.context().newCDPSession(fresh);
  await tools.send("Performance.enable", {timeDomain: "threadTicks"});
  const begun = Date.now();
  await fresh.goto("file://" + file);
  await drawn(fresh);
  const {metrics} = await tools.send("Performance.getMetrics");
  const seconds = metrics.find(({name}) => name === "TaskDuration").value,
    megabytes = fs.statSync(file).size / 1e6;
  console.log(
    `  ${megabytes.toFixed(1)} MB, ${seconds.toFixed(2)} CPU s, ${Date.now() - begun} ms`,
  );
  await fresh.close();
  assert.ok(seconds > 0 && seconds < 2 && megabytes < 25);
}

const LOSS = `name: loss
duration: 4s
cluster: {nodes: 3, keyspace: {dw: 0}}
disk: {unsynced: lost}
clients: [{name: c}]
operations: [{at: 500ms, client: c1, set: k1}, {at: 2495ms, client: c1, set: k1}]
expect: {metrics: [{metric: writes_lost, at_most: 0}]}
`;

const claims = {
  async "a stale read opens on its client and the partition, at its moment"(page) {
    const {stdout} = await replay(page, shipped("failing/fresh_reads_of_one"));
    assert.equal(await tab(page), "ring");
    assert.deepEqual(await texts(page, ".client text"), ["bob1", "read", "nothing"]);
    assert.match(await page.textContent(".cause"), /partitions.*alice1 sets k1.*bob1 reads k1/);
    assert.equal((await texts(page, ".key"))[0], stdout.match(/a read of (\S+)/)[1]);
    assert.equal(await now(page), +stdout.match(/stale_reads at ([\d.]+)/)[1]);
  },

  async "a write that a power cut has lost opens on the log that was not synced"(page) {
    await replay(page, shipped("examples/power_cut").replace(" w: 2}", " w: 2, dw: 0}"));
    assert.equal(await tab(page), "storage");
    assert.match((await texts(page, ".lead"))[0], /#\d+.*not synced/);
  },

  async "so does one whose key had an older value, with its record marked"(page) {
    await replay(
      page,
      LOSS + "faults: [{at: 2501ms, for: 1s, kind: crash, how: power, nodes: all}]",
    );
    assert.equal(await tab(page), "storage");
    assert.match((await texts(page, ".lead"))[0], /#2.*not synced/);
    assert.equal(await page.locator(".records .written.marked").count(), 1);
    await page.click(".tabs >> text=gossip");
    assert.equal(await page.locator(".belief.alive:not(.truth)").count(), 0);
  },

  async "a write that was lost with its disks opens on the nodes that are down"(page) {
    await replay(page, LOSS + "faults: [{at: 2501ms, for: 1s, kind: disk_wipe, nodes: all}]");
    assert.equal(await tab(page), "ring");
    assert.equal(await page.locator(".seat:has(.badge) .value").count(), 3);
    assert.match(await page.textContent(".cause"), /wipes the disk/);
  },

  async "a lost update opens zoomed in, on the fork of what its clients had seen"(page) {
    await page.setViewportSize({width: 1280, height: 800});
    const {stdout} = await replay(
      page,
      `name: cart
duration: 2s
cluster: {nodes: 5}
clients: [{count: 4, think_time: 50ms, keys: 1, application: cart, mix: {set: 1}}]
expect: {metrics: [{metric: cart_items_missing, at_most: 0}]}`,
    );
    const lost = stdout.match(/counts (#\d+)/)[1],
      base = stdout.match(`to ${lost} .* last seen (#\\d+)`)[1];
    assert.match((await texts(page, ".version.lost"))[0], RegExp(`${lost}.*last seen ${base}`));
    const dot = await page.getAttribute(".version.lost", "data-dot");
    assert.equal(await page.locator(`.version[data-parents~="${dot}"]`).count(), 0);
    assert.ok(await page.evaluate(() => view.to - view.from < 1e5));
    assert.ok(await page.$eval("#lanes", lanes => lanes.scrollHeight <= lanes.clientHeight));
    for (const row of await page.locator("#state td:has(.chip)").allTextContents())
      assert.equal(new Set(row.match(/#\d+/g)).size, 1, row);
  },

  async "replicas that do not converge open on their trees"(page) {
    await replay(
      page,
      shipped("tour/tour_merkle").replace("interval: 2s", "interval: 0") + "converge_within: 3s\n",
    );
    assert.equal(await tab(page), "repair");
    assert.equal(await page.locator(".leaf.differs").count(), 2);
  },

  async "it plays and pauses, and the views follow the slider and the key"(page) {
    await replay(page, shipped("merkle_alone"));
    await page.fill("#time", "3000000");
    await page.click("#play");
    await page.waitForFunction(() => view.at > 3e6);
    await page.click("text=Pause");
    const paused = await now(page);
    await page.waitForTimeout(900);
    await page.selectOption("#key", {index: 7});
    await page.click(".tabs >> text=ring");
    assert.equal(await now(page), paused);
    assert.equal((await texts(page, ".key"))[0], await page.textContent("#key option:checked"));
    await page.selectOption("#pace", "60");
    await page.click("#play");
    await page.waitForFunction(() => view.at === run.end && !player.timer);
  },

  async "long lists of hosts, long names and many siblings stay on the page"(page) {
    await assertAllReadable(page, 3.9);
    const names = [1, 2, 3, 4, 5].map(i => `${"storage-node.".repeat(4)}${i}`);
    await replay(
      page,
      shipped("hints_alone").replace("nodes: 5", `nodes: 5\n  names: [${names}]`),
      "--key",
      "k8",
    );
    await assertAllReadable(page, 10.5);
  },

  async "a program's keys and values stay text"(page) {
    const key = "</script><img src=x>/*VIEWS*/",
      value = "<img src=y><!--",
      out = directory + "/marked";
    fs.rmSync(out, {recursive: true, force: true});
    fs.writeFileSync(out + ".yaml", "name: marked\n");
    simulate(
      "run",
      out + ".yaml",
      "-o",
      out,
      "--",
      "sh",
      "-c",
      'redis-cli -u "$REDIS_URL" SET "$0" "$1"; false',
      key,
      value,
    );
    await page.goto(`file://${out}/marked-seed1/page.html`);
    for (const view of VIEWS) {
      await page.click(`.tabs >> text=${view}`);
      assert.equal(await page.locator("img").count(), 0);
    }
    assert.deepEqual(await texts(page, ".key, .view .chip"), [key, `"${value}"`]);
  },

  async "the page of 100 nodes opens within two seconds"(page) {
    const {file} = await replay(
      page,
      `name: hundred
duration: 12s
cluster: {nodes: 100}
clients: [{count: 8, node: any, rate: 400, keys: 5000, start: 1s}]
faults: [{at: 6s, for: 5s, kind: crash, nodes: n11..n20}]`,
    );
    await assertOpensSoon(page, file);
    await assertAllReadable(page, 10);
  },

  async "so does that of a day, which is exact at its moment and says where it is not"(page) {
    const {file} = await replay(
      page,
      `name: day
duration: 24h
cluster: {gossip_interval: 10s, suspect_after: 40s, dead_after: 60s}
clients: [{count: 2, rate: 0.3, keys: 50}]`,
      "--from",
      "70000s",
      "--key",
      "k7",
    );
    await assertOpensSoon(page, file);
    assert.equal(await now(page), 70000);
    for (const view of VIEWS) {
      await look(page, view, 70010);
      assert.deepEqual(await texts(page, ".gap"), []);
    }
    const notes = [];
    for (let at = 10000; at < 10100; at += 10) {
      await look(page, "gossip", at);
      notes.push(...(await texts(page, ".gap")));
    }
    assert.match(notes.join(), /--from 100\d0.000s/);
  },
};

tryClaims(claims, {width: 1280, height: 900});
