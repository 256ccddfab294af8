/** Drawings of any size for the benchmarks. */
const STORES_FOR_EACH = 9;
const KINDS_OF_REQUESTS = 20;

export const range = (length: number): number[] => Array.from({ length }, (_, index) => index);

/** Draws a dense design. With the default of 49 services, it has 100 boxes and 491 arrows. */
export const denseDrawing = (load: number, services = 49): string =>
  [
    'flowchart LR',
    `users[${load} requests/s] --> lb[Load balancer]`,
    ...range(services).flatMap((each) => [
      `lb --> s${each}[Part${each}a service x3]`,
      `d${each}[(Part${each}a PostgreSQL)]`,
      ...range(Math.min(services, STORES_FOR_EACH)).map((store) => `s${each} --> d${(each + store) % services}`),
    ]),
    ...range(KINDS_OF_REQUESTS).map((kind) => `%% request "r${kind}": 5%, ${kind % 2 === 0 ? 'reads' : 'writes'}`),
  ].join('\n');
