<?php
// Counts one request.
require "Illuminate/Cache/autoload.php";
require "Illuminate/Redis/autoload.php";

$servers = ["default" => ["host" => "127.0.0.1", "port" => 6379]];
$db = new Illuminate\Redis\RedisManager(null, "phpredis", $servers);
$store = new Illuminate\Cache\RedisStore($db);
(new Illuminate\Cache\RateLimiter(new Illuminate\Cache\Repository($store)))->hit("user", 60);
