// Four workers each wait for ten seconds, and then append a byte that the thread pool has derived.
const crypto = require("crypto");
const {once} = require("events");
const {promisify} = require("util");
const {Worker} = require("worker_threads");
const db = new (require("ioredis"))(process.env.REDIS_URL);

async function work() {
    await once(new Worker("setTimeout(() => {}, 10000)", {eval : true}), "exit");
    const byte = await promisify(crypto.pbkdf2)(crypto.randomUUID(), "salt", 500, 1, "sha256");
    return db.append("cas:log", byte);
}

Promise.all([ work(), work(), work(), work() ]).then((sizes) => {
    console.log(`sum ${sizes.reduce((sum, size) => sum + size)}`);
    db.disconnect();
});
