<?php
// Laravel's cache and Symfony's lock, as a new project configures them. See frameworks_test.py.

use Illuminate\Cache\{RateLimiter, RedisStore, Repository};
use Illuminate\Container\Container;
use Illuminate\Redis\RedisManager;
use Symfony\Component\Lock\LockFactory;
use Symfony\Component\Lock\Store\RedisStore as LockStore;

[, $library, $port] = $argv;
const HOUR = 3600;

function expect($found, $expected): bool
{
    return $found === $expected ?: throw new LogicException(json_encode([$found, $expected]));
}

// Makes the lock of a name once, because that object is its holder.
function by_name(callable $make): callable
{
    $locks = [];
    return function ($name) use ($make, &$locks) {
        return $locks[$name] ??= $make($name);
    };
}

// The cache is in database 1, and its locks are in database 0.
function laravel(int $port): array
{
    foreach (['Cache', 'Container', 'Redis'] as $component) {
        require_once "Illuminate/$component/autoload.php";
    }
    $server = ['host' => '127.0.0.1', 'port' => $port];
    $redis = new RedisManager(new Container(), 'phpredis', [
        'options' => ['prefix' => 'laravel_database_'],
        'default' => $server + ['database' => '0'],
        'cache' => $server + ['database' => '1'],
    ]);
    $store = (new RedisStore($redis, 'laravel_cache', 'cache'))->setLockConnection('default');
    $cache = new Repository($store);
    $lock = by_name(fn ($name) => $cache->lock($name, HOUR));
    return [
        'hit' => fn ($name) => (new RateLimiter($cache))->hit($name, HOUR) <= 100,
        'lock' => fn ($name) => $lock($name)->get(),
        'unlock' => fn ($name) => $lock($name)->release(),
        'fill' => fn ($name) => expect([
            $cache->remember($name, HOUR, fn () => [1, 2]),
            $cache->putMany(['a' => 'one', 'b' => 'two'], HOUR),
            $cache->add('a', 'late', HOUR),
            $cache->increment('visits', 5),
            $cache->tags('people')->put('ada', 'tagged', HOUR),
        ], [[1, 2], true, false, 5, true]),
        'empty' => fn ($name) => expect([
            $cache->pull($name),
            array_values($cache->many(['a', 'b', $name])),
            $cache->decrement('visits'),
            $cache->tags('people')->get('ada'),
            // With phpredis 6.2, Laravel 10 finds no entries of a tag, on Redis either.
            (int) phpversion('redis') < 6 ? $cache->tags('people')->flush()
                                          : $cache->tags('people')->forget('ada'),
            $cache->tags('people')->get('ada'),
            $cache->flush(),
            $cache->get('a'),
        ], [[1, 2], ['one', 'two', null], 4, 'tagged', true, null, true, null]),
    ];
}

function symfony(int $port): array
{
    require_once 'Symfony/Component/Lock/autoload.php';
    $redis = new Redis();
    $redis->connect('127.0.0.1', $port);
    $factory = new LockFactory(new LockStore($redis));
    $lock = by_name(fn ($name) => $factory->createLock($name, HOUR));
    return [
        'lock' => fn ($name) => $lock($name)->acquire(),
        'share' => fn ($name) => $lock($name)->acquireRead(),
        'extend' => fn ($name) => $lock($name)->refresh() ?? $lock($name)->isAcquired(),
        'unlock' => fn ($name) => $lock($name)->release() ?? !$lock($name)->isAcquired(),
    ];
}

$actions = $library((int) $port);
while ($line = fgets(STDIN)) {
    [$action, $name] = explode(' ', trim($line));
    try {
        echo $actions[$action]($name) ? "yes\n" : "no\n";
    } catch (Exception $error) {
        echo "failed: {$error->getMessage()} {$error->getPrevious()?->getMessage()}\n";
    }
}
