// Keeps the old path exercises/shared/register-stage.ts working for people's own exercises.

export * from './register-fixture.ts';
