/** Says so if a part of the panel can't be loaded or drawn. Otherwise it would look normal, and do nothing. */
import type { ComponentChildren } from 'preact';
import { useErrorBoundary } from 'preact/hooks';
import { isToolkitMissing } from './toolkit-loading.ts';

const REMEDY = 'Close the panel and open it again. If that doesn’t help, reload the window.';

export function MissingButtons() {
  return isToolkitMissing.value ? (
    <div class="banner banner-error" role="alert">
      This panel’s buttons couldn’t be loaded, so they only work with the mouse. {REMEDY}
    </div>
  ) : null;
}

export function UnlessBroken({ children }: { readonly children: ComponentChildren }) {
  // Preact calls the callback as a method, which the browser's `reportError` refuses.
  const [error] = useErrorBoundary((thrown) => reportError(thrown)) as [unknown, unknown];
  if (error === undefined) return <>{children}</>;
  return (
    <div class="banner banner-error" role="alert">
      This panel couldn’t be drawn ({error instanceof Error ? error.message : 'unknown error'}). {REMEDY}
    </div>
  );
}
