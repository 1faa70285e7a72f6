/* node wrong_ways_test.js DUNLIN_SIM DIRECTORY [PLAY_HTML]: a challenge is not solved by a run that
 * has its symptom without its lesson. play_page_test.js has the right ways. */
"use strict";
const assert = require("node:assert/strict");
const {program} = require("../../support/run_pages.js");
const {SOLUTIONS, playgroundOf} = require("./player.js");

const {open, check} = playgroundOf(program, process.argv[4]);

const inChallenge = (name, play) => async page => {
  const player = await open(page, `#preset=play_${name}`);
  await play(player, await player.roles());
};

/* Leaves two acknowledged writes, of which the later one has the earlier timestamp. */
async function loseToClock(player, {replicas, fallbacks}) {
  const most = [...replicas.slice(1), ...fallbacks.slice(1)];
  await player.split(...most);
  for (const node of most) await player.at(node, "#ahead");
  await player.at(replicas[1], "#skip", "[data-send=set]");
  await player.send("set", replicas[0]);
  for (const node of most) await player.at(node, "#behind");
  await player.click("#heal", "#skip", "#skip");
  await player.at(replicas[1], "[data-send=get]", "#skip");
  assert.match(await player.text("#verdict"), /1 write that lost to a clock/);
}

check({
  "a write that lost to a clock is no stale read of a sloppy quorum": inChallenge(
    "stale",
    async (player, roles) => {
      await loseToClock(player, roles);
      assert.match(await player.text("#verdict"), /1 stale read/);
      await player.reaches(0);
    },
  ),

  "a write whose disks were wiped is no stale read of a sloppy quorum": inChallenge(
    "stale",
    async (player, {replicas}) => {
      for (const button of ["#kill", "#wipe", "#restart"])
        for (const node of replicas) await player.at(node, button);
      await player.at(replicas[0], "#skip", "#skip", "[data-send=get]");
      await player.reaches(0);
      assert.match(await player.text("#journal"), /Stale.*#1 was acknowledged, but faults/);
    },
  ),

  "a write that lost to a clock has not been destroyed": inChallenge(
    "loss",
    async (player, roles) => {
      await loseToClock(player, roles);
      await player.reaches(0);
    },
  ),

  "a plain write ends siblings, but does not resolve them": inChallenge(
    "siblings",
    async (player, {replicas}) => {
      await player.at(replicas[0], "#isolate", "[data-send=put]");
      await player.at(replicas[1], "[data-send=put]", "#heal", "#skip", "#skip");
      for (const operation of ["read", "set", "read", "put"])
        await player.send(operation, replicas[0]);
      await player.reaches(1);
    },
  ),

  "a causal write resolves nothing while another write is left beside it": inChallenge(
    "siblings",
    async (player, {replicas}) => {
      await player.at(replicas[0], "#isolate", "[data-send=put]");
      await player.at(replicas[1], "[data-send=put]", "#heal", "#skip", "#skip");
      await player.at(replicas[0], "#isolate", "[data-send=set]");
      await player.at(replicas[1], "[data-send=put]", "#heal", "#skip", "[data-send=set]");
      await player.reaches(1);
    },
  ),

  "a later delete leaves the siblings resolved": inChallenge("siblings", async (player, roles) => {
    await SOLUTIONS.siblings(player, roles);
    await player.send("delete", roles.replicas[0]);
    await player.reaches(2);
  }),

  "another N or W does not keep writes going": inChallenge("hints", async (player, roles) => {
    await SOLUTIONS.hints(player, roles);
    await player.select("#w", "1");
    await player.reaches(0);
    await player.select("#n", "4");
    await player.select("#w", "3");
    assert.match(await player.text("#journal"), /#2 is acknowledged/);
    await player.reaches(0);
  }),

  "read repair hands over no hints": inChallenge("hints", async player => {
    await player.select("#kind", "sloppy quorum");
    const roles = await player.roles(),
      [first, ...others] = roles.replicas;
    for (const node of others) await player.at(node, "#kill");
    await player.send("set", first);
    for (const node of roles.fallbacks) await player.at(node, "#kill");
    for (const node of others) await player.at(node, "#restart", "[data-send=get]");
    await player.reaches(1);
  }),

  "the refill of one replica leaves another behind": inChallenge(
    "merkle",
    async (player, {replicas}) => {
      await player.at(replicas[0], "#kill");
      await player.at(replicas[1], "[data-send=set]", "#wipe", "#skip", "#skip", "#skip");
      assert.match(await player.text("#journal"), RegExp(`${replicas[1]} catches up`));
      await player.reaches(1);
    },
  ),

  "a lock withstands no fault that has ended": inChallenge("lock", async (player, {replicas}) => {
    await player.at(replicas[0], "#isolate", "#skip", "#heal", "#skip");
    for (const node of replicas.slice(1)) await player.send("setnx", node);
    await player.reaches(0);
    assert.match(await player.text("#latest"), /Declined/);
  }),

  "a rival that gets no answer has not been refused": inChallenge(
    "lock",
    async (player, {replicas}) => {
      await player.send("setnx", replicas[0]);
      await player.at(replicas[1], "#isolate", "[data-send=setnx]", "#skip");
      await player.at(replicas[2], "#freeze", "[data-send=setnx]", "#skip");
      assert.match(await player.text("#journal"), /In doubt/);
      await player.reaches(0);
    },
  ),

  "wiped disks teach nothing about clocks": inChallenge("lock", async (player, {replicas}) => {
    await player.send("setnx", replicas[0]);
    for (const node of replicas) await player.at(node, "#kill");
    for (const node of replicas) await player.at(node, "#wipe");
    for (const node of replicas) await player.at(node, "#restart");
    await player.click("#skip", "#skip", "#skip", "#skip");
    await player.at(replicas[1], "[data-send=setnx]", "#skip");
    assert.match(await player.text("#journal"), /has not released it/);
    await player.reaches(0);
  }),
});
