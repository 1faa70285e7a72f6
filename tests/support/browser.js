/* Claims about a page, each tried in headless Chromium: tryClaims({async "it opens"(page) {...}}, size).
 * They share one page, which may ask nobody on the network and may run into no error. */
"use strict";
const {chromium} = require("playwright-core");

exports.launch = () => chromium.launch({executablePath: "/usr/bin/chromium", args: ["--disable-gpu"]});

/* The line of the test, because "false == true" does not say which check has failed. */
const placeOf = error => error.stack?.match(/\w+_test\.js:\d+/)?.[0].replace(/^/, "\n  at ") ?? "";

exports.tryClaims = async (claims, viewport, own = /^file:/) => {
  const browser = await exports.launch();
  const page = await browser.newPage({viewport});
  const problems = [], failed = [];
  page.on("request", request => {
    if (!own.test(request.url())) problems.push("the page asks " + request.url());
  });
  page.on("pageerror", error => problems.push("error in the page: " + error.message));
  for (const [name, claim] of Object.entries(claims)) {
    await claim(page).catch(error => problems.push(`${error}${placeOf(error)}`));
    const told = problems.splice(0).join("\n");
    if (told) failed.push(`${name}: FAIL: ${told}`);
    console.log(told ? failed.at(-1) : `${name}: pass`);
  }
  await browser.close();
  failed.push(...problems.map(problem => `after the last claim: FAIL: ${problem}`));
  // A log that is cut short keeps its end, and a message may be long, so the names come last.
  const summary = failed.map(told => told.split("\n")[0]);
  if (failed.length > 0) console.log(["", ...failed, "", "Failed claims:", ...summary].join("\n"));
  process.stdout.write("", () => process.exit(failed.length > 0 ? 1 : 0));
};
