// The part of the prelude (virtual-time.ts) that divides the results of SCAN, SSCAN, HSCAN and ZSCAN into pages.
//
// The server's own pages differ from start to start. Here, an element's position is a fixed hash of its name, and a
// cursor is the position at which the next page begins. No position depends on the other elements, so an element that
// stays is returned whatever is added or deleted between two pages.

/** Redis's defaults for the hashes and sorted sets that it returns whole. Our server's differ (real/keeper.ts). */
const SMALL = { fields: 512, members: 128, bytes: 64 };
const DEFAULT_COUNT = 10;

/** The command first runs as it is, so that the server checks its arguments. The server applies MATCH and TYPE, too. */
export const SCANS = `
  local function scanAll(args, cursorAt, last)
    local all = { unpack(args, 1, last) }
    all[cursorAt] = all[cursorAt] and '0'
    all[#all + 1] = 'COUNT' all[#all + 1] = ALL
    return run(all)[2]
  end
  local function isSmall(name, key, elements)
    if name == 'SCAN' then return false end
    if name == 'SSCAN' then return real.call('OBJECT', 'ENCODING', key) ~= 'hashtable' end
    for _, text in ipairs(elements) do
      if #text > ${SMALL.bytes} then return false end
    end
    return #elements / 2 <= (name == 'HSCAN' and ${SMALL.fields} or ${SMALL.members})
  end
  local function findPage(elements, width, cursor, count)
    local positions, ahead = {}, {}
    for at = 1, #elements, width do
      local position = tonumber(string.sub(real.sha1hex(elements[at]), 1, 7), 16) + 1
      if position >= cursor then positions[elements[at]] = position ahead[#ahead + 1] = position end
    end
    table.sort(ahead)
    while count < #ahead and ahead[count + 1] == ahead[count] do count = count + 1 end
    local nextCursor, isOnPage = ahead[count + 1], {}
    for name, position in pairs(positions) do isOnPage[name] = position < (nextCursor or math.huge) end
    return isOnPage, nextCursor or 0
  end
  local function readScanOptions(args, at, width)
    local count = ${DEFAULT_COUNT}
    while at <= #args do
      local option = word(args, at)
      if option == 'COUNT' then count = tonumber(args[at + 1]) end
      if option == 'NOVALUES' or option == 'NOSCORES' then width = 1 at = at + 1 else at = at + 2 end
    end
    return count, width
  end
  local function scan(cursorAt, width) return function(args)
    if pagesScans or width == 2 then run(args) end
    local matches = scanAll(args, cursorAt, #args)
    if width == 1 then table.sort(matches) end
    if not pagesScans then return { '0', matches } end
    local elements, cursor = scanAll(args, cursorAt, cursorAt), tonumber(args[cursorAt]) or 0
    if #elements == 0 or cursor == 0 and isSmall(word(args, 1), args[2], elements) then return { '0', matches } end
    local count, shownWidth = readScanOptions(args, cursorAt + 1, width)
    local isOnPage, nextCursor = findPage(elements, width, cursor, count)
    local page = {}
    for at, text in ipairs(matches) do
      if isOnPage[matches[at - (at - 1) % shownWidth]] then page[#page + 1] = text end
    end
    return { digits(nextCursor), page }
  end end
  on.SCAN, on.SSCAN, on.HSCAN, on.ZSCAN = scan(2, 1), scan(3, 1), scan(3, 2), scan(3, 2)`;
