// Prints a history for `dsim check-history`. A map stands in for your client, and any error is an unknown outcome.

async function record(process: number, f: string, key: string, value: unknown, action: () => Promise<unknown>) {
  const op = { process, f, key, value, call: performance.now() };
  try {
    const output = (await action()) ?? null;
    console.log(JSON.stringify({ ...op, output, return: performance.now() }));
  } catch (error) {
    console.log(JSON.stringify({ ...op, error: String(error) }));
  }
}

const store = new Map<string, number>();
await record(1, 'write', 'x', 5, async () => void store.set('x', 5));
await record(2, 'read', 'x', null, async () => store.get('x'));
