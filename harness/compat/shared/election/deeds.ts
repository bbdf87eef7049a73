// Keeps the old path exercises/shared/election/deeds.ts working. Older releases call an action a "deed".

export * from '../../../../exercises/shared/election/actions.ts';
export {
  /** @deprecated Use `ServerAction`. */
  type ServerAction as ServerDeed,
  /** @deprecated Use `serverAction`. */
  serverAction as serverDeed,
  /** @deprecated Use `serverActionsIn`. */
  serverActionsIn as serverDeedsIn,
} from '../../../../exercises/shared/election/actions.ts';
