/** Says that a list doesn't have the question that was pasted, and offers to take it anyway. */
export function Unlisted({ onPose }: { readonly onPose: () => unknown }) {
  return (
    <p class="banner banner-notice">
      Nothing here matches that question, although some results may share a few words with it.{' '}
      <button type="button" class="link" onClick={onPose}>
        Take it as “Any question”
      </button>
    </p>
  );
}
