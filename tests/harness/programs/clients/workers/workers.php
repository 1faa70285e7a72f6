<?php
// Four child processes each sleep for ten seconds, and then append a random byte.
for ($i = 0; $i < 4; $i++) {
    if (pcntl_fork() === 0) {
        sleep(10);
        $db = new Redis();
        $db->connect("localhost", (int) getenv("REDIS_PORT"));
        exit($db->append("cas:log", random_bytes(1)));
    }
}
$sum = 0;
while (pcntl_wait($status) > 0) {
    $sum += pcntl_wexitstatus($status);
}
echo "sum $sum\n";
