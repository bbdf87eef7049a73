// Compiled tests get this module for each import from exercises/shared/. So what it exports has to accept the options
// of every release.
export * as shared from '../../exercises/shared/index.ts';
