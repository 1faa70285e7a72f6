<?php
// PHP's sessions with the handler of phpredis. See applications_test.py.

[, , $port, $folder, $round] = $argv;
// The session functions report a failure of the server as a warning.
set_error_handler(fn ($level, $message) => throw new ErrorException($message));
ini_set('session.save_handler', 'redis');
ini_set('session.save_path', "tcp://127.0.0.1:$port");
ini_set('session.use_cookies', '0');
ini_set('session.gc_maxlifetime', '3600');
$server = new Redis();
$server->connect('127.0.0.1', (int) $port);

function expect($found, $wanted)
{
    if ($found !== $wanted) {
        throw new Exception(var_export($found, true) . ' instead of ' . var_export($wanted, true));
    }
}

// One request of a browser with this session id.
function visit(string &$id, string $action): int
{
    session_id($id);
    session_start();
    if ($action === 'count') {
        $_SESSION['visits'] = ($_SESSION['visits'] ?? 0) + 1;
    } elseif ($action === 'login') {
        expect(session_regenerate_id(true), true);
    }
    $visits = $_SESSION['visits'] ?? 0;
    $id = session_id();
    expect($action === 'logout' ? session_destroy() : session_write_close(), true);
    return $visits;
}

if ($round > 1) {
    $id = file_get_contents("$folder/cookie");
    expect(visit($id, 'count'), 2);
}

$id = '';
expect([visit($id, 'count'), visit($id, 'count')], [1, 2]);
$server->expire("PHPREDIS_SESSION:$id", 1800);
expect(visit($id, 'show'), 2);
expect($server->ttl("PHPREDIS_SESSION:$id") > 1800, true);
$before = $id;
expect([visit($id, 'login'), visit($id, 'show'), visit($before, 'show')], [2, 2, 0]);
visit($id, 'logout');
expect(visit($id, 'show'), 0);

$id = '';
visit($id, 'count');
file_put_contents("$folder/cookie", $id);

ini_set('session.gc_maxlifetime', '1');
$id = '';
visit($id, 'count');
while ($server->exists("PHPREDIS_SESSION:$id")) {
    usleep(20000);
}
expect(visit($id, 'show'), 0);
ini_set('session.gc_maxlifetime', '3600');

// Not echo: after that, PHP starts no session.
fwrite(STDOUT, "passed\n");
$browsers = [];
while ($line = fgets(STDIN)) {
    [$action, $name] = explode(' ', trim($line));
    $browsers[$name] ??= '';
    try {
        fwrite(STDOUT, visit($browsers[$name], $action) . "\n");
    } catch (ErrorException | RedisException $error) {
        fwrite(STDOUT, "failed: {$error->getMessage()}\n");
    }
}
