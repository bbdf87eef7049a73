// Keeps the old path exercises/shared/whiteboards.ts working. Older releases call a formatter a "whiteboard".

export * from './formatters.ts';
