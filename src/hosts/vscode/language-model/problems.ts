/** Says why a language model doesn't answer. Providers translate their messages, so only codes and names are read. */
import { messageOf } from '../../../shared/contract/messaging/errors.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import type { VsCode } from '../host.ts';

/** A language model's error, explained for users; undefined unless the error says what kind it is. */
export function knownProblem({ l10n, LanguageModelError }: VsCode, error: unknown): UserError | undefined {
  if (!(error instanceof Error)) return undefined;
  // The API has no codes for these two. Copilot marks them by name, and VS Code's own chat relies on that.
  if (error.name === 'ChatQuotaExceeded')
    return new UserError(l10n.t('The quota for this language model is used up. {0}', error.message).trim());
  if (error.name === 'ChatRateLimited')
    return new UserError(l10n.t('The language model is rate limiting requests. Try again in a minute.'));
  switch (error instanceof LanguageModelError && error.code) {
    case 'NotFound':
      return new UserError(l10n.t('This language model is no longer available.'));
    case 'NoPermissions':
      return new UserError(
        l10n.t("VS Code doesn't let this extension use the language model yet. Try again, and choose Allow."),
      );
    case 'Blocked':
      return new UserError(l10n.t('The provider blocked the request: {0}', error.message));
    default:
      return undefined;
  }
}

export function problemOf(vscode: VsCode, error: unknown): UserError {
  const cause = error instanceof vscode.LanguageModelError ? (error.cause ?? error) : error;
  return (
    knownProblem(vscode, error) ?? new UserError(vscode.l10n.t('The language model failed: {0}', messageOf(cause)))
  );
}
