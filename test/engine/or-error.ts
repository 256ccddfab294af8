import { AssertionError } from 'node:assert';

/** Wraps `run` for examples in which a refusal is an expected output. The refusal is shown as `UserError: …`. */
export function orError(run: (input: string) => string): (input: string) => string {
  return (input) => {
    try {
      return run(input);
    } catch (error) {
      if (!(error instanceof Error) || error instanceof AssertionError) throw error;
      return `${error.constructor.name}: ${error.message}`;
    }
  };
}
