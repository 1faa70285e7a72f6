/* What the browser tests of the views share. They are run as: node TEST DUNLIN_SIM DIRECTORY. */
"use strict";
const assert = require("node:assert/strict");
const {spawnSync} = require("node:child_process");
const fs = require("node:fs");
const path = require("node:path");

const [program, directory] = process.argv.slice(2, 4).map(name => path.resolve(name));
const VIEWS = ["ring", "versions", "gossip", "repair", "storage"];

const simulate = (...words) => spawnSync(program, words, {encoding: "utf8", maxBuffer: 1 << 30});
const shipped = name =>
  fs.readFileSync(path.join(__dirname, `../../scenarios/${name}.yaml`), "utf8");

/* Opens a scenario's timeline. The story and the metrics do not come from the views' observer. */
async function replay(page, yaml, ...options) {
  const scenario = path.join(directory, "viewed.yaml"),
    file = path.join(directory, "viewed.html");
  fs.writeFileSync(scenario, yaml);
  fs.rmSync(file, {force: true});
  const {stdout, stderr} = simulate("replay", scenario, "--seed", "1", "--html", file, ...options);
  assert.ok(fs.existsSync(file), stderr);
  await page.goto("file://" + file);
  if (await page.isVisible("#dashboard")) await page.click("#to-timeline");
  const story = [...stdout.matchAll(/^\[ *([\d.]+)\] (\S+) > (.*)/gm)].map(([, at, who, what]) => ({
    at: +at,
    who,
    what,
  }));
  return {file, stdout, story, metric: name => +stdout.match(`\n +${name} +(\\d+)`)[1]};
}

/* Stories round to microseconds. */
const look = (page, name, seconds) =>
  page.evaluate(
    ([name, at]) => {
      panel.view = name;
      goTo(at);
    },
    [name, seconds * 1e6 + 0.5],
  );

const texts = (page, selector) => page.locator(".view " + selector).allTextContents();
const rows = (page, table) =>
  page.$$eval(`.view table.${table} tr:has(td)`, all =>
    all.map(row => [...row.cells].map(cell => cell.textContent.trim())),
  );

/* No text in the element leaves it or the page, or lies on another. */
async function assertReadable(element) {
  const faults = await element.evaluate(root => {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT),
      range = new Range();
    const frame = root.getBoundingClientRect(),
      boxes = [];
    const found = document.documentElement.scrollWidth > innerWidth ? ["the page is too wide"] : [];
    for (let text; (text = walker.nextNode());) {
      if (!text.data.trim() || getComputedStyle(text.parentElement).visibility === "hidden")
        continue;
      const clip = text.parentElement.closest(".rows")?.getBoundingClientRect().bottom ?? Infinity;
      range.selectNode(text);
      for (const box of [...range.getClientRects()].filter(box => box.bottom <= clip)) {
        if (box.left < frame.left - 1 || box.right > frame.right + 1)
          found.push(`outside: ${text.data}`);
        const below = boxes.find(
          ([other]) =>
            Math.min(box.right, other.right) - Math.max(box.left, other.left) > 1 &&
            Math.min(box.bottom, other.bottom) - Math.max(box.top, other.top) > 2,
        );
        if (below) found.push(`${text.data} lies on ${below[1]}`);
        boxes.push([box, text.data]);
      }
    }
    return [...found, ...(root.textContent.match(/undefined|NaN|Infinity|\[object/) ?? [])];
  });
  assert.deepEqual(faults, []);
}

module.exports = {
  VIEWS,
  program,
  directory,
  simulate,
  shipped,
  replay,
  look,
  texts,
  rows,
  assertReadable,
};
