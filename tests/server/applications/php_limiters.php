<?php
// Laravel's limiters and lock, and the locking of PHP's sessions. See limiters_test.py.

use Illuminate\Cache\{RateLimiter, RedisStore, Repository};
use Illuminate\Container\Container;
use Illuminate\Redis\RedisManager;

[, $library, $port, $prefix] = $argv;
const LIMIT = 100;
const HOUR = 3600;

function laravel(string $library, int $port, string $prefix): array
{
    foreach (['Cache', 'Container', 'Redis'] as $component) {
        require_once "Illuminate/$component/autoload.php";
    }
    $redis = new RedisManager(new Container(), 'phpredis',
                              ['default' => ['host' => '127.0.0.1', 'port' => $port]]);
    $store = new RedisStore($redis, $prefix);
    $limiter = new RateLimiter(new Repository($store));
    $held = null;
    return [
        'hit' => $library === 'laravel-throttle'
            ? fn ($name) => $redis->throttle($prefix . $name)->allow(LIMIT)->every(HOUR)->block(0)
                ->then(fn () => true, fn () => false)
            : fn ($name) => $limiter->hit($name, HOUR) <= LIMIT,
        'lock' => function ($name) use ($store, &$held) {
            return ($held = $store->lock($name, HOUR))->get();
        },
        'unlock' => function () use (&$held) {
            return $held->release();
        },
    ];
}

// The session functions report a lock that another holds, and a failure, as a notice or a warning.
function sessions(int $port, string $prefix): array
{
    $said = null;
    set_error_handler(function ($level, $message) use (&$said) {
        $said ??= $message;
    });
    foreach (['session.save_handler' => 'redis', 'session.use_cookies' => '0',
              'session.save_path' => "tcp://127.0.0.1:$port" . ($prefix ? "?prefix=$prefix" : ''),
              'redis.session.locking_enabled' => '1', 'redis.session.lock_retries' => '1',
              'redis.session.lock_expire' => (string) HOUR] as $name => $value) {
        ini_set($name, $value);
    }
    return [
        'lock' => function ($name) use (&$said) {
            $said = null;
            session_id($name);
            try {
                return $is_held = session_start() && $said === null;
            } finally {
                if (!($is_held ?? false)) {
                    session_abort();
                }
            }
        },
        'unlock' => function () use (&$said) {
            $said = null;
            $_SESSION['visits'] = ($_SESSION['visits'] ?? 0) + 1;
            return session_write_close() && $said === null;
        },
    ];
}

$actions = $library === 'sessions' ? sessions((int) $port, $prefix)
                                   : laravel($library, (int) $port, $prefix);
// Not echo: after that, PHP starts no session.
while ($line = fgets(STDIN)) {
    [$action, $name] = explode(' ', trim($line));
    try {
        fwrite(STDOUT, $actions[$action]($name) ? "yes\n" : "no\n");
    } catch (RedisException $error) {
        fwrite(STDOUT, "failed: {$error->getMessage()}\n");
    }
}
