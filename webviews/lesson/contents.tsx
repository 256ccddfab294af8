/** The lesson's headings next to the text, if there is room. */

export interface LessonHeading {
  readonly id: string;
  readonly text: string;
  readonly level: 2 | 3;
}

export function Contents({ headings }: { readonly headings: readonly LessonHeading[] }) {
  if (headings.length < 2) return null;
  return (
    <nav class="lesson-contents" aria-labelledby="contents">
      <h2 id="contents">In this lesson</h2>
      <ul>
        {headings.map(({ id, text, level }) => (
          <li key={id} class={`contents-level-${level}`}>
            <a
              href={`#${id}`}
              onClick={(event) => {
                event.preventDefault();
                event.stopPropagation();
                goToHeading(id);
              }}
            >
              {text}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  );
}

/** Scrolls to a heading and moves the focus there, so reading and tabbing continue from it. */
export function goToHeading(id: string): void {
  const heading = document.getElementById(id);
  if (heading === null) return;
  heading.tabIndex = -1;
  heading.focus({ preventScroll: true });
  heading.scrollIntoView();
}
