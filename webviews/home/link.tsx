import type { HomeLink } from '../../src/shared/contract/course/home.ts';

/** Asks the extension to do what it has offered. */
export type Act = (action: string | null) => void;

export function Link({ link: { label, detail, action }, act }: { readonly link: HomeLink; readonly act: Act }) {
  return (
    <>
      {action === null ? (
        <span>{label}</span>
      ) : (
        <button type="button" class="link" onClick={() => act(action)}>
          {label}
        </button>
      )}
      {detail === '' ? null : <span class="detail"> {detail}</span>}
    </>
  );
}

export function Sentence({ parts, act }: { readonly parts: readonly HomeLink[]; readonly act: Act }) {
  return parts.map((part, index) => <Link key={index} link={part} act={act} />);
}

export function Links({ links, act }: { readonly links: readonly HomeLink[]; readonly act: Act }) {
  return (
    <ul class="lines">
      {links.map((link) => (
        <li key={`${link.label} ${link.detail}`}>
          <Link link={link} act={act} />
        </li>
      ))}
    </ul>
  );
}

export function Met() {
  return (
    <span class="met" role="img" aria-label="Met:">
      ✓{' '}
    </span>
  );
}
