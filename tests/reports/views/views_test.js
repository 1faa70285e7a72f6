/* Each view shows what the run's story, metrics and disk operations say (scripts/checks/check-page). */
"use strict";
const assert = require("node:assert/strict");
const {tryClaims} = require("../../support/browser.js");
const {shipped, replay, look, texts, rows} = require("../../support/run_pages.js");

const writesIn = text => (text.match(/#\d+/g) ?? []).sort();

const claims = {
  async "the Dynamo paper's example has the paper's clocks and arrows"(page) {
    await replay(page, shipped("sibling_chapter"));
    assert.match((await texts(page, ".lead"))[0], /has siblings/);
    await look(page, "versions", 13);
    assert.deepEqual(await texts(page, ".version div"), [
      "#1 [n1: 1]",
      "#2 [n1: 2]",
      "#3 [n1: 2, n2: 1]",
      "#4 [n1: 2, n3: 1]",
      "#5 [n1: 3, n2: 1, n3: 1]",
    ]);
    const parents = await page.$$eval(".version", all => all.map(box => box.dataset.parents));
    assert.deepEqual(parents, ["", "n1:1", "n1:2", "n1:2", "n2:1 n3:1"]);
    assert.equal(await page.locator(".arrows path").count(), 5);
  },

  async "copies, hints and tombstones are those of the story"(page) {
    const {story} = await replay(page, shipped("hints_alone"), "--key", "blind:2");
    const changes = story.filter(({what}) => /^(holds|keeps) (delete )?#/.test(what));
    for (const kind of [/^holds #/, /^holds delete/, /^keeps/])
      assert.ok(changes.some(({what}) => kind.test(what)));
    for (const {at, who, what} of changes) {
      const atOnce = story.filter(other => other.at === at && other.who === who);
      if (atOnce.filter(other => /^(holds|keeps) /.test(other.what)).length > 1) continue;
      await look(page, "versions", at);
      const hint = text => text.match(/hint for \w+/)?.[0],
        told = what.split(/[,;]/)[0];
      const [, held] = (await rows(page, "copies")).find(
        row => row[0].startsWith(who) && hint(row[1]) === hint(what),
      );
      const visible = held.replace(/hidden (tombstone|#\d+)/g, "");
      assert.deepEqual(writesIn(visible), writesIn(told), `${at} ${who} ${what}`);
      assert.equal(visible.includes("tombstone"), told.includes("delete"));
    }
  },

  async "a partition belongs to the next virtual node, and the shares add those up"(page) {
    await replay(page, shipped("tour/tour_eight_vnodes"));
    const ticks = await page.$$eval(".tokens", paths =>
      paths.flatMap((path, host) =>
        [...path.getAttribute("d").matchAll(/L([-\d.]+),([-\d.]+)/g)].map(([, x, y]) => ({
          host,
          turn: (Math.atan2(x, -y) / 2 / Math.PI + 1) % 1,
        })),
      ),
    );
    assert.equal(ticks.sort((a, b) => a.turn - b.turn).length, 5 * 8);
    const counts = [0, 0, 0, 0, 0];
    for (let i = 0; i < 256; i++)
      counts[(ticks.find(({turn}) => turn > i / 256 - 1e-4) ?? ticks[0]).host]++;
    assert.deepEqual(
      (await rows(page, "members")).map(row => Math.round(parseFloat(row[1]) * 2.56)),
      counts,
    );
  },

  async "the ring names the nodes that get copies and hints, and shows their messages"(page) {
    const {story} = await replay(page, shipped("tour/tour_hints"), "--key", "cart0");
    const who = pattern =>
      story
        .filter(({what}) => pattern.test(what))
        .map(line => line.who)
        .sort();
    const sent = story.find(({what}) => /"write" with #2/.test(what));
    await look(page, "ring", sent.at);
    const members = await rows(page, "members");
    const named = word =>
      members.filter(row => row.join().includes(word)).map(row => row[0].slice(0, 2));
    assert.deepEqual(named("replica"), who(/^holds #1/));
    assert.deepEqual(named("fallback"), who(/^keeps #2/));
    assert.deepEqual(named("down"), who(/^has ended/));
    assert.equal(await page.locator(".message.own").count(), 2);
    await look(page, "ring", sent.at + 0.1);
    assert.equal(await page.locator(".message.own").count(), 0);
  },

  async "the partitions that move make up the share of the node that joins"(page) {
    await replay(page, shipped("tour/tour_join"));
    const moves = [];
    for (const {from} of await page.evaluate(() => observed.tracks("ring")[0].samples)) {
      await look(page, "ring", from / 1e6);
      moves.push(...(await texts(page, ".moves")));
    }
    const share = parseFloat((await rows(page, "members"))[5][1]);
    assert.ok(moves[0].startsWith(`${Math.round(share * 2.56)} partitions are moving to n6`));
  },

  async "beliefs change when the nodes log it, and the truth is the scenario's"(page) {
    const faults = "faults:\n  - {at: 2s, for: 9s, kind: partition, groups: [n5, rest]}\n";
    const {story} = await replay(
      page,
      shipped("tour/tour_gossip").replace("faults:\n", faults),
      "--verbose",
    );
    const opinions = story.filter(({what}) => /^n\d is (suspect|dead)$/.test(what));
    assert.ok(opinions.length >= 12);
    for (const {at, who, what} of opinions) {
      for (const [before, isShown] of [
        [2e-6, false],
        [0, true],
      ]) {
        await look(page, "gossip", at - before);
        assert.equal(
          (await rows(page, "beliefs"))[who[1]][what[1]].startsWith(what.slice(6)),
          isShown,
        );
      }
    }
    await look(page, "gossip", 10);
    const [truth, first] = await rows(page, "beliefs"),
      beats = first.map(cell => +cell.match(/\d+/));
    assert.deepEqual(truth.slice(1), ["up", "up", "down", "up", "cut off"]);
    assert.ok(beats[1] >= 10 && beats[3] <= 7 && beats[5] <= 3, String(beats));
  },

  async "the trees differ in the keys that a replica has missed, until the repair"(page) {
    const {metric} = await replay(page, shipped("tour/tour_merkle"));
    await look(page, "repair", 3.9);
    const missed = [];
    for (const partition of await texts(page, ".roots .differs")) {
      await page.click(`.roots >> text=${partition}`);
      missed.push(
        ...(await rows(page, "leaves")).filter(row => row[2] !== row[3]).map(row => row[1]),
      );
    }
    assert.deepEqual(missed.sort(), ["k0", "k1", "k2"]);
    await look(page, "repair", 8.2);
    assert.equal(await page.locator(".roots .differs, .leaf.differs").count(), 0);
    assert.equal(await page.locator(".leaf.repaired").count(), 2);
    assert.match(
      (await texts(page, ".session p"))[0],
      RegExp(` ${metric("tree_keys_synced")} versions`),
    );
    const [, sent, held] = (await texts(page, ".amounts b")).map(text => 1024 * parseFloat(text));
    assert.ok(sent > metric("tree_data_bytes") && sent < 1.1 * metric("tree_data_bytes"));
    assert.ok(held > 600 * 500 && held < 600 * 550);
  },

  async "the sessions add up to the bytes that the nodes have counted"(page) {
    const yaml = shipped("tour/tour_merkle").replace(
      "kind: stop, nodes: n2",
      "kind: partition, groups: [n1, n2]",
    );
    const {metric} = await replay(page, yaml);
    const sent = await page.evaluate(() =>
      ["repair", "compared"]
        .flatMap(kind => observed.tracks(kind))
        .flatMap(track => track.samples)
        .filter(({value}) => /complete|broken/.test(value.phase))
        .flatMap(({value}) => value.sent),
    );
    assert.equal(
      sent.reduce((sum, bytes) => sum + bytes),
      metric("tree_bytes"),
    );
  },

  async "a read shows the blocks that the disk was asked for, with filters and without"(page) {
    for (const bits of [10, 0]) {
      const yaml = shipped("tour/tour_storage").replace(
        "96KiB, filter_bits_per_key: 10",
        `4KiB, filter_bits_per_key: ${bits}`,
      );
      const {story} = await replay(page, yaml, "--key", "cart0", "--verbose");
      const asked = story
        .filter(({at, what}) => at > 6.013 && at < 6.02 && /read.*\.table/.test(what))
        .map(({what}) =>
          what
            .match(/0*(\d+)\.table.* at (\d+)/)
            .slice(1)
            .join(),
        );
      await look(page, "storage", 6.02);
      const steps = await texts(page, ".lookup li");
      const shown = steps.flatMap(step =>
        [...step.matchAll(/byte (\d+) \([^)]*\), from disk/g)].map(
          block => `${step.match(/\d+/)},${block[1]}`,
        ),
      );
      assert.ok(asked.length > 0);
      assert.deepEqual(shown, asked);
      assert.equal(
        steps.some(step => step.includes("Bloom filter: no")),
        bits > 0,
      );
      const files = verb =>
        new Set(
          story
            .filter(({at, what}) => at < 6.02 && what.includes(verb))
            .flatMap(({what}) => what.match(/[1-9]\d*(?=\.table)/) ?? []),
        );
      const live = [...files("write")].filter(table => !files("remove").has(table));
      assert.deepEqual((await texts(page, ".sstable b")).sort(), live.sort());
    }
  },

  async "a read that the row cache answers shows no SSTable"(page) {
    const yaml = shipped("tour/tour_storage").replace("row_cache: 0", "row_cache: 75");
    await replay(page, yaml.replace("96KiB", "1MiB"), "--key", "cart0");
    await look(page, "storage", 6.02);
    assert.deepEqual(await texts(page, ".lookup li"), ["Row cache Found."]);
  },
};

tryClaims(claims, {width: 1280, height: 900});
