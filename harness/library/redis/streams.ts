// The part of the prelude (virtual-time.ts) that makes streams follow the virtual clock.

/** A delivery's date may lie this long before the run, which is about a day, because XCLAIM can date one back. */
const BACKDATING_MS = 1e8;
/** An XAUTOCLAIM that starts here finds nothing, so the server only checks its arguments. */
const LAST_ID = '18446744073709551615-18446744073709551615';

/**
 * A stream's ids come from the virtual clock. The server only tells how long ago it delivered an entry, by its real
 * clock. So we set that moment ourselves, with a real second for each virtual ms, and get it back exactly by rounding.
 * An entry that XNACK has released counts as delivered at the date 0, for which XPENDING shows the idle time -1.
 *
 * An option of XADD that we don't know, such as IDMP, is refused if the server takes it, since it hides the id from us.
 */
export const STREAMS = `
  on.XADD = function(args)
    local at = 3
    while true do
      local option = word(args, at)
      if option == 'MAXLEN' or option == 'MINID' then at = at + (string.match(word(args, at + 1), '^[~=]$') and 3 or 2)
      elseif option == 'LIMIT' then at = at + 2
      elseif isAmong(option, ' NOMKSTREAM KEEPREF DELREF ACKED ') then at = at + 1
      else break end
    end
    if string.find(word(args, at), '^%a') and run(args) then refuse('XADD ' .. word(args, at)) end
    if args[at] ~= '*' then return run(args) end
    args[at] = digits(now) .. '-*'
    local id = real.pcall(unpack(args))
    if type(id) ~= 'table' then return id end
    local info = real.pcall('XINFO', 'STREAM', args[2])
    for i = 1, #info, 2 do
      if info[i] == 'last-generated-id' then args[at] = string.match(info[i + 1], '%d+') .. '-*' end
    end
    return run(args)
  end
  local earliest = tonumber(began) - ${BACKDATING_MS}
  local function stamp(date) return digits(math.max(1, date - earliest) * 1000) end
  local function readRealClock()
    local time = real.call('TIME')
    return time[1] * 1000 + time[2] / 1000
  end
  local function toVirtualIdle(idle, realNow)
    if idle <= 0 then return idle end
    local seconds = math.floor((realNow - idle) / 1000 + 0.5)
    return seconds == 0 and now or math.max(0, now - seconds - earliest)
  end
  local function isIdle(entry, minIdle) return entry[3] < 0 or entry[3] >= minIdle end
  local function isDeleted(key, id) return #real.call('XRANGE', key, id, id) == 0 end
  local function pending(key, group, from, to, consumer)
    local realNow = readRealClock()
    local entries = real.call('XPENDING', key, group, from, to, ALL, unpack({ consumer }))
    for _, entry in ipairs(entries) do entry[3] = toVirtualIdle(entry[3], realNow) end
    return entries
  end
  on.XREADGROUP = function(args)
    local realNow, at, group, consumer = readRealClock(), 2, nil, nil
    while at < #args and word(args, at) ~= 'STREAMS' do
      local option, n = word(args, at), whole(args[at + 1])
      if option == 'GROUP' then group, consumer = args[at + 1], args[at + 2] end
      if option == 'CLAIM' and n and n > 0 then args[at + 1] = digits(realNow - stamp(now - n) - 500) end
      at = at + (option == 'GROUP' and 3 or 1)
    end
    local streams = run(args)
    for _, stream in ipairs(streams or {}) do
      for _, entry in ipairs(stream[2]) do
        if entry[2] then real.call('XCLAIM', stream[1], group, consumer, 0, entry[1], 'TIME', stamp(now), 'JUSTID') end
        if entry[3] then entry[3] = toVirtualIdle(tonumber(entry[3]), realNow) end
      end
    end
    return streams
  end
  on.XPENDING = function(args)
    local reply = run(args)
    local at = word(args, 4) == 'IDLE' and 6 or 4
    local minIdle, count, found = at == 6 and whole(args[5]) or 0, whole(args[at + 2]), {}
    if not count then return reply end
    for _, entry in ipairs(pending(args[2], args[3], args[at], args[at + 1], args[at + 3])) do
      if isIdle(entry, minIdle) and #found < count then found[#found + 1] = entry end
    end
    return found
  end
  on.XCLAIM = function(args)
    local minIdle = whole(args[5])
    if not minIdle or #args < 6 then return run(args) end
    local claim, at = { 'XCLAIM', args[2], args[3], args[4], '0', '0-0' }, 6
    while string.match(word(args, at), '^%d') do
      local entry = pending(args[2], args[3], args[at], args[at])[1]
      if not entry or isIdle(entry, minIdle) or isDeleted(args[2], entry[1]) then claim[#claim + 1] = args[at] end
      at = at + 1
    end
    claim[#claim + 1] = 'TIME' claim[#claim + 1] = stamp(now)
    for i = at, #args do
      local option, n = word(args, i), whole(args[i + 1])
      if n and (option == 'IDLE' or option == 'TIME') then
        local date = option == 'IDLE' and now - n or n
        args[i], args[i + 1] = 'TIME', stamp((date < 0 or date > now) and now or date)
      end
      claim[#claim + 1] = args[i]
    end
    return run(claim)
  end
  on.XAUTOCLAIM = function(args)
    local minIdle, count, claimed, deleted, justId = whole(args[5]), 100, {}, {}, nil
    if not minIdle or #args < 6 then return run(args) end
    run({ args[1], args[2], args[3], args[4], args[5], '${LAST_ID}', unpack(args, 7) })
    for at = 7, #args do
      if word(args, at) == 'COUNT' then count = tonumber(args[at + 1]) elseif word(args, at) == 'JUSTID' then justId = 'JUSTID' end
    end
    for nth, entry in ipairs(pending(args[2], args[3], args[6], '+')) do
      local id = entry[1]
      if #claimed + #deleted >= count or pagesScans and nth > 10 * count then return { id, claimed, deleted } end
      if isIdle(entry, minIdle) or isDeleted(args[2], id) then
        local found = run({ 'XCLAIM', args[2], args[3], args[4], '0', id, 'TIME', stamp(now), justId })[1]
        if found then claimed[#claimed + 1] = found else deleted[#deleted + 1] = id end
      end
    end
    return { '0-0', claimed, deleted }
  end`;
