/* The tour, in a browser (scripts/checks/check-page). */
"use strict";
const assert = require("node:assert/strict");
const {spawnSync} = require("node:child_process");
const path = require("node:path");
const {tryClaims} = require("../../support/browser.js");
const {directory, simulate, assertReadable} = require("../../support/run_pages.js");

const out = path.join(directory, "a <b> tour's $folder");
assert.equal(simulate("tour", "-o", out).status, 0);

/* For each step of each chapter: what its caption says that its picture shows. */
const PICTURES = [
  [/one copy/, /one copy/, /one copy/, /moving to n6/, /n616\.\d/],
  [
    /flight: write n5/,
    /(replica #1.*?){3}/,
    /(east down.*?){2}/,
    /replica #1(.*#2){2}/,
    /(#2.*?){3}/,
  ],
  [
    /write #2waits.*n1#2.*n2#1.*n3#1/,
    /write #2OK.*n1#2.*n2#2.*n3#1/,
    /readwaits.*n3#1.*read reply n2/,
    /client2read#2/,
    /Available.*write #3OK.*n3#1.*Consistent.*write #4OK.*n3#2/,
    /Available.*read#1, stale.*Consistent.*readerror/,
    /Available.*read#3.*Consistent.*read#4/,
  ],
  [/D1/, /D2/, /n2 cut offD3/, /n3 cut offD4/, /(D3D4.*?){3}/, /D5 \[n1: 3, n2: 1, n3: 1\]/],
  [
    /No member is down/,
    /noticed by n1, n2, n4 and n5/,
    /suspect/,
    /(dead.*?){4}/,
    /(alive\W+\d.*?){25}/,
  ],
  [
    /(replica #1.*?){3}/,
    /down.*down.*flight: write/,
    /(#2hint.*?){2}/,
    /#1.*#1.*flight: write/,
    /^(?!.*hint)/,
  ],
  [/0 of 4 shared/, /3 of 4 shared/, /comparing keys/, /0 of 4 shared.*complete/],
  [
    /and synced in the log(?!.*Not there)/,
    /synced in the log.*Found/,
    /none yet/,
    /in an SSTable/,
    /level 0/,
    /level [1-6]/,
    /filter: no.*maybe.*Found/,
  ],
];
const CHANGED_RUNS = [
  /\npass/,
  /requests_unanswered of the run is 1/,
  /stale_reads at/,
  /siblings_max +1\n/,
  /suspicions +[4-9]/,
  /requests_unanswered +1\n/,
  /tree_keys_synced +\d{3}/,
  /\npass/,
];

const OPENINGS = [
  /one copy/,
  /write #2refused/,
  /#2/,
  /#4 \[n1: 2, n2: 1, n3: 1\]/,
  /paused.*dead/,
  /write #2refused/,
  /complete/,
  /Its last read.*SSTable/,
];

const claims = {
  async "every step shows what it says, and is readable at 1,280 and 400 pixels"(page) {
    for (const width of [1280, 400]) {
      await page.setViewportSize({width, height: 900});
      await page.goto(`file://${out}/index.html`);
      assert.equal(await page.locator("section").count(), PICTURES.length);
      for (const [i, steps] of PICTURES.entries()) {
        const chapter = page.locator("section").nth(i),
          next = chapter.locator(".next");
        for (const [step, pattern] of steps.entries()) {
          if (step > 0) await next.dispatchEvent("click");
          assert.match(await chapter.locator(".view").textContent(), pattern);
          assert.equal(await chapter.locator(".gap").count(), 0);
          await assertReadable(chapter);
        }
        assert.ok(await next.isDisabled());
      }
    }
  },

  async "each chapter's command changes its run as it says"(page) {
    for (const [i, command] of (await page.locator("pre").allTextContents()).entries()) {
      const run = text => spawnSync("sh", ["-c", text], {cwd: out, encoding: "utf8"}).stdout;
      const changed = run(command);
      assert.match(changed, CHANGED_RUNS[i]);
      await page.goto(`file://${out}/mine.html`);
      assert.match(await page.textContent(".view"), OPENINGS[i]);
      assert.notEqual(changed, run(command.replace(/^sed '.*?'/, "cat")));
    }
  },

  async "a node stands at its position, and the walk from the key ends at its owner's"(page) {
    await page.goto(`file://${out}/index.html`);
    const angles = selector =>
      page.$eval(
        "#chapter1 .ring",
        (ring, selector) => {
          const middle = ({x, y, width, height}) => [x + width / 2, y + height / 2];
          const [x0, y0] = middle(ring.getBoundingClientRect());
          return [...ring.querySelectorAll(selector)]
            .map(part => middle(part.getBoundingClientRect()))
            .map(([x, y]) => Math.atan2(x - x0, y0 - y));
        },
        selector,
      );
    const ticks = await angles(".tokens"),
      seats = await angles(".seat > circle:not(.halo)");
    assert.deepEqual(
      seats.map((seat, i) => Math.abs(seat - ticks[i]) < 0.1),
      Array(5).fill(true),
    );
    assert.ok(Math.abs((await angles(".walk circle")) - (await angles(".halo"))) < 0.1);
  },

  async "messages move during play"(page) {
    await page.click("#chapter3 >> text=Play");
    await page.waitForFunction(() => {
      const tip = document.querySelector("#chapter3 .own polygon")?.getAttribute("points");
      return (window.tips ??= new Set()).add(tip).size > 12;
    });
  },

  async "a chapter plays, and links to the page of its run"(page) {
    await page.click("#chapter4 >> text=Play");
    await page.waitForSelector("#chapter4 >> text=2 of 6");
    await page.click("#chapter4 .whole a");
    await page.waitForSelector("#title >> text=tour_clocks");
  },
};

tryClaims(claims, {width: 1280, height: 900});
