import { Button } from './button.tsx';

/** Says that a list doesn't have the question that was pasted, and offers to take it anyway. */
export function Unlisted({ onPose }: { readonly onPose: () => unknown }) {
  return (
    <p class="banner banner-notice">
      Nothing here clearly matches that question. The results may only share a few words with it.{' '}
      <Button appearance="secondary" onClick={onPose}>
        Take it as “Any question”
      </Button>
    </p>
  );
}
