// One ordinary use of a library, for `dunlin-sim test -- node libraries.js NAME`.
const assert = require("assert");
const Redis = require("ioredis");

const db = new Redis(process.env.REDIS_URL);
const uses = {
  async "rate-limiter-flexible"() {
    const { RateLimiterRedis } = require("rate-limiter-flexible");
    await new RateLimiterRedis({ storeClient: db, points: 1, duration: 60 }).consume("user");
  },
  async redlock() {
    const Redlock = require("redlock").default;
    const lock = await new Redlock([db]).acquire(["job"], 10000);
    assert(lock.expiration > Date.now());
  },
  async "redis-semaphore"() {
    const { Mutex } = require("redis-semaphore");
    await new Mutex(db, "job", { acquireTimeout: 1000 }).acquire();
  },
};
uses[process.argv[2]]().then(() => process.exit(0));
