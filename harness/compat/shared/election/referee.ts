// Keeps the old path exercises/shared/election/referee.ts working. Older releases call a monitor a "referee".

export * from '../../../../exercises/shared/election/monitor.ts';
export {
  /** @deprecated Use `ELECTION_OBLIGATIONS`. */
  ELECTION_OBLIGATIONS as ELECTION_DUTIES,
  /** @deprecated Use `ElectionObligation`. */
  type ElectionObligation as ElectionDuty,
  /** @deprecated Use `MonitorSetting`. */
  type MonitorSetting as RefereeSetting,
  /** @deprecated Use `ElectionMonitor`. */
  ElectionMonitor as ElectionReferee,
} from '../../../../exercises/shared/election/monitor.ts';
