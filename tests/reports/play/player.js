/* Uses the playground as a person does: by its buttons, and by what the page shows. */
"use strict";
const assert = require("node:assert/strict");
const {spawn} = require("node:child_process");
const {once} = require("node:events");
const {pathToFileURL} = require("node:url");
const {gzipSync} = require("node:zlib");
const {tryClaims} = require("../../support/browser.js");

/* Gives the address of a `dunlin-sim play` that ends with this process. */
async function serve(program, ...words) {
  const server = spawn(program, ["play", ...words], {stdio: ["ignore", "pipe", "inherit"]});
  process.on("exit", () => server.kill());
  return String(await once(server.stdout, "data")).match(/http\S+/)[0];
}

class Player {
  constructor(page) {
    this.page = page;
    page.setDefaultTimeout(120e3);
  }

  idle() {
    return this.page.waitForSelector("body.ready[aria-busy=false]");
  }

  text(selector) {
    return this.page.textContent(selector);
  }

  async visit(address) {
    await this.page.goto("about:blank");
    await this.page.goto(address);
    await this.idle();
  }

  async click(...selectors) {
    for (const selector of selectors) {
      await this.page.click(selector + ":visible");
      await this.idle();
    }
  }

  async select(selector, label) {
    await this.page.selectOption(selector, {label});
    await this.idle();
  }

  at(node, ...selectors) {
    return this.click(`#seats button:text-is("${node}")`, ...selectors);
  }

  send(operation, node) {
    return this.at(node, `[data-send=${operation}]`);
  }

  async split(...nodes) {
    await this.click("#split");
    for (const node of nodes) await this.at(node);
    await this.click("#split-apply", "#skip");
  }

  async edit(field, text) {
    await this.click("#edit");
    await this.page.fill(field, text);
    await this.click("#apply");
  }

  async roles() {
    const titles = await this.page.locator(".seat title").allTextContents();
    const named = role => titles.filter(one => one.endsWith(role)).map(one => one.split(":")[0]);
    return {replicas: named("replica"), fallbacks: named("fallback")};
  }

  /* Lets time pass until exactly so many goals are reached. */
  async reaches(goals) {
    const reached = () => this.page.locator("#goals .reached").count();
    for (let i = 0; i === 0 || (i < 8 && (await reached()) < goals); i++) await this.click("#skip");
    assert.equal(await reached(), goals, await this.page.innerText("#story"));
  }
}

/* Each follows its challenge's hint, and shows on the way that a near miss does not count. */
const SOLUTIONS = {
  async stale(player, {replicas, fallbacks}) {
    await player.split(replicas[0], fallbacks[0]);
    await player.send("set", replicas[0]);
    await player.send("get", replicas[0]);
    await player.reaches(0);
    await player.send("get", replicas[1]);
    await player.select("#r", "1");
    await player.reaches(0);
    await player.select("#r", "2");
    await player.reaches(1);
  },
  async siblings(player, {replicas}) {
    await player.at(replicas[0], "#isolate");
    await player.send("put", replicas[0]);
    await player.send("put", replicas[1]);
    await player.click("#heal", "#skip", "#skip");
    await player.reaches(0);
    await player.send("read", replicas[0]);
    await player.reaches(1);
    await player.send("put", replicas[0]);
    await player.reaches(2);
  },
  async loss(player, {replicas}) {
    for (const node of replicas) await player.at(node, "#kill");
    for (const node of replicas.slice(1)) await player.at(node, "#wipe");
    await player.reaches(0);
    await player.at(replicas[0], "#wipe");
    await player.reaches(1);
  },
  async hints(player, {replicas}) {
    for (const node of replicas.slice(1)) await player.at(node, "#kill");
    await player.send("set", replicas[0]);
    await player.reaches(0);
    await player.select("#kind", "sloppy quorum");
    await player.at(replicas[1], "#restart");
    await player.reaches(1);
    await player.at(replicas[2], "#restart");
    await player.reaches(2);
  },
  async merkle(player, {replicas}) {
    await player.at(replicas[0], "#kill");
    await player.reaches(0);
    await player.send("set", replicas[1]);
    await player.reaches(1);
    await player.at(replicas[0], "#restart");
    await player.reaches(2);
  },
  async lock(player, {replicas, fallbacks}) {
    for (const node of fallbacks) await player.send("setnx", node);
    await player.at(replicas[0], "#ahead", "#skip");
    await player.reaches(0);
    await player.send("setnx", replicas[1]);
    await player.reaches(1);
    for (const node of replicas.slice(1)) await player.at(node, "#ahead", "#skip");
    await player.send("setnx", replicas[2]);
    await player.reaches(2);
  },
};

const linkTo = text => "#scenario=" + gzipSync(text).toString("base64url");

/* The playground of a test: served by the program, or else from this play.html. A browser that
 * prefers reduced motion opens with a paused clock, so no run depends on the machine's speed. */
function playgroundOf(program, file) {
  const address = file ? pathToFileURL(file).href : serve(program);
  const own = file ? /^(file|blob):/ : /^(file:|blob:|http:\/\/127\.0\.0\.1:)/;
  return {
    address,
    async open(page, fragment = "", reducedMotion = "reduce") {
      const player = new Player(page);
      await page.emulateMedia({reducedMotion});
      await player.visit((await address) + fragment);
      return player;
    },
    check: claims => tryClaims(claims, {width: 1366, height: 768}, own),
  };
}

module.exports = {serve, Player, SOLUTIONS, linkTo, playgroundOf};
