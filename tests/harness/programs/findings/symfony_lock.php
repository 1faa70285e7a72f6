<?php
// Takes a free lock, and checks that its lease has not ended.
require "Symfony/Component/Lock/autoload.php";

$db = new Redis();
$db->connect("127.0.0.1");
$store = new Symfony\Component\Lock\Store\RedisStore($db);
$lock = (new Symfony\Component\Lock\LockFactory($store))->createLock("job", 30);
exit($lock->acquire() && !$lock->isExpired() ? 0 : 1);
