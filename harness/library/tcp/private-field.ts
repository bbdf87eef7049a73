/** Reads a field that Node keeps under a symbol which it doesn't export. `name` is that symbol's description. */
export function privateField(owner: object, name: string) {
  const key = Object.getOwnPropertySymbols(owner).find(({ description }) => description === name);
  return key && Reflect.get(owner, key);
}
