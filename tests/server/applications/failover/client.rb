# A client of failover_test.py, which explains it.
require "redis"

$stdout.sync = true
nodes = ENV["DUNLIN_NODES"].split(",").map do |address|
  host, port = address.split(":")
  { host: host, port: port.to_i, username: "watcher", password: "looks" }
end
db = Redis.new(url: "redis://any", sentinels: nodes, password: "secret", timeout: 3)
0.step do |number|
  begin
    db.set("redis-rb", number)
    puts "ok"
  rescue Redis::BaseError => error
    puts "failed: #{error}"
  end
  sleep 0.005
end
