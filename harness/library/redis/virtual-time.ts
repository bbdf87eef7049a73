// The Lua code that makes a real Redis follow the simulation's clock and seed. It stands before each of the user's
// scripts, and replaces `redis.call` there. A plain command that depends on time or chance runs as a script, too, so
// both get the same treatment.
import { EPOCH_MS } from '../stand-ins/stand-ins.ts';
import { DEADLINES } from './deadlines.ts';
import type { Dialect } from './dialect.ts';
import { SCANS } from './scans.ts';

/** A script's error begins with this if the script has called a command that can't be simulated. */
export const REFUSAL = 'KATA_REFUSES';

/** The commands that a script may call, but whose results can't be made deterministic. */
export const RANDOM_COMMANDS = [
  'RANDOMKEY',
  'HRANDFIELD',
  'ZRANDMEMBER',
  'VRANDMEMBER',
  'LASTSAVE',
  'INFO',
];

/** The commands that are known to set a deadline which we don't translate. */
export const REAL_DEADLINE_COMMANDS = [
  'RESTORE',
  'RESTORE-ASKING',
  'XIDMPRECORD',
  'HEXPIRE',
  'HPEXPIRE',
  'HEXPIREAT',
  'HPEXPIREAT',
  'HGETEX',
  'HSETEX',
];

/** `whole` is as strict as the server, for which `60.00`, `+60` and `060` are no integers. */
const HELPERS = `
  local real = redis
  local now, seed, paging = string.match(table.remove(ARGV), '(%d+) (%d+) (%a+)')
  local pagesScans = paging == 'true'
  local ALL = '100000000'
  now = tonumber(now)
  math.randomseed(tonumber(seed))
  local function digits(n) return string.format('%.0f', n) end
  local function whole(value)
    if type(value) == 'string' and value ~= '0' and not string.find(value, '^%-?[1-9]%d*$') then return nil end
    local n = tonumber(value)
    return n and n == math.floor(n) and math.abs(n) <= 2 ^ 63 and n
  end
  local function isAmong(name, names) return string.find(names, ' ' .. name .. ' ', 1, true) end
  local function refuse(name) error('${REFUSAL} <' .. name .. '>', 0) end
  local function word(args, at) return string.upper(tostring(args[at])) end
  local function run(args) return real.call(unpack(args)) end
  local function sorted(list) table.sort(list) return list end
  local on = {}`;

/** The order of a hash table differs from server to server, so such replies are sorted, and chance comes from the seed. */
const ORDER = `
  for _, name in ipairs({ 'KEYS', 'SMEMBERS', 'SINTER', 'SUNION', 'SDIFF' }) do
    on[name] = function(args) return sorted(run(args)) end
  end
  on.SRANDMEMBER = function(args)
    local count = whole(args[3] or 1)
    if not count or #args < 2 or #args > 3 then return run(args) end
    local members, picked = on.SMEMBERS({ 'SMEMBERS', args[2] }), {}
    while #members > 0 and #picked < math.abs(count) do
      local at = math.random(#members)
      picked[#picked + 1] = count < 0 and members[at] or table.remove(members, at)
    end
    return args[3] and picked or picked[1] or false
  end
  on.SPOP = function(args)
    if (whole(args[3] or 1) or -1) < 0 then return run(args) end
    local picked = on.SRANDMEMBER(args)
    for _, member in ipairs(args[3] and picked or { picked or nil }) do real.call('SREM', args[2], member) end
    return picked
  end`;

/**
 * A stream's ids come from the virtual clock. The server only tells how long ago it delivered an entry, by its real
 * clock. So we set that moment ourselves, with a real second for each virtual ms, and get it back exactly by rounding.
 */
const STREAMS = `
  on.XADD = function(args)
    local at = 3
    while true do
      local option = word(args, at)
      if option == 'MAXLEN' or option == 'MINID' then at = at + (string.match(word(args, at + 1), '^[~=]$') and 3 or 2)
      elseif option == 'LIMIT' then at = at + 2
      elseif option == 'NOMKSTREAM' then at = at + 1
      else break end
    end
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
  local function stamp(date) return digits(math.max(0, date - ${EPOCH_MS - 1e8}) * 1000) end
  local function pending(key, group, from, to, consumer)
    local time = real.call('TIME')
    local entries = real.call('XPENDING', key, group, from, to, ALL, unpack({ consumer }))
    for _, entry in ipairs(entries) do
      local delivered = math.floor(time[1] + time[2] / 1e6 - entry[3] / 1000 + 0.5) + ${EPOCH_MS - 1e8}
      entry[3] = math.max(0, now - delivered)
    end
    return entries
  end
  on.XREADGROUP = function(args)
    local streams = run(args)
    for _, stream in ipairs(streams or {}) do
      for _, entry in ipairs(stream[2]) do
        if entry[2] then real.call('XCLAIM', stream[1], args[3], args[4], 0, entry[1], 'TIME', stamp(now), 'JUSTID') end
      end
    end
    return streams
  end
  on.XPENDING = function(args)
    local at = word(args, 4) == 'IDLE' and 6 or 4
    local minIdle, count, found = at == 6 and whole(args[5]) or 0, whole(args[at + 2]), {}
    if not count then return run(args) end
    for _, entry in ipairs(pending(args[2], args[3], args[at], args[at + 1], args[at + 3])) do
      if entry[3] >= minIdle and #found < count then found[#found + 1] = entry end
    end
    return found
  end
  on.XCLAIM = function(args)
    local minIdle, date = whole(args[5]), now
    if not minIdle or #args < 6 then return run(args) end
    local claim, at = { 'XCLAIM', args[2], args[3], args[4], '0', '0-0' }, 6
    while string.match(word(args, at), '^%d') do
      local entry = pending(args[2], args[3], args[at], args[at])[1]
      if not entry or entry[3] >= minIdle then claim[#claim + 1] = args[at] end
      at = at + 1
    end
    for i = at, #args do
      if word(args, i) == 'IDLE' then date = now - args[i + 1] elseif word(args, i) == 'TIME' then date = tonumber(args[i + 1]) end
      claim[#claim + 1] = args[i]
    end
    claim[#claim + 1] = 'TIME' claim[#claim + 1] = stamp(date)
    return run(claim)
  end
  on.XAUTOCLAIM = function(args)
    local minIdle, count, claimed, deleted, justId = whole(args[5]), 100, {}, {}, nil
    if not minIdle or #args < 6 then return run(args) end
    for at = 7, #args do
      if word(args, at) == 'COUNT' then count = tonumber(args[at + 1]) elseif word(args, at) == 'JUSTID' then justId = 'JUSTID' end
    end
    for nth, entry in ipairs(pending(args[2], args[3], args[6], '+')) do
      local id = entry[1]
      if #claimed + #deleted >= count or pagesScans and nth > 10 * count then return { id, claimed, deleted } end
      if entry[3] >= minIdle or #real.call('XRANGE', args[2], id, id) == 0 then
        local found = run({ 'XCLAIM', args[2], args[3], args[4], '0', id, 'TIME', stamp(now), justId })[1]
        if found then claimed[#claimed + 1] = found else deleted[#deleted + 1] = id end
      end
    end
    return { '0-0', claimed, deleted }
  end`;

const CALLS = `
  local function runUnfamiliar(args)
    local reply = run(args)
    refuseRealDeadlines(word(args, 1), args)
    return reply
  end
  local function findHandler(given)
    local name = string.upper(tostring(given))
    if on[name] == nil then
      if isAmong(name, refused) then refuse(name) end
      on[name] = not isAmong(name, familiar) and runUnfamiliar
    end
    return on[name]
  end
  local function call(name, ...)
    local handler = findHandler(name)
    if handler then return handler({ name, ... }) end
    return real.call(name, ...)
  end
  local function protectedCall(name, ...)
    if not findHandler(name) then return real.pcall(name, ...) end
    local hasWorked, result = pcall(call, name, ...)
    if hasWorked then return result end
    if type(result) == 'table' then return result end
    if string.find(result, '${REFUSAL}') then error(result, 0) end
    return { err = result }
  end
  return setmetatable({ call = call, pcall = protectedCall }, { __index = real })`;

/** The prelude is one line, so that the line numbers in a script's errors stay right. */
function writePrelude({ familiar, takingDeadlines, hasServerAlias }: Dialect): string {
  const refused = [...RANDOM_COMMANDS, ...REAL_DEADLINE_COMMANDS, ...takingDeadlines];
  return `local redis = (function()
    local familiar = ' ${[...familiar].toSorted().join(' ')} '
    local refused = ' ${refused.toSorted().join(' ')} '
    ${HELPERS}${DEADLINES}${ORDER}${SCANS}${STREAMS}${CALLS}
  end)() ${hasServerAlias ? 'local server = redis' : ''}; `.replaceAll(/\s+/g, ' ');
}

/** A script that takes `contextOf` as one more argument, and sees virtual time. A first line with flags stays first. */
export function inVirtualTime(script: string, dialect: Dialect): string {
  const [flags = ''] = /^#!.*\n/.exec(script) ?? [];
  return flags + writePrelude(dialect) + script.slice(flags.length);
}

/** The last argument of such a script: the virtual date in ms, a seed between 0 and 1, and whether scans have pages. */
export function contextOf(nowMs: number, seed: number, pagesScans = false): string {
  return `${nowMs} ${Math.floor(seed * 2 ** 31)} ${pagesScans}`;
}

/**
 * The plain commands that have to run through the prelude. `SET` only has to if it has options, and `SORT` is
 * deterministic within any script.
 */
export const TIMED_COMMANDS = new Set(
  `EXPIRE PEXPIRE EXPIREAT PEXPIREAT SET GETEX SETEX PSETEX TTL PTTL EXPIRETIME PEXPIRETIME TIME KEYS SMEMBERS SINTER
  SUNION SDIFF SORT SORT_RO SCAN SSCAN HSCAN ZSCAN SRANDMEMBER SPOP
  MSETEX INCREX XADD XREADGROUP XPENDING XCLAIM XAUTOCLAIM`.split(/\s+/),
);
