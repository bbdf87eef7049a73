export * from './register-fixture.ts';
