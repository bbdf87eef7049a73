// Runs that people pasted from an older game import this path. The bundler and vitest lead it to the test file.
declare module '*/checks/figures.ts' {
  export function drawing(table: string): void;
}
