<?php
// A client of failover_test.py, which explains it. Like a web page, each request connects again.
require "Predis/Autoloader.php";
Predis\Autoloader::register();

$nodes = array_map(fn($node) => "tcp://$node", explode(",", getenv("DUNLIN_NODES")));
for ($number = 0;; $number++) {
    try {
        $db = new Predis\Client($nodes, ["replication" => "sentinel", "service" => "any",
                                         "parameters" => ["read_write_timeout" => 3]]);
        $db->get("predis"); // Predis looks for a replica when it begins with a read.
        $db->set("predis", $number);
        echo "ok\n";
    } catch (Predis\PredisException $error) {
        echo "failed: {$error->getMessage()}\n";
    }
    usleep(20000);
}
