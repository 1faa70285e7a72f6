# Four threads each time out after ten seconds, and then append a random digit.
require "redis"
require "timeout"

threads = Array.new(4) do
  Thread.new do
    Timeout.timeout(10) { sleep }
  rescue Timeout::Error
    Redis.new(url: ENV.fetch("REDIS_URL")).append("cas:log", rand(10))
  end
end
puts "sum #{threads.sum(&:value)}"
