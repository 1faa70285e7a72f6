# Rails' cache, and rack-attack on it, with the URL that Rails generates. See frameworks_test.py.
require 'logger'
require 'active_support'
require 'active_support/cache'
require 'active_support/core_ext'
require 'rack'
require 'rack/attack'

# By default Rails gives up in silence after one second, which a sync on a shared disk can take.
CACHE = ActiveSupport::Cache.lookup_store(:redis_cache_store, url: "redis://127.0.0.1:#{ARGV[1]}/1",
                                                              read_timeout: 60)
Rack::Attack.cache.store = CACHE
# Windows are aligned to 1970, so a short one could end during the test.
Rack::Attack.throttle('visitors', limit: 100, period: 200.years) { |request| request.env['name'] }
APP = Rack::Attack.new(->(_) { [200, {}, []] })

def expect(found, expected)
  found == expected || raise("#{found.inspect} is not #{expected.inspect}")
end

def hit(name)
  APP.call(Rack::MockRequest.env_for('/', 'name' => name)).first == 200
end

def fill(name)
  expect(CACHE.fetch(name, expires_in: 1.hour) { { items: [1, 2] } }, { items: [1, 2] })
  CACHE.write_multi({ 'views/a' => 'a', 'views/b' => 'b' })
  CACHE.write('views/a', 'late', unless_exist: true)
  expect(CACHE.increment('visits', 5, expires_in: 1.hour), 5)
end

def empty(name)
  expect(CACHE.fetch(name) { 'missed' }, { items: [1, 2] })
  expect(CACHE.read_multi('views/a', 'views/b', 'none').values, %w[a b])
  expect(CACHE.decrement('visits'), 4)
  CACHE.delete_matched('views/*')
  expect([CACHE.exist?('views/a'), CACHE.exist?(name)], [false, true])
  CACHE.clear
  expect(CACHE.read(name), nil)
end

$stdout.sync = true
$stdin.each_line { |line| puts send(*line.split) ? 'yes' : 'no' }
