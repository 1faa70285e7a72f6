# Counts one request.
require "active_support/all"
require "redis"
require "rack/attack"

Rack::Attack.cache.store = Redis.new
Rack::Attack.cache.count("user", 60)
