/**
 * What the scripts of a static site hand to its pages. A page that is opened from a folder can't fetch anything, so each
 * script adds its part to `globalThis.siteParts`. The same version wrote them, so there is nothing to validate.
 */
import type { CardPicture, GalleryCard } from '../course/gallery.ts';

export interface SitePart {
  /** Modules of the engine, as in a saved page. One part also names the host among them. */
  readonly modules?: Readonly<Record<string, string>>;
  readonly host?: string;
  /** The simulator's data, which only the host reads. */
  readonly simulator?: unknown;
  /** The simulator's own page, and that of each experiment that it offers. */
  readonly pages?: readonly SitePage[];
  readonly gallery?: SiteGallery;
}

export interface SitePage {
  /** The page's path in the site. */
  readonly file: string;
  readonly title: string;
  /** The experiment with which its simulator opens. */
  readonly experiment?: string;
}

export interface SiteGallery {
  readonly title: string;
  readonly intro: string;
  readonly sections: readonly { readonly title: string; readonly cards: readonly SiteCard[] }[];
  /** Each simulator's page, by its id. */
  readonly addresses: Readonly<Record<string, string>>;
}

export interface SiteCard {
  readonly card: GalleryCard;
  /** The card's picture, or null if it has a motif instead. */
  readonly picture: CardPicture | null;
  /** The keys under which its experiments are ticked. */
  readonly ticks: readonly string[];
}

/** The experiments that a visitor has done. */
export interface Ticks {
  has(key: string): boolean;
  add(key: string): void;
}
