/* node site_test.js SITE: what scripts/site has built for SITE_URL=https://example.org/manual/,
 * served below that path as on GitHub Pages. */
"use strict";
const assert = require("node:assert/strict");
const fs = require("node:fs");
const http = require("node:http");
const path = require("node:path");
const {tryClaims} = require("../support/browser.js");

const site = process.argv[2];
const TYPES = {".html": "text/html", ".js": "text/javascript", ".css": "text/css",
               ".svg": "image/svg+xml"};
const fileOf = url => path.join(site, url.pathname.replace(/^\/manual\//, ""));
const server = http.createServer((request, response) => {
  const file = fileOf(new URL(request.url, "http://localhost"));
  fs.readFile(file, (error, bytes) => response.writeHead(error ? 404 : 200,
    {"Content-Type": TYPES[path.extname(file)] || "text/plain"})
    .end(bytes ?? fs.readFileSync(path.join(site, "404.html"))));
});
const home = () => `http://127.0.0.1:${server.address().port}/manual/index.html`;

const claims = {
  async "every link and anchor leads somewhere, and no page embeds from another host"() {
    const pages = new Set([home()]), broken = [];
    for (const page of pages) {
      const html = fs.readFileSync(fileOf(new URL(page)), "utf8");
      for (const [whole, tag, link] of html.matchAll(/<(\w+)[^<>]* (?:href|src)="([^"]+)"/g)) {
        const url = new URL(link, page), file = fileOf(url);
        if (url.host !== new URL(page).host) {
          if (tag !== "a" && !whole.includes('rel="canonical"')) broken.push(`${page}: ${link}`);
        } else if (!fs.existsSync(file) ||
                   (url.hash && !fs.readFileSync(file).includes(`id="${url.hash.slice(1)}"`))) {
          broken.push(`${page}: ${link}`);
        } else if (file.endsWith(".html") && !url.pathname.includes("/try/")) {
          pages.add(url.origin + url.pathname);
        }
      }
    }
    assert.deepEqual(broken, []);
    assert.ok(pages.size > 80, `only ${pages.size} pages`);
  },

  async "the search finds tasks, errors, options and settings as people type them"(page) {
    await page.goto(home());
    await page.click(".md-search__input");
    await page.waitForSelector(".md-search-result__meta:has-text('Type to start')");
    for (const [words, wanted, rank = 1] of [
      ["add a node", "topology"],
      ["DunlinDataLost", "runbook"],
      ["remove a node", "topology"],
      ["-INDOUBT", "symptoms"],
      ["-UNAVAILABLE nothing was written, too few replicas can be reached", "clients"],
      ["(error) INDOUBT", "symptoms"],
      ["--seeds", "command_line"],
      ["sloppy: false", "settings"],
      ["--made-by", "command_line"],
      ["`hedge_after`", "settings"],
      ["--seeds=1..20", "command_line"],
      ["sentinel_na", "settings"],
      ["SET NX", "clients"],
      ["cas:", "recipes", 5],
      ["how stale reads", "tradeoff"],
    ]) {
      await page.fill(".md-search__input", "");
      await page.keyboard.type(words);
      await page.waitForSelector(
        `.md-search-result__item:nth-child(-n+${rank}) a[href*="/${wanted}.html"]`);
    }
  },

  async "the tour's commands name files that a clone has"(page) {
    await page.goto(new URL("try/index.html", home()).href);
    await page.waitForSelector("pre");
    for (const command of await page.locator("pre").allTextContents()) {
      const file = command.match(/(\S+) >mine/)[1];
      assert.ok(fs.existsSync(path.join(__dirname, "../..", file)), command);
      assert.match(command, /^dunlin-sim replay/m);
    }
  },

  async "the first page leads to the tour and the trade-off page, and they lead back"(page) {
    for (const name of ["The tour:", "A sample trade-off page"]) {
      await page.goto(home());
      await page.getByRole("link", {name}).click();
      await page.waitForURL(/\/try\//);
      await page.waitForSelector("svg:visible, img:visible, #plot .bar:visible");
      await page.getByRole("link", {name: "The manual"}).click();
      await page.waitForURL(home());
    }
  },

  async "a missing page has the site's styles and links at any depth"(page) {
    await page.goto(new URL("no/such/page.html", home()).href);
    assert.equal(await page.$eval(".md-header", one => getComputedStyle(one).position), "sticky");
    await page.getByRole("link", {name: "Operate"}).first().click();
    await page.waitForURL(new URL("deploy.html", home()).href);
  },

  async "the sitemap has the address of each page"() {
    const map = fs.readFileSync(path.join(site, "sitemap.xml"), "utf8");
    const places = [...map.matchAll(/<loc>(.*?)<.loc>/g)].map(([, place]) => new URL(place));
    assert.ok(places.length > 80);
    assert.deepEqual(places.filter(url => !fs.existsSync(fileOf(url))), []);
  },
};

server.listen(0, "127.0.0.1",
  () => tryClaims(claims, {width: 1280, height: 860}, /^(blob:)?http:\/\/127\.0\.0\.1:/));
