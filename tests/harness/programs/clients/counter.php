<?php
// Counts once, without any retry of its own, and prints the sum. See program_libraries_test.py.

function connect(): Redis
{
    $db = new Redis();
    $db->connect(getenv('REDIS_HOST'), (int) getenv('REDIS_PORT'));
    return $db;
}

$db = connect();
$db->get(mt_rand() . bin2hex(random_bytes(8)) . microtime() . uniqid());
try {
    $db->incr('paid');
} catch (RedisException) {
    sleep(60);
}
echo 'counted ', connect()->get('paid'), "\n";
