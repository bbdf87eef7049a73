/** The chart of exercise 19's client with only backoff and jitter, in straight lines. Its outlines are 66 s wide and 1 high. */
export const STORM_SERIES = [
  { label: 'successes/s', most: 80, look: '', outline: 'M0 0V1H5V0' },
  { label: 'retries/s', most: 166, look: 'bad', outline: 'M5 0L7 1H66V0' },
  { label: 'queue', most: 8_600, look: 'bad', outline: 'M5 0L66 1V0' },
] as const;

const rows = STORM_SERIES.map(({ label, most, look, outline }, nth) => {
  const y = 115 + 135 * nth;
  return `<text class="words start" x="0" y="${y - 55}">${label}</text>
<text class="words quiet start" x="0" y="${y - 5}">up to ${most.toLocaleString('en')}</text>
<path class="bar ${look}" transform="translate(270 ${y}) scale(13 -100)" d="${outline}"/><path class="line" d="M270 ${y}H1128"/>`;
});

export const stormChart = `${rows.join('')}
<text class="words" x="335" y="440">pause</text><text class="words quiet" x="1090" y="440">66 s</text>`;

/** The successes in each second of the same scenario, with the solution's retry budget. */
export const RECOVERY = [80, 80, 80, 80, 80, 0, 0, 0, 0, 0, 76, ...Array<number>(55).fill(80)];

export const recoveryChart = `<text class="words start" x="40" y="110">successes a second, with a retry budget</text>
<path class="bar" d="M40 400${RECOVERY.map((successes) => `V${400 - 3.4 * successes}h16`).join('')}V400Z"/>
<text class="words large inside" x="650" y="280">${RECOVERY.at(-1)} again</text>
<path class="line thin" d="M40 400H1112"/><path class="line" d="M120 400V420H136V400"/>
<text class="words" x="128" y="460">pause</text><text class="words quiet end" x="1112" y="460">a minute later</text>`;
