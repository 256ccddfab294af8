/** The runtimes inside desktop VS Code 1.100, the oldest that package.json admits. */
export const OLDEST = { chrome: '132', nodejs: '20.19' } as const;

export type Runtime = keyof typeof OLDEST;
