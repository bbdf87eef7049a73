// The Lua code that makes a real Redis follow the simulation's clock and seed. It stands before each of the user's
// scripts, and replaces `redis.call` there. A plain command that depends on time or chance runs as a script, too, so
// both get the same treatment.
import { startMs } from '../stand-ins/start-date.ts';
import { DEADLINES } from './deadlines.ts';
import type { Dialect } from './dialect.ts';
import { SCANS } from './scans.ts';
import { STREAMS } from './streams.ts';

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
  local now, seed, paging, nowUs, began = string.match(table.remove(ARGV), '(%d+) (%d+) (%a+) (%d+) (%d+)')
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
 * A call with an argument such as `nil` goes straight to the server, which rejects it. A handler's list would lose it.
 *
 * The server reports the line that raises an error, which would be the prelude's. So `raiseAt` raises the error again
 * from the caller's line. In `return redis.call(…)`, Lua has dropped the caller by then, and we take the line that has
 * looked up `redis.call`.
 */
const CALLS = `
  local function runUnfamiliar(args)
    local reply = run(args)
    refuseRealDeadlines(word(args, 1), args)
    return reply
  end
  local function areWords(...)
    local args = { ... }
    for at = 1, select('#', ...) do
      if type(args[at]) ~= 'string' and type(args[at]) ~= 'number' then return false end
    end
    return true
  end
  local function findHandler(given, ...)
    local name = string.upper(tostring(given))
    if on[name] == nil then
      if isAmong(name, refused) then refuse(name) end
      on[name] = not isAmong(name, familiar) and runUnfamiliar
    end
    return on[name] and areWords(...) and on[name]
  end
  local function call(...)
    local handler = findHandler(...)
    if handler then return handler({ ... }) end
    return real.call(...)
  end
  local function findCallersLine()
    local _, place = pcall(error, '', 4)
    return string.match(place, ':(%d+):')
  end
  local function raiseAt(line, failure)
    loadstring(string.rep('\\n', line - 1) .. 'error(..., 0)', '@user_script')(failure)
  end
  local function unchanged(failure) return failure end
  local function lookUp(_, member)
    if member ~= 'call' then return real[member] end
    local lookUpLine = findCallersLine()
    return function(...)
      local args, count = { ... }, select('#', ...)
      local hasWorked, result = xpcall(function() return call(unpack(args, 1, count)) end, unchanged)
      if hasWorked then return result end
      raiseAt(findCallersLine() or lookUpLine or 1, result)
    end
  end
  local function protectedCall(...)
    if not findHandler(...) then return real.pcall(...) end
    local hasWorked, result = pcall(call, ...)
    if hasWorked then return result end
    if type(result) == 'table' then return result end
    if string.find(result, '${REFUSAL}') then error(result, 0) end
    return { err = result }
  end
  return setmetatable({ pcall = protectedCall }, { __index = lookUp })`;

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

/**
 * The last argument of such a script: the virtual date in ms, a seed between 0 and 1, whether scans have pages, the
 * date in microseconds that `TIME` reports, and the date at which the run began.
 */
export function contextOf(
  nowMs: number,
  seed: number,
  pagesScans = false,
  nowUs = nowMs * 1_000,
): string {
  return `${nowMs} ${Math.floor(seed * 2 ** 31)} ${pagesScans} ${nowUs} ${startMs}`;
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
