// What our designs cost. `npm run verify -- --fix` writes this file.
// prettier-ignore
export const OUR_FIGURES = {
  "Vectors": {
    "latency, median, ms": 561,
    "latency, 99%, ms": 903,
    "messages per number": 5,
    "bytes per number, busiest": 61,
    "flushes per number": 0,
    "disk bytes per number": 0,
    "catching up after a crash, ms": 600
  },
  "Mesh": {
    "latency, median, ms": 401,
    "latency, 99%, ms": 519,
    "messages per number": 5.3,
    "bytes per number, busiest": 78,
    "flushes per number": 5.8,
    "disk bytes per number": 11,
    "catching up after a crash, ms": 450
  },
  "Checksums": {
    "latency, median, ms": 310,
    "latency, 99%, ms": 560,
    "messages per number": 6.7,
    "bytes per number, busiest": 26,
    "flushes per number": 0,
    "disk bytes per number": 0,
    "catching up after a crash, ms": 1150
  }
};
