/** The state and the methods of a gallery: that of the simulators, or the map of the puzzles. */
import * as v from 'valibot';
import { MOTIFS } from './motifs.ts';
import type { PanelContract } from '../messaging/protocol.ts';
import { MainView } from '../simulation/views/main-view.ts';

export const GalleryCard = v.object({
  id: v.string(),
  title: v.string(),
  about: v.string(),
  /** Only a puzzle's card has a topic and a result. */
  topic: v.exactOptional(v.string()),
  result: v.exactOptional(v.picklist(['unsolved', 'solved', 'at-par'])),
  /** How many of a simulator's experiments are done. */
  experiments: v.exactOptional(v.object({ done: v.number(), of: v.number() })),
  /** A card with a motif shows it in place of a picture of its run. */
  motif: v.exactOptional(v.picklist(MOTIFS)),
  /** The simulators that share this card. */
  variants: v.exactOptional(v.array(v.object({ id: v.string(), title: v.string() }))),
  /** An incident shows its unsafe code instead of a picture. */
  code: v.exactOptional(v.string()),
});
export type GalleryCard = v.InferOutput<typeof GalleryCard>;

/** A moment of a run that shows what a card is about. */
export const CardPicture = v.object({ view: MainView, time: v.number() });
export type CardPicture = v.InferOutput<typeof CardPicture>;

export const galleryContract = {
  state: v.object({
    title: v.string(),
    intro: v.string(),
    sections: v.array(v.object({ title: v.string(), cards: v.array(GalleryCard) })),
    /** On a site, each card and variant is a link to this address, by its id. */
    addresses: v.exactOptional(v.record(v.string(), v.string())),
  }),
  methods: {
    /** Returns a card's picture, or null for a run with nothing to draw, or of a program. */
    picture: { params: v.object({ id: v.string() }), result: v.nullable(CardPicture), isConcurrent: true },
    open: { params: v.object({ id: v.string() }), result: v.null() },
  },
} as const satisfies PanelContract;
export type GalleryContract = typeof galleryContract;
