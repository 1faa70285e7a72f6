/* node play_page_test.js DUNLIN_SIM DIRECTORY [PLAY_HTML]: the playground in Chromium, served by
 * `dunlin-sim play` or from that file. */
"use strict";
const assert = require("node:assert/strict");
const fs = require("node:fs");
const {program, directory, simulate, shipped} = require("../../support/run_pages.js");
const {serve, Player, SOLUTIONS, linkTo, playgroundOf} = require("./player.js");

const file = process.argv[4];
const {address, open, check} = playgroundOf(program, file);

async function assertDownloadReplays(player, exitCode = 0) {
  const path = `${directory}/downloaded.yaml`,
    download = player.page.waitForEvent("download");
  await player.click("#edit", "#download");
  await (await download).saveAs(path);
  const seed = fs.readFileSync(path, "utf8").match(/--seed (\d+)/)[1];
  const {stdout, status} = simulate("run", path, "--seed", seed, "--jsonl");
  assert.equal(stdout.match(/"hash": *"(\w+)"/)[1], await player.text("#hash"));
  assert.equal(status, exitCode);
}

const solves = name => async page => {
  const player = await open(page);
  await player.click(`[value=play_${name}]`);
  await player.edit("#seed", process.env.PLAY_SEED ?? "2");
  await SOLUTIONS[name](player, await player.roles());
  assert.match(await player.text("#lesson"), /^Solved/);
  await assertDownloadReplays(player);
};

const claims = {
  ...Object.fromEntries(Object.keys(SOLUTIONS).map(name => [`clicks solve ${name}`, solves(name)])),

  async "the hint of the lock reaches both goals, even without a pause between its steps"(page) {
    const player = await open(page, "#preset=play_lock");
    const {replicas, fallbacks} = await player.roles();
    assert.match(
      await page.evaluate(() => CHALLENGES.play_lock.hint),
      /through a fallback.*one replica's clock.*another replica.*other two clocks.*again/,
    );
    await player.send("setnx", fallbacks[0]);
    await player.at(replicas[0], "#ahead");
    await player.send("setnx", replicas[1]);
    for (const node of replicas.slice(1)) await player.at(node, "#ahead");
    await player.send("setnx", replicas[1]);
    await player.reaches(2);
  },

  async "other ways to a goal count, and a reload keeps the tick"(page) {
    const player = await open(page, "#preset=play_lock");
    await player.at("n1", "#grow", "#skip", "#skip", "[data-send=setnx]");
    for (const node of (await player.roles()).replicas) await player.at(node, "#ahead");
    await player.send("setnx", "n6");
    await player.reaches(1);
    await player.click("[value=play_merkle]");
    await player.at((await player.roles()).replicas[0], "#wipe");
    await player.reaches(2);
    await player.click("#skip");
    assert.match(await player.text("#journal"), /catches up/);
    await player.click("[value=play_free]");
    await page.reload();
    assert.match(await player.text("#menu .solved"), /Merkle/);
  },

  async "Space pauses after a click, and the next action still waits for the answer"(page) {
    const player = await open(page, "#preset=play_stale", "no-preference");
    await player.send("set", "n1");
    await page.keyboard.press("Space");
    assert.equal(await player.text("#play"), "Play");
    await player.send("get", "n2");
    const [, write, read] = await page.evaluate(() => playground.played.operations);
    assert.ok(read.command === "GET" && read.at > write.until);
  },

  async "it opens on a running cluster, pauses and rewinds"(page) {
    const player = await open(page, "", "no-preference");
    await page.waitForSelector("#journal :text('Got #1')");
    await player.click("#back");
    assert.equal(await player.text("#play"), "Play");
    assert.doesNotMatch(await player.text("#journal"), /Got #1/);
    await player.send("set", "n3");
    await player.click("#skip");
    assert.match(await player.text("#journal"), /Got #2/, "the write lies before the read");
  },

  async "each button has its effect"(page) {
    const player = await open(page);
    for (const [button, effect] of [
      ["#freeze", "pauses n2"],
      ["#resume", "resumes n2"],
      ["#reboot", "stops n2"],
      ["[data-send=remove]", "DEL cart0"],
      ["[data-send=delete]", "DDEL cart0"],
      ["#behind", "by -3600000 ms"],
      ["#kill", "kills n2"],
      ["[data-send=set]", "n2 is down"],
      ["#restart", "starts n2"],
      ["#grow", "n6"],
    ]) {
      await player.at("n2", button, "#skip");
      assert.match(await player.text("#journal"), RegExp(effect));
    }
    assert.match(await player.text("#skew"), /1 h back/);
    await player.send("set", "n6");
    await player.click("#skip");
    assert.match(await player.text("#latest"), /through n6.*acknowledged/);
  },

  async "a wiped disk holds no copy and no hint, even while its node stays down"(page) {
    const player = await open(page);
    const {replicas} = await player.roles(),
      labels = () => page.locator(".seat .value").allTextContents();
    await player.at(replicas[0], "#kill");
    await player.at(replicas[1], "[data-send=set]", "#skip");
    assert.deepEqual((await labels()).sort(), ["#1", "#2", "#2", "hint #2"]);
    const keeper = (await player.text(".seat:has(:text('hint')) title")).split(":")[0];
    await player.at(keeper, "#kill", "#wipe");
    await player.at(replicas[0], "#wipe");
    assert.deepEqual(await labels(), ["#2", "#2"]);
    await player.click(".tabs :text('storage')");
    await page.selectOption(".lead select", replicas[0]);
    assert.match(await player.text(".lead"), /has an empty disk/);
    await player.click("#restart", "#skip");
    assert.match(await player.text(".lead"), /cart0 #2/);
    await player.click(".tabs :text('ring')");
    await page.fill("#time", "4000000");
    assert.ok((await labels()).includes("#1"), "the past keeps its copy");
  },

  async "a replica catches up with a write that it has only just missed, such as a delete"(page) {
    const player = await open(page);
    await player.at("n1", "#isolate", "#skip");
    await player.at("n2", "[data-send=set]", "#skip", "[data-send=remove]", "#heal", "#skip");
    assert.match(await player.text("#journal"), /n1 catches up, and holds #3/);
    assert.equal(await player.text(".seat[data-host='0'] .value"), "tombstone");
  },

  async "the journal says when a lock is granted that its holder has not released"(page) {
    const player = await open(page, "#preset=play_lock");
    await player.at("n3", "[data-send=setnx]", "#skip");
    assert.match(await player.text("#latest"), /Granted, as write #1\.$/);
    for (const node of ["n2", "n3", "n4", "n5"]) await player.at(node, "#ahead");
    await player.at("n1", "#ahead", "#skip", "[data-send=setnx]", "#skip");
    assert.match(await player.text("#latest"), /Granted.*has not released it/);
  },

  async "another scenario in the editor opens at its start, and a spare is no member"(page) {
    const player = await open(page);
    await player.click("#skip", "#skip");
    await player.edit("#yaml", "name: own\ncluster: {nodes: 7, founders: 3}");
    assert.ok(parseFloat(await player.text("#now")) < 1);
    await player.click("#skip", "#nodes :text('n7')");
    assert.equal(await player.text("#chosen"), "n7 is down, and not a member");
    await player.click("[data-send=set]", "#skip");
    assert.match(await player.text("#latest"), /Your write of k0/);
  },

  async "the nodes' buttons have one width, and the chosen node's glow lies behind it"(page) {
    const player = await open(page, linkTo("name: own\ncluster: {nodes: 7}"));
    const widths = await page.$$eval("#nodes button", all => all.map(one => one.offsetWidth));
    assert.ok(Math.max(...widths) - Math.min(...widths) <= 1, `${widths}`);
    await open(page, "#preset=play_stale");
    await player.click("#skip");
    const {x, y, width, height} = await page.locator("[data-host='0'] .value text").boundingBox();
    const label = () =>
      page.screenshot({clip: {x: x + 1, y: y + 3, width: width - 2, height: height - 6}});
    const chosen = await label();
    await player.at("n2");
    assert.ok(chosen.equals(await label()), "the glow tints the label");
  },

  async "settings rewrite the history, and a demand fails it"(page) {
    const player = await open(page, "#preset=play_stale");
    await SOLUTIONS.stale(player, await player.roles());
    for (const kind of ["replicas only", "strict", "linearizable", "sloppy quorum"]) {
      await player.select("#kind", kind);
      assert.equal(await page.inputValue("#kind"), kind);
      assert.equal(/Stale/.test(await player.text("#journal")), kind === "sloppy quorum");
    }
    await player.click("[data-demand=stale_reads]", "#kill");
    assert.match(await player.text("#problem"), /ended the run/);
    await assertDownloadReplays(player, 1);
    await player.select("#w", "3");
    for (const kind of ["linearizable", "strict"]) await player.select("#kind", kind);
    assert.equal(await page.inputValue("#w"), "3");
    await player.select("#n", "1");
    assert.match(await player.text(".lead"), /one copy/);
  },

  async "view, zoom and key survive an action, which a link carries and undo takes back"(page) {
    const player = await open(page),
      before = await player.text("#hash");
    const choices = async () => [
      await player.text(".tabs [aria-pressed=true]"),
      await page.inputValue("#key"),
    ];
    await player.select("#key", "cart2");
    await player.select("#zoom", "zoom: 5 s");
    await player.click(".tabs :text('versions')", "[data-send=put]", "#share");
    const link = await page.inputValue("#link"),
      after = await player.text("#hash");
    assert.notEqual(after, before);
    await page.keyboard.press("Escape");
    await player.click("#undo");
    assert.deepEqual(
      [...(await choices()), await page.inputValue("#zoom")],
      ["versions", "2", "5e6"],
    );
    assert.equal(await player.text("#hash"), before);
    await player.visit(link);
    assert.deepEqual([...(await choices()), await player.text("#hash")], ["versions", "2", after]);
    await player.click("#share");
    await page.fill("#pasted", link.replace(/release=[^&]*&hash=\w+/, "release=0.1&hash=0"));
    await player.click("#follow button");
    assert.match(await player.text("#problem"), /made with Dunlin 0.1/);
  },

  async "the page is busy until Share has its link, however slow the browser is"(page) {
    const player = await open(page);
    await page.evaluate(() => {
      const {arrayBuffer} = Response.prototype;
      Response.prototype.arrayBuffer = async function () {
        await new Promise(resolve => setTimeout(resolve, 1000));
        return arrayBuffer.call(this);
      };
    });
    await page.click("#kill");
    await player.click("#share");
    assert.match(await page.inputValue("#link"), RegExp(`hash=${await player.text("#hash")}`));
    await page.keyboard.press("Escape");
    await player.click("#share");
    assert.ok(await page.isVisible("#link"));
  },

  async "a mistake gets the loader's message, and the run stays"(page) {
    const player = await open(page),
      before = await player.text("#hash");
    await player.edit("#yaml", "name: a\ncluster: {nodse: 3}");
    assert.match(await player.text("#mistakes"), /scenario:2.*nodes/);
    await page.keyboard.press("Escape");
    await player.click("#edit");
    assert.match(await page.inputValue("#yaml"), /nodse/);
    await player.click("#revert");
    assert.match(await page.inputValue("#yaml"), /play_free/);
    assert.equal(await player.text("#hash"), before);
  },

  async "a link's text stays text, and a bad link gives way to free play"(page) {
    const markup = "</script><img src=x>";
    const odd = "&view=constructor&at=-1&key=1e99&release=<img>";
    const player = await open(page, linkTo(`name: constructor\nproves: "${markup}"`) + odd);
    assert.ok((await player.text("#task")).includes(markup));
    assert.equal(await page.locator("img").count(), 0);
    for (const [fragment, cause] of [
      [linkTo("#".repeat(1e7)), /larger than 256 KiB/],
      [linkTo(shipped("play/play_free")).slice(0, 90), /damaged/],
      [linkTo("name: a\ncluster: {config: request}"), /reads no file/],
      [linkTo("name: a\nclients: [{program: ['true']}]"), /would start a program/],
    ]) {
      await open(page, fragment);
      assert.match(await player.text("#problem"), cause);
      assert.equal(await page.locator(".seat").count(), 5);
    }
  },

  async "clicks keep a file's quorums and its ramp, and send nothing into a preload"(page) {
    const text = `name: own\nduration: 1s\ncluster: {keyspace: {dw: 2}}
clients: [{name: u, keys: 3, rate: 1, ramp_to: 9}, {name: pre, keys: 200, preload: true}]`;
    const player = await open(page, linkTo(text));
    for (const kind of ["linearizable", "sloppy quorum"]) await player.select("#kind", kind);
    const draft = await page.evaluateHandle(() => new Draft(playground.played, 0));
    assert.equal(await draft.evaluate(one => one.tree.cluster.keyspace.dw), "2");
    await assert.rejects(
      draft.evaluate(one => one.addOperation("set", 0, 0)),
      /preloaded/,
    );
    await draft.evaluate(one => Object.assign(one, {at: 60e6}).extend());
    assert.equal(await draft.evaluate(one => one.tree.clients[0].stop), "1s");
  },

  async "a run that is too large can be stopped"(page) {
    const player = new Player(page);
    await page.goto("about:blank");
    await page.goto((await address) + linkTo("name: endless\nduration: 900h"));
    await player.click(".busy button");
    assert.equal(await player.text("#problem"), "The run was stopped.");
  },

  async "each scenario of the tour opens, and takes a request beside its own load"(page) {
    const player = await open(page);
    const chapters = (await page.locator("#chapters option").allTextContents()).slice(1);
    assert.equal(chapters.length, fs.readdirSync(`${__dirname}/../../../scenarios/tour`).length);
    for (const chapter of chapters) {
      await player.select("#chapters", chapter);
      const writes = () => page.evaluate(() => playground.played.data.figures.writes);
      const before = await writes();
      await player.click("[data-send=set]");
      assert.equal(await page.evaluate(() => playground.played.tree.expect?.figures), undefined);
      assert.equal(await writes(), before + 1, chapter + (await player.text("#problem")));
    }
  },

  async "the tour leads to the playground"(page) {
    const folder = `${directory}/tour_to_play`,
      player = new Player(page);
    fs.rmSync(folder, {recursive: true, force: true});
    if (file) fs.cpSync(file, `${folder}/play.html`);
    simulate("tour", "-o", folder);
    await page.goto(`file://${folder}/index.html`);
    assert.equal(await page.locator(".playground").count(), 8);
    if (file) await player.click("#chapter6 .playground a");
    else {
      const command = await player.text("#chapter6 .playground code");
      await player.visit(await serve(program, command.match(/play '?([^']*)/)[1]));
    }
    assert.match(await player.text("#task"), /^tour_hints/);
  },

  async "it works by keyboard, at a phone's width"(page) {
    await page.setViewportSize({width: 360, height: 740});
    const player = await open(page);
    for (const name of ["n2", "Kill", "Skip 5 s"]) {
      for (
        let i = 0;
        (await page.evaluate(() => document.activeElement.textContent)) !== name;
        i++
      ) {
        assert.ok(i < 60, `Tab reaches ${name}`);
        await page.keyboard.press("Tab");
      }
      await page.keyboard.press("Enter");
      await player.idle();
      assert.equal(await page.locator("button:enabled:focus").count(), 1);
    }
    assert.match(await player.text("#chosen"), /n2 is down/);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  },
};

check(claims);
