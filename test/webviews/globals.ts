/** Gives each test of a suite stand-ins for the browser's globals. */
export function standIn(globals: Readonly<Record<string, unknown>>): void {
  beforeEach(() => void Object.assign(globalThis, globals));
  afterEach(() => Object.keys(globals).forEach((name) => Reflect.deleteProperty(globalThis, name)));
}
