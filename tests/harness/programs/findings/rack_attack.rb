# Counts one request. With the argument "once", the client resends nothing.
require "active_support/all"
require "redis"
require "rack/attack"

Rack::Attack.cache.store = ARGV[0] == "once" ? Redis.new(reconnect_attempts: 0) : Redis.new
Rack::Attack.cache.count("user", 60)
