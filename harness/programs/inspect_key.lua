-- Shows a key of a real server as DGET ... EXPIRY shows one of Dunlin (key_contents.h).
-- ARGV has the database, and then the words of the write that may name fields.
local call = redis.call
local LARGE, ELEMENT_BYTES = 256, 200
local SIZES = {list = 'LLEN', hash = 'HLEN', set = 'SCARD', zset = 'ZCARD', stream = 'XLEN'}

-- Idle times are left out, because they change without a write.
local function read_stream(key, count)
  local items = {}
  for _, entry in ipairs(call('XREVRANGE', key, '+', '-', 'COUNT', count)) do
    table.insert(items, entry[1] .. ' ' .. table.concat(entry[2], ' '))
  end
  for _, group in ipairs(call('XINFO', 'GROUPS', key)) do
    local name = 'group ' .. group[2]
    table.insert(items, name .. ': ' .. table.concat(group, ' ', 3, 8))
    for _, entry in ipairs(call('XPENDING', key, group[2], '-', '+', LARGE)) do
      table.insert(items, table.concat({name, 'gave', entry[1], 'to', entry[2], entry[4]}, ' '))
    end
  end
  return items
end

local function read_all(key, kind)
  return kind == 'list' and call('LRANGE', key, 0, -1)
      or kind == 'hash' and call('HGETALL', key)
      or kind == 'set' and call('SMEMBERS', key)
      or kind == 'zset' and call('ZRANGE', key, 0, -1, 'WITHSCORES')
      or kind == 'stream' and read_stream(key, LARGE)
      or {call('DUMP', key)}
end

-- Reading all of a large collection after each write would take quadratic time.
local function read_sample(key, kind)
  if kind == 'stream' then return read_stream(key, 1) end
  local get = ({hash = 'HGET', zset = 'ZSCORE', set = 'SISMEMBER', list = 'LINDEX'})[kind]
  local items = {}
  for _, rank in ipairs(kind == 'zset' and {0, -1} or {}) do
    table.insert(items, table.concat(call('ZRANGE', key, rank, rank, 'WITHSCORES'), ' = '))
  end
  for _, field in ipairs(kind == 'list' and {0, -1, unpack(ARGV, 2)} or {unpack(ARGV, 2)}) do
    local value = redis.pcall(get, key, field)
    if type(value) == 'string' or value == 1 then table.insert(items, field .. ' = ' .. value) end
  end
  return items
end

local function read(key)
  local kind = call('TYPE', key).ok
  if kind == 'none' then return nil end
  if kind == 'string' then return call('GET', key) end
  local size = SIZES[kind] and call(SIZES[kind], key) or 0
  local shown = size > LARGE and {'sample', size} or kind == 'stream' and {kind, size} or {kind}
  for _, item in ipairs((size > LARGE and read_sample or read_all)(key, kind)) do
    shown[#shown + 1] =
        #item > ELEMENT_BYTES and item:sub(1, ELEMENT_BYTES) .. redis.sha1hex(item) or item
  end
  return shown
end

-- SWAPDB changes a whole database, and is inspected without a key.
local function read_database()
  local size = call('DBSIZE')
  local shown = {'database', size}
  for _, key in ipairs(size <= LARGE and call('KEYS', '*') or {}) do
    table.insert(shown, key .. ', digest ' .. redis.sha1hex(cjson.encode(read(key))):sub(1, 12))
  end
  return shown
end

redis.pcall('SELECT', ARGV[1])
if #KEYS == 0 then return {-1, {'', read_database()}} end
return {call('PEXPIRETIME', KEYS[1]), {'', read(KEYS[1])}}
