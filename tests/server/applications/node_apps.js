// connect-redis, keyv and cache-manager, as their manuals use them. See applications_test.py.
'use strict';
const assert = require('node:assert/strict');
const { once } = require('node:events');
const fs = require('node:fs');
const http = require('node:http');
const readline = require('node:readline');
const { setTimeout: sleep } = require('node:timers/promises');

const [library, port, folder] = process.argv.slice(2);
const round = Number(process.argv[5]);
const url = `redis://127.0.0.1:${port}`;
const HOUR = 3600 * 1000;
const MANY = Array.from({ length: 60 }, (_, i) => `item${i}`);

function stop(error) {
  console.error(error);
  process.exit(1);
}

// The test that runs this program has the deadline.
async function until(condition) {
  while (!(await condition())) await sleep(20);
}

async function serveSessions(store) {
  const sessions = require('express-session')({
    store, secret: 'of the test', resave: false, saveUninitialized: false, cookie: { maxAge: HOUR },
  });
  const failures = [];
  const server = http.createServer((request, response) => sessions(request, response, (error) => {
    if (error) {
      failures.push(error);
      // If the store fails after the page was made, express-session ends the response itself.
      return request.session || response.end();
    }
    if (request.url === '/logout') return request.session.destroy(() => response.end('0'));
    if (request.url !== '/show') request.session.visits = (request.session.visits ?? 0) + 1;
    if (request.url === '/briefly') request.session.cookie.maxAge = 1000;
    response.end(String(request.session.visits ?? 0));
  }));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return async (path, browser) => {
    const response = await fetch(`http://127.0.0.1:${server.address().port}${path}`,
                                 { headers: { cookie: browser.cookie ?? '' } });
    browser.cookie = response.headers.get('set-cookie')?.split(';')[0] ?? browser.cookie;
    const page = await response.text();
    if (failures.length > 0) throw failures.pop();
    return Number(page);
  };
}

async function connectRedis() {
  const client = await require('redis').createClient({ url }).on('error', stop).connect();
  // This library can only be imported, and import() does not search NODE_PATH.
  const { RedisStore } =
    await import(`${process.env.NODE_PATH}/connect-redis/dist/connect-redis.js`);
  const store = new RedisStore({ client });
  const visit = await serveSessions(store);
  if (round > 1) {
    assert.equal(await store.length(), 1);
    const cookie = fs.readFileSync(`${folder}/cookie`, 'utf8');
    assert.equal(await visit('/count', { cookie }), 2);
    await store.clear();
  }

  const browser = {};
  assert.equal(await visit('/count', browser), 1);
  assert.equal(await visit('/count', browser), 2);
  const [id] = await store.ids();
  await client.expire(`sess:${id}`, 1800);
  assert.equal(await visit('/show', browser), 2);
  assert.ok(await client.ttl(`sess:${id}`) > 1800, 'a visit renews the session');
  await visit('/logout', browser);
  assert.equal(await visit('/show', browser), 0);

  await visit('/briefly', {});
  await until(async () => await store.length() === 0);

  const browsers = MANY.map(() => ({}));
  for (const one of browsers) await visit('/count', one);
  assert.equal((await store.all()).length, MANY.length);
  await client.set('other', 'stays');
  await store.clear();
  for (const one of browsers) assert.equal(await visit('/show', one), 0);
  assert.equal(await client.get('other'), 'stays');

  await visit('/count', browser);
  fs.writeFileSync(`${folder}/cookie`, browser.cookie);
  const visitors = {};
  return (action, name) => visit(`/${action}`, visitors[name] ??= {});
}

function countIn(cache) {
  return async (action, name) => {
    const count = await cache.get(name) ?? 0;
    if (action === 'show') return count;
    await cache.set(name, count + 1, HOUR);
    return count + 1;
  };
}

function createKeyv(namespace) {
  return require('@keyv/redis').createKeyv(url, { namespace, throwOnErrors: true })
    .on('error', stop);
}

async function keyv() {
  const cache = createKeyv('shop');
  const other = createKeyv('other');
  assert.equal(await cache.get('left'), round > 1 ? round - 1 : undefined);
  assert.equal(await cache.has(MANY[0]), false);

  await cache.set('cart', { milk: 2 }, HOUR);
  assert.deepEqual(await cache.get('cart'), { milk: 2 });
  assert.equal(await cache.delete('cart'), true);
  assert.equal(await cache.has('cart'), false);
  await cache.set('brief', 1, 100);
  await until(async () => !(await cache.has('brief')));

  await cache.setMany(MANY.map((key) => ({ key, value: key, ttl: HOUR })));
  assert.deepEqual(await cache.getMany(MANY), MANY);
  await cache.deleteMany(MANY.slice(0, 2));
  assert.deepEqual(await cache.hasMany(MANY.slice(0, 3)), [false, false, true]);
  await cache.delete('left');
  const values = [];
  for await (const [, value] of cache.iterator()) values.push(value);
  assert.deepEqual(values.sort(), MANY.slice(2).sort());

  await other.set('kept', 1);
  await cache.clear();
  assert.deepEqual(await cache.hasMany(MANY), MANY.map(() => false));
  assert.equal(await other.get('kept'), 1);
  await cache.set('left', round, HOUR);
  return countIn(cache);
}

async function cacheManager() {
  const store = createKeyv('pages');
  const cache = require('cache-manager').createCache({ stores: [store], ttl: HOUR });
  assert.equal(await cache.get('left'), round > 1 ? round - 1 : undefined);

  let computed = 0;
  assert.equal(await cache.wrap('page', () => ++computed), 1);
  assert.equal(await cache.wrap('page', () => ++computed), 1);
  await cache.del('page');
  assert.equal(await cache.wrap('page', () => ++computed), 2);
  await cache.set('brief', 1, 100);
  await until(async () => !(await store.has('brief')));

  await cache.mset(MANY.map((key) => ({ key, value: key })));
  assert.deepEqual(await cache.mget(MANY), MANY);
  await cache.mdel(MANY.slice(0, 2));
  assert.deepEqual(await cache.mget(MANY.slice(1, 3)), [undefined, MANY[2]]);
  await cache.clear();
  assert.deepEqual(await cache.mget(MANY), MANY.map(() => undefined));
  await cache.set('left', round);
  return countIn(cache);
}

// Ends the round, and answers the test's requests with answer(action, name).
async function serve(answer) {
  console.log('passed');
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const result = await answer(...line.split(' ')).catch((error) => `failed: ${error.message}`);
    console.log(String(result));
  }
  process.exit(0);
}

({ 'connect-redis': connectRedis, keyv, 'cache-manager': cacheManager })[library]()
  .then(serve).catch(stop);
