/* node screenshots.js PAGES IMAGES DUNLIN_SIM: the browser's part of scripts/manual/pictures. */
"use strict";
const {launch} = require("../../tests/support/browser.js");
const {serve, Player} = require("../../tests/reports/play/player.js");

const [pages, images, program] = process.argv.slice(2);
/* Each picture's chapter and step of the tour. */
const FROM_TOUR = {ring: [6, 3], versions: [4, 6], repair: [7, 3]};

async function shootPlayground(page) {
  const player = new Player(page);
  await page.setViewportSize({width: 1280, height: 760});
  await page.emulateMedia({reducedMotion: "reduce"});
  await player.visit((await serve(program)) + "#preset=play_stale");
  const {replicas, fallbacks} = await player.roles();
  await player.split(replicas[0], fallbacks[0]);
  await player.send("set", replicas[0]);
  await player.send("get", replicas[1]);
  await page.waitForSelector("#play:text-is('Play')");
  await page.screenshot({path: `${images}/play.png`});
}

(async () => {
  const browser = await launch();
  const page = await browser.newPage({viewport: {width: 1280, height: 860}});
  await page.goto(`file://${pages}/reboot.html`);
  await page.screenshot({path: `${images}/page.png`});
  await page.goto(`file://${pages}/index.html`);
  await page.addStyleTag({content: ".view { padding: 12px }"});
  for (const [name, [chapter, step]] of Object.entries(FROM_TOUR)) {
    for (let i = 1; i < step; i++) await page.click(`#chapter${chapter} .next`);
    await page.locator(`#chapter${chapter} .view`).screenshot({path: `${images}/${name}_view.png`});
  }
  await shootPlayground(page);
  await browser.close();
  process.exit();
})();
