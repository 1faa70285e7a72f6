/* Claims about a page, each tried in headless Chromium: tryClaims({async "it opens"(page) {...}}, size).
 * They share one page, which may ask nobody on the network and may run into no error. */
"use strict";
const assert = require("node:assert/strict");
const {chromium} = require("playwright-core");

exports.launch = () => chromium.launch({executablePath: "/usr/bin/chromium", args: ["--disable-gpu"]});

exports.tryClaims = async (claims, viewport, own = /^file:/) => {
  const browser = await exports.launch();
  const page = await browser.newPage({viewport});
  const asked = [], errors = [];
  page.on("request", request => asked.push(request.url()));
  page.on("pageerror", error => errors.push(error.message));
  let failed = 0;
  for (const [name, claim] of Object.entries(claims)) {
    const told = await claim(page).then(() => "pass", error => "FAIL: " + error.message);
    failed += told !== "pass";
    console.log(`${name}: ${told}`);
  }
  await browser.close();
  assert.deepEqual(errors, []);
  assert.ok(asked.every(url => own.test(url)), "it asks nobody: " + asked);
  process.exit(failed > 0 ? 1 : 0);
};
