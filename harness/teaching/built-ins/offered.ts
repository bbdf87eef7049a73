// Lists the built-ins that an attempt gets on every host: those of Node 26, as far as a handler can use them.
// withheld.ts hides what a host has beyond these, and lacking.ts finds those that a host lacks.

/** Where Buffer is missing, we supply it. The simulator refuses clocks, timers and `fetch`, with advice. */
export const GLOBALS: ReadonlySet<string> = new Set(
  `undefined NaN Infinity Object Array Map Set WeakMap WeakSet WeakRef FinalizationRegistry Iterator String
  Number Boolean BigInt Symbol RegExp Date Temporal Proxy Reflect JSON Math Intl Atomics WebAssembly
  Error AggregateError EvalError RangeError ReferenceError SuppressedError SyntaxError TypeError URIError
  DOMException QuotaExceededError DisposableStack
  ArrayBuffer DataView Buffer Int8Array Int16Array Int32Array Uint8Array Uint8ClampedArray Uint16Array
  Uint32Array Float16Array Float32Array Float64Array BigInt64Array BigUint64Array Blob File TextEncoder TextDecoder
  parseInt parseFloat isFinite isNaN decodeURI decodeURIComponent encodeURI encodeURIComponent escape
  unescape atob btoa structuredClone console URL URLPattern URLSearchParams Headers FormData Request Response
  Event CloseEvent CustomEvent ErrorEvent MessageEvent EventTarget AbortController AbortSignal crypto performance
  fetch queueMicrotask setTimeout setInterval setImmediate clearTimeout clearInterval`.split(/\s+/),
);

/** The names of an owner's members, such as those of `Set.prototype`. */
export function offeredMembers(owner: string): readonly string[] {
  return MEMBERS[owner]?.match(/\w+/g) ?? [];
}

/** The object that a key of `MEMBERS` names. */
export function findBuiltIn(name: string): object {
  const [global = '', prototype] = name.split('.');
  const builtIn =
    global === 'TypedArray' ? Object.getPrototypeOf(Uint8Array) : Reflect.get(globalThis, global);
  return Object(prototype === undefined ? builtIn : builtIn?.prototype);
}

/**
 * All members that Node 26 has, and the two of supply-built-ins.ts. Constants can't be removed, and legacy names with _
 * or $ stay, so neither is listed.
 */
export const MEMBERS: Readonly<Record<string, string>> = {
  Object: `assign create defineProperties defineProperty entries freeze fromEntries
    getOwnPropertyDescriptor getOwnPropertyDescriptors getOwnPropertyNames getOwnPropertySymbols
    getPrototypeOf groupBy hasOwn is isExtensible isFrozen isSealed keys preventExtensions seal
    setPrototypeOf values`,
  'Object.prototype':
    'hasOwnProperty isPrototypeOf propertyIsEnumerable toLocaleString toString valueOf',
  Function: '',
  'Function.prototype': 'apply arguments bind call caller toString',
  Array: 'from fromAsync isArray of',
  'Array.prototype': `at concat copyWithin entries every fill filter find findIndex findLast findLastIndex flat
    flatMap forEach includes indexOf join keys lastIndexOf map pop push reduce reduceRight
    reverse shift slice some sort splice toLocaleString toReversed toSorted toSpliced toString
    unshift values with`,
  TypedArray: 'from of',
  'TypedArray.prototype': `at buffer byteLength byteOffset copyWithin entries every fill filter find findIndex findLast
    findLastIndex forEach includes indexOf join keys lastIndexOf map reduce reduceRight reverse
    set slice some sort subarray toLocaleString toReversed toSorted toString values with`,
  Uint8Array: 'fromBase64 fromHex',
  'Uint8Array.prototype': 'setFromBase64 setFromHex toBase64 toHex',
  ArrayBuffer: 'isView',
  'ArrayBuffer.prototype':
    'byteLength detached maxByteLength resizable resize slice transfer transferToFixedLength',
  DataView: '',
  'DataView.prototype': `buffer byteLength byteOffset getBigInt64 getBigUint64 getFloat16 getFloat32 getFloat64 getInt16
    getInt32 getInt8 getUint16 getUint32 getUint8 setBigInt64 setBigUint64 setFloat16 setFloat32 setFloat64
    setInt16 setInt32 setInt8 setUint16 setUint32 setUint8`,
  Atomics:
    'add and compareExchange exchange isLockFree load notify or pause store sub wait waitAsync xor',
  Map: 'groupBy',
  'Map.prototype':
    'clear delete entries forEach get getOrInsert getOrInsertComputed has keys set size values',
  Set: '',
  'Set.prototype': `add clear delete difference entries forEach has intersection isDisjointFrom isSubsetOf
    isSupersetOf keys size symmetricDifference union values`,
  WeakMap: '',
  'WeakMap.prototype': 'delete get getOrInsert getOrInsertComputed has set',
  WeakSet: '',
  'WeakSet.prototype': 'add delete has',
  Iterator: 'concat from',
  'Iterator.prototype':
    'drop every filter find flatMap forEach includes join map reduce some take toArray',
  String: 'fromCharCode fromCodePoint raw',
  'String.prototype': `anchor at big blink bold charAt charCodeAt codePointAt concat endsWith fixed fontcolor
    fontsize includes indexOf isWellFormed italics lastIndexOf link localeCompare match matchAll
    normalize padEnd padStart repeat replace replaceAll search slice small split startsWith
    strike sub substr substring sup toLocaleLowerCase toLocaleUpperCase toLowerCase toString
    toUpperCase toWellFormed trim trimEnd trimLeft trimRight trimStart valueOf`,
  RegExp: 'escape input lastMatch lastParen leftContext rightContext',
  'RegExp.prototype': `compile dotAll exec flags global hasIndices ignoreCase multiline source sticky test toString
    unicode unicodeSets`,
  Number: 'isFinite isInteger isNaN isSafeInteger parseFloat parseInt',
  'Number.prototype': 'toExponential toFixed toLocaleString toPrecision toString valueOf',
  BigInt: 'asIntN asUintN',
  'BigInt.prototype': 'toLocaleString toString valueOf',
  Math: `abs acos acosh asin asinh atan atan2 atanh cbrt ceil clz32 cos cosh exp expm1 f16round floor fround
    hypot imul log log10 log1p log2 max min pow random round sign sin sinh sqrt tan tanh trunc`,
  Date: 'UTC now parse',
  'Date.prototype': `getDate getDay getFullYear getHours getMilliseconds getMinutes getMonth getSeconds getTime
    getTimezoneOffset getUTCDate getUTCDay getUTCFullYear getUTCHours getUTCMilliseconds
    getUTCMinutes getUTCMonth getUTCSeconds getYear setDate setFullYear setHours setMilliseconds
    setMinutes setMonth setSeconds setTime setUTCDate setUTCFullYear setUTCHours
    setUTCMilliseconds setUTCMinutes setUTCMonth setUTCSeconds setYear toDateString toGMTString
    toISOString toJSON toLocaleDateString toLocaleString toLocaleTimeString toString
    toTemporalInstant toTimeString toUTCString valueOf`,
  JSON: 'isRawJSON parse rawJSON stringify',
  Reflect: `apply construct defineProperty deleteProperty get getOwnPropertyDescriptor getPrototypeOf
    has isExtensible ownKeys preventExtensions set setPrototypeOf`,
  Intl: `Collator DateTimeFormat DisplayNames DurationFormat ListFormat Locale NumberFormat PluralRules
    RelativeTimeFormat Segmenter getCanonicalLocales supportedValuesOf`,
};
