// Counts once, without any retry of its own, and prints the sum. See program_libraries_test.py.
'use strict';
const { setTimeout: sleep } = require('node:timers/promises');

const url = process.env.REDIS_URL;
const options = JSON.parse(process.argv[3] ?? '{}');
const ignore = () => {};
const CLIENTS = {
  ioredis: () => new (require('ioredis'))(url, options).on('error', ignore),
  'ioredis-cluster': () => new (require('ioredis').Cluster)([url], options).on('error', ignore),
  'node-redis-sentinel': () => require('redis').createSentinel({
    name: 'any', sentinelRootNodes: [{ host: '127.0.0.1', port: process.env.REDIS_PORT }], ...options,
  }).on('error', ignore).connect(),
  'node-redis': () => require('redis').createClient({ url, ...options }).on('error', ignore).connect(),
};

(async () => {
  await require('node:fs/promises').readFile(__filename); // in another thread
  const db = await CLIENTS[process.argv[2]]();
  await db.get(`${Math.random()} ${require('node:crypto').randomUUID()} ${Date.now()}`);
  await db.incr('paid').catch(ignore);
  await sleep(60000);
  console.log('counted', await db.get('paid'));
  process.exit(0);
})();
