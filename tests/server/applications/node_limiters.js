// Rate limiters, locks and a semaphore, as their manuals use them. See limiters_test.py.
'use strict';
const readline = require('node:readline');

const [library, port, prefix] = process.argv.slice(2);
const LIMIT = 100;
const HOUR = 3600 * 1000;

async function rateLimitRedis() {
  const client = await require('redis').createClient({ url: `redis://127.0.0.1:${port}` }).connect();
  const store = new (require('rate-limit-redis').RedisStore)({
    prefix, sendCommand: (...words) => client.sendCommand(words),
  });
  const limiter = require('express-rate-limit').rateLimit({
    store, limit: LIMIT, windowMs: HOUR, legacyHeaders: false, validate: false,
    keyGenerator: (request) => request.name, handler: (request) => request.refuse(),
  });
  return {
    hit: (name) => new Promise((resolve, reject) => limiter(
      { name, refuse: () => resolve(false) }, {}, (error) => (error ? reject(error) : resolve(true)))),
  };
}

function ioredis() {
  return new (require('ioredis'))(Number(port), '127.0.0.1');
}

async function rateLimiterFlexible() {
  const limiter = new (require('rate-limiter-flexible').RateLimiterRedis)({
    storeClient: ioredis(), keyPrefix: prefix, points: LIMIT, duration: HOUR / 1000,
  });
  return {
    hit: (name) => limiter.consume(name).then(() => true, (refusal) => {
      if (refusal instanceof Error) throw refusal;
      return false;
    }),
  };
}

async function redlock() {
  const { default: Redlock, ResourceLockedError } = require('redlock');
  const locks = new Redlock([ioredis()], { retryCount: 0 });
  let held;
  const unlessLocked = async (error) => {
    const [reason] = (await error.attempts[0]).votesAgainst.values();
    if (reason instanceof ResourceLockedError) return false;
    throw reason;
  };
  const keep = (lock) => Boolean(held = lock);
  return {
    lock: (name) => locks.acquire([prefix + name], HOUR).then(keep, unlessLocked),
    extend: () => held.extend(HOUR).then(keep, unlessLocked),
    unlock: () => held.release().then(() => true, unlessLocked),
  };
}

async function slidingWindow() {
  const limiter = require('sliding-window-rate-limiter').SlidingWindowRateLimiter.createLimiter({
    redis: ioredis(), interval: HOUR,
  });
  return { hit: async (name) => Boolean((await limiter.reserve(name, LIMIT)).token) };
}

async function semaphore() {
  const { Semaphore } = require('redis-semaphore');
  const client = ioredis();
  let place;
  const lock = (name) => {
    place = new Semaphore(client, name, 1, { lockTimeout: HOUR, acquireAttemptsLimit: 1 });
    return place.tryAcquire();
  };
  // _refresh() is what its own timer would call much later.
  return { lock, extend: () => place._refresh(), unlock: () => place.release().then(() => true) };
}

async function serve(actions) {
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const [action, name] = line.split(' ');
    console.log(await actions[action](name).then((is) => (is ? 'yes' : 'no'),
                                                 (error) => `failed: ${error.message}`));
  }
  process.exit(0);
}

({
  'rate-limit-redis': rateLimitRedis, 'rate-limiter-flexible': rateLimiterFlexible, redlock,
  'sliding-window-rate-limiter': slidingWindow, 'redis-semaphore': semaphore,
})[library]().then(serve);
