/** A card for each simulator or puzzle, with a motif or with a picture that its own view draws. */
import { signal } from '@preact/signals';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import * as v from 'valibot';
import type { CardPicture, GalleryCard, GalleryContract } from '../../src/shared/contract/course/gallery.ts';
import { createLookSignals } from '../kit/panel/memory.ts';
import type { Panel } from '../kit/panel/panel.tsx';
import { ReadingPlace, useReadingPlace } from '../kit/panel/reading-place.ts';
import { MainPicture } from '../simulation/views/main-picture.tsx';
import { MotifPicture } from '../kit/pictures/motifs.tsx';

type GalleryPanel = Panel<GalleryContract>;

/** The first picture waits for the simulations to load. */
const TIMEOUT_MS = 120_000;

const Look = v.object({ place: v.optional(v.nullable(ReadingPlace), null) });

const MARKS = { solved: '✓ Solved', 'at-par': '★ At par' };

export function Gallery({ panel }: { readonly panel: GalleryPanel }) {
  const { state } = panel;
  const [look] = useState(() => createLookSignals(Look, panel));
  useReadingPlace(look.place);
  return (
    <main class="gallery">
      <h1>{state.value.title}</h1>
      <p class="muted">{state.value.intro}</p>
      {state.value.sections.map(({ title, cards }) => (
        <section key={title} aria-label={title}>
          <h2>{title}</h2>
          <ul>
            {cards.map((card) => (
              <Card key={card.id} panel={panel} {...card} />
            ))}
          </ul>
        </section>
      ))}
    </main>
  );
}

/** A gallery's card, whose picture loads when it comes near the window. */
function Card({
  panel,
  id,
  title,
  about,
  topic,
  code,
  motif,
  variants,
  experiments,
  result = 'unsolved',
}: GalleryCard & { readonly panel: GalleryPanel }) {
  const card = useRef<HTMLLIElement>(null);
  const [picture, setPicture] = useState<CardPicture | null>(null);
  useLayoutEffect(() => {
    if (motif) return undefined;
    const observer = new IntersectionObserver(
      (entries) => {
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
        observer.disconnect();
        void panel.attempt('picture', { id }, { timeout: TIMEOUT_MS }).then(setPicture);
      },
      // A webview is a frame, where the margin only counts with the document as the root.
      { root: document, rootMargin: '200px' },
    );
    observer.observe(card.current!);
    return () => observer.disconnect();
  }, [id, motif]);
  return (
    <li ref={card} class="gallery-card">
      <div class="gallery-picture" inert>
        {code !== undefined && <pre>{code}</pre>}
        {motif && <MotifPicture motif={motif} />}
        {picture && <MainPicture view={picture.view} time={signal(picture.time)} />}
      </div>
      <Opener panel={panel} id={id} title={title} />
      <p class="muted">{about}</p>
      {variants && (
        <p class="gallery-variants">
          {variants.map((variant) => (
            <Opener key={variant.id} panel={panel} {...variant} />
          ))}
        </p>
      )}
      {experiments && (
        <p class="gallery-foot">
          <span class={experiments.done === experiments.of ? 'gallery-mark gallery-solved' : 'muted'}>
            ✓ {experiments.done} of {experiments.of} {experiments.of === 1 ? 'experiment' : 'experiments'}
          </span>
        </p>
      )}
      {topic !== undefined && (
        <p class="gallery-foot">
          <span class="muted">{topic}</span>
          {result !== 'unsolved' && <span class={`gallery-mark gallery-${result}`}>{MARKS[result]}</span>}
        </p>
      )}
    </li>
  );
}

function Opener({ panel, id, title }: Pick<GalleryCard, 'id' | 'title'> & { readonly panel: GalleryPanel }) {
  const address = panel.state.value.addresses?.[id];
  if (address !== undefined) return <a href={address}>{title}</a>;
  return (
    <button type="button" onClick={() => void panel.attempt('open', { id })}>
      {title}
    </button>
  );
}
