/* The page of a run, in a browser: node page_test.js DUNLIN_SIM DIRECTORY (see scripts/checks/check-page). */
"use strict";
const assert = require("node:assert/strict");
const {spawnSync} = require("node:child_process");
const fs = require("node:fs");
const path = require("node:path");
const {tryClaims} = require("../../support/browser.js");

const [program, directory] = process.argv.slice(2);

const SCENARIO = `
name: page
duration: SECONDSs
cluster: {nodes: 3}
clients: [{count: 6, rate: 500, keys: 12, mix: {read: 1, put: 1, set: 1}}]
faults: [{at: 2s, for: 1s, kind: crash, nodes: n2}, {at: 4s, for: 1s, kind: pause, nodes: n3}]
`;

function write(name, seconds, expect = "") {
  const scenario = path.join(directory, name + ".yaml"), page = path.join(directory, name + ".html");
  fs.writeFileSync(scenario, SCENARIO.replace("SECONDS", seconds) + expect);
  const run = spawnSync(program, ["replay", scenario, "--seed", "1", "--html", page], {encoding: "utf8"});
  assert.ok(fs.existsSync(page), run.stderr);
  return "file://" + path.resolve(page);
}

const lines = page => page.locator("#events li").allTextContents();
const current = page => page.locator("#events li[aria-current]").textContent();
const drawn = page => page.evaluate(() => new Promise(done =>
  requestAnimationFrame(() => requestAnimationFrame(done))));
/* The picture as it stands, to see that it changes. */
const picture = async page => { await drawn(page); return page.evaluate(() => chart.toDataURL()); };

const claims = {
  async "a failed run says at once what is wrong"(page) {
    await page.goto(write("failed", 6, "expect: {figures: [{figure: restarts, at_least: 100}]}"));
    if (await page.isVisible("#dashboard")) await page.click("#to-timeline");
    assert.match(await page.textContent("#title"), /^page, seed 1: /);
    assert.equal(await page.textContent("#verdict"), "failed");
    assert.match(await page.textContent("#because"), /restarts/);
    assert.ok(await page.isVisible("#wrong"));
    assert.ok(await page.evaluate(() => shown[view.cursor].at <= run.end));
  },

  async "it opens with the whole run, and draws messages only when they can be told apart"(page) {
    assert.ok(await page.evaluate(() => view.from === 0 && view.to >= run.end));
    const drawsMessages = async () => {
      const without = async isOn => {
        await page.setChecked("#messages", isOn);
        await drawn(page);
        return page.evaluate(() => picture.toDataURL());
      };
      return await without(false) !== await without(true);
    };
    assert.ok(!await drawsMessages());
    assert.match(await page.textContent("#crowd"), /Zoom in or choose a key/);
    await page.evaluate(() => { lookAt(1e6, 1.05e6); select(placeOf(1.02e6)); });
    assert.ok(await drawsMessages());
    await page.click("#wrong");
  },

  async "steps go through the events, one by one and back"(page) {
    await page.click("#whole");
    const first = await current(page);
    await page.keyboard.press("ArrowLeft");
    const before = await current(page);
    assert.ok(parseFloat(before) <= parseFloat(first));
    assert.notEqual(before, first);
    await page.click("#on");
    assert.equal(await current(page), first);
  },

  async "a chosen key leaves only what concerns it"(page) {
    await page.selectOption("#key", "3");
    await page.uncheck("#reads");
    const name = await page.locator("#key option:checked").textContent();
    const told = (await lines(page)).filter(line => / (sets|deletes|reads) /.test(line));
    assert.ok(told.length > 0);
    for (const line of told) assert.ok(line.includes(` ${name} `) && !line.includes(" reads "), line);
    assert.match(await page.textContent("#when"), new RegExp("holds " + name));
  },

  async "a click on the picture shows who holds the key then"(page) {
    await page.click("#whole");
    const box = await page.locator("#chart").boundingBox();
    await page.mouse.click(box.x + box.width / 2, box.y + 80);
    const share = await page.evaluate(() => shown[view.cursor].at / run.end);
    assert.ok(Math.abs(share - 0.5) < 0.15, await current(page));
    assert.equal(await page.locator("#state tr").count(), 3);
    assert.ok(await page.locator("#state .chip").count() >= 2);
  },

  async "the wheel zooms and a drag moves"(page) {
    const whole = await picture(page);
    const box = await page.locator("#chart").boundingBox();
    await page.mouse.move(box.x + box.width / 2, box.y + 100);
    await page.mouse.wheel(0, -500);
    const near = await picture(page);
    assert.notEqual(near, whole);
    await page.mouse.down();
    await page.mouse.move(box.x + box.width / 2 + 150, box.y + 100);
    await page.mouse.up();
    assert.notEqual(await picture(page), near);
  },

  async "a missed objective stands at the top, and shows the requests that failed, in its story and over time"(page) {
    const scenario = path.join(directory, "outage.yaml"), file = path.resolve(directory, "outage.html");
    fs.writeFileSync(scenario, `name: outage
duration: 12s
clients: [{count: 4, rate: 100, start: 1s, timeout: 500ms}]
faults: [{at: 4s, for: 4s, kind: partition, groups: [all, client]}]
expect: {objectives: [{at_least: 99%}, {within: 1s, at_least: 10%}]}
`);
    const run = spawnSync(program, ["replay", scenario, "--seed", "1", "--html", file], {encoding: "utf8"});
    assert.match(run.stdout, /\[ +[34]\.\d+\] clients > \d{3} requests fail from here to [78]\./);
    await page.goto("file://" + file);
    if (await page.isVisible("#dashboard")) await page.click("#to-timeline");
    assert.match(await page.textContent("#title"), /an objective is missed/);
    const [, missed, met] = await page.locator("#objectives tr").allInnerTexts();
    assert.match(missed, /^requests answered\t99 %\t[67]\d\.\d+ %\t\d{3}\t[\d,]+\tmissed$/);
    assert.match(met, /\tmet$/);
    await page.click("#service summary");
    assert.equal(await page.locator("#machines tr:visible").count(), 1 + 3);
    const [before, during, after] = await page.evaluate(() => {
      lookAt(1e6, 12e6);
      const seconds = Views.countRequests(run, view, 11);
      return [seconds[1], seconds[4], seconds[9]];
    });
    assert.ok(before.answered > 50 && before.failed === 0 && before.latencies.length === before.answered);
    assert.ok(during.answered === 0 && during.failed > 50);
    assert.ok(after.answered > 50 && after.failed === 0);
    assert.ok(Math.abs(parseFloat(await current(page)) - 4) < 0.6);
  },

  async "a run of 100,000 events can be walked through, too"(page) {
    await page.goto(write("long", 60));
    if (await page.isVisible("#dashboard")) await page.click("#to-timeline");
    assert.ok(await page.evaluate(() => facts.length) > 100000);
    await page.click("#whole");
    await page.evaluate(() => select(0));
    for (let i = 0; i < 50; i++) await page.keyboard.press("PageDown");
    assert.ok(await page.evaluate(() => view.cursor) === 1000);
    assert.match(await page.textContent("#verdict"), /passed/);
  },
};

tryClaims(claims, {width: 1300, height: 900});
