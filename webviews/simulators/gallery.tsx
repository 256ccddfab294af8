/** A card for each simulator, with a picture that its own view draws. */
import { signal } from '@preact/signals';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { SimulatorCard, SimulatorPicture, SimulatorsContract } from '../../src/shared/contract/simulators.ts';
import type { Panel } from '../kit/panel.tsx';
import { MainPicture } from '../simulation/views/main-picture.tsx';

type GalleryPanel = Panel<SimulatorsContract>;

/** The first picture waits for the simulations to load. */
const TIMEOUT_MS = 120_000;

export function Gallery({ panel }: { readonly panel: GalleryPanel }) {
  return (
    <main class="gallery">
      <h1>Simulators</h1>
      <p class="muted">
        Each runs the real algorithm. Click its picture to send requests, crash servers and cut the network.
      </p>
      {panel.state.value.sections.map(({ title, simulators }) => (
        <section key={title} aria-label={title}>
          <h2>{title}</h2>
          <ul>
            {simulators.map((simulator) => (
              <Card key={simulator.id} panel={panel} simulator={simulator} />
            ))}
          </ul>
        </section>
      ))}
    </main>
  );
}

/** Its picture loads when it comes near the window. */
function Card({
  panel,
  simulator: { id, title, about },
}: {
  readonly panel: GalleryPanel;
  readonly simulator: SimulatorCard;
}) {
  const card = useRef<HTMLLIElement>(null);
  const [picture, setPicture] = useState<SimulatorPicture | null>(null);
  useLayoutEffect(() => {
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
  }, [id]);
  return (
    <li ref={card} class="simulator">
      <div class="simulator-picture" inert>
        {picture && <MainPicture view={picture.view} time={signal(picture.time)} />}
      </div>
      <button type="button" onClick={() => void panel.attempt('open', { id })}>
        {title}
      </button>
      <p class="muted">{about}</p>
    </li>
  );
}
