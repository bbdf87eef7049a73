// Compiled tests get this for each path in exercises/shared/, so it has to take the options of every release.
export * as shared from '../../exercises/shared/index.ts';
