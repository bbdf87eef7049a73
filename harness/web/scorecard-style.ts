/** The CSS for a project's scorecard (`scorecardHtml`). Its first column of figures is the attempt's, and is bold. */
export const SCORECARD_STYLE = `
.scorecard { margin-bottom: 12px; border-collapse: collapse; font-size: 14px; font-variant-numeric: tabular-nums; }
.scorecard :is(th, td) { padding: 2px 0 2px min(2vw, 24px); border-bottom: 1px solid var(--line); text-align: right; }
.scorecard tr > :first-child { padding-left: 0; font-weight: normal; text-align: left; }
.scorecard tr > :nth-child(2) { font-weight: bold; }`;
