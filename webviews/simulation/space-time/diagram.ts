/**
 * The diagram on its canvas: chooses the visible part of the run, draws it after each change, and finds the item under
 * the pointer.
 */
import { effect, signal, untracked, type Signal } from '@preact/signals';
import { measureInFont } from '../../kit/pictures/text.ts';
import { describeCuts } from '../faults/descriptions.ts';
import { findPartitionSides } from '../faults/partitions.ts';
import { bookmarksOf } from '../branches/bookmarks.ts';
import type { SimulationModel } from '../model/model.ts';
import { CanvasPen } from './canvas-pen.ts';
import { NONE } from './columns.ts';
import type { DiagramHistory } from './history.ts';
import { eventAt } from './hits.ts';
import { findDestination, type NavigationMove } from './navigation.ts';
import { paint, placeOfEvent } from './painter.ts';
import { readPalette, watchTheme } from './palette.ts';
import type { Palette } from './pen.ts';
import { OF_SCREEN, type DrawnItems, type DiagramScene } from './scene.ts';
import {
  alongOf,
  clampViewport,
  centerViewport,
  fitToRun,
  LARGEST_SCALE,
  panViewport,
  plotOf,
  pointOf,
  fitToSpan,
  spanOf,
  zoomViewport,
  type TimeDirection,
  type Viewport,
} from './viewport.ts';

/** Below this width, time runs down. The names of lines are then above them and take no width. */
const NARROW = 560;
/** The initial scale, in pixels per event. */
const PIXELS_PER_EVENT = 7;
/** Initially, the present moment is at this share of the plot, because its causes matter more than its consequences. */
const OPENING_AT = 0.85;
/** The margins around the story of a failure, as a share of its length. */
const AROUND_STORY = 0.25;
/** While playing, the present moment stays before this share of the plot. */
const PLAYING_AT = 0.8;
/** A selected event that is closer to the edge than this moves to the center. */
const RIM = 16;
/** The visible range is stored after it has been still for this long, not in each frame of a movement. */
const REST_MS = 150;

export class Diagram {
  readonly view: Signal<Viewport> = signal({ orientation: 'down', width: 0, height: 0, lines: 1, start: 0, scale: 1 });
  /** The event under the pointer. */
  readonly hovered: Signal<number | null> = signal(null);
  private readonly model: SimulationModel;
  private readonly theme = signal(0);
  private palette: Palette | null = null;
  private drawn: DrawnItems = { marks: [], arrows: [], detailed: true };
  private frame: number | null = null;
  /** The state that was the latest in the last frame. */
  private drawnFor: object | null = null;
  /** Whether the last frame was skipped. Two in a row never are, or a busy run would have no diagram. */
  private leftOut = false;
  /** Whether the visible range follows the run. Panning and zooming turn this off. */
  private follows = true;
  private placedFor: DiagramHistory | null = null;
  private shownEvent: number | null = null;
  /** The event to which the panel is currently moving. Another key press continues from there. */
  private aim: number | null = null;

  constructor(model: SimulationModel) {
    this.model = model;
  }

  /** The latest known moment of the run. */
  get until(): number {
    const { head } = this.model.view.value;
    return Math.max(head.time, this.model.clock.value);
  }

  /** Starts drawing. @param host has the canvas's size and the theme's colors @returns stops it */
  attach(canvas: HTMLCanvasElement, host: HTMLElement): () => void {
    // For text on a canvas of the page, the browser first works out the styles of everything that has moved.
    const paper = canvas.transferControlToOffscreen();
    const resized = new ResizeObserver(([entry]) => {
      if (entry) this.resize(entry.contentRect.width, entry.contentRect.height);
    });
    resized.observe(host);
    const unwatch = watchTheme(() => {
      this.palette = null;
      this.theme.value += 1;
    });
    const stops = [
      effect(() => this.askForEvents()),
      effect(() => this.arrange()),
      effect(() => this.followSelection()),
      effect(() => this.followClock()),
      effect(() => this.rememberStretch()),
      effect(() => {
        if (this.model.playback.playing.value) this.follows = true;
      }),
      effect(() => {
        this.readInputs();
        this.frame ??= requestAnimationFrame(() => this.drawNext(paper, host));
      }),
    ];
    return () => {
      for (const stop of stops) stop();
      if (this.frame !== null) cancelAnimationFrame(this.frame);
      this.frame = null;
      unwatch();
      resized.disconnect();
    };
  }

  pan(pixels: number): void {
    this.move(panViewport(this.view.value, pixels, this.until));
  }

  /** @param along the position that doesn't move; by default, the center of the plot */
  zoom(factor: number, along?: number): void {
    const { along: first, length } = plotOf(this.view.value);
    this.move(zoomViewport(this.view.value, factor, along ?? first + length / 2, this.until));
  }

  fit(): void {
    this.move(fitToRun(this.view.value, this.until));
  }

  toStart(): void {
    this.move(clampViewport({ ...this.view.value, start: -Infinity }, this.until));
  }

  toEnd(): void {
    this.move(clampViewport({ ...this.view.value, start: Infinity }, this.until));
  }

  /** Centers the panel's current moment, and follows the run again. */
  toNow(): void {
    this.move(centerViewport(this.view.value, this.model.clock.value, this.until));
    this.follows = true;
  }

  /** Goes to an event. The whole panel then shows its moment. */
  select(event: number): void {
    this.aim = event;
    void this.model.pick(event).then(() => {
      if (this.aim === event) this.aim = null;
    });
  }

  step(move: NavigationMove): void {
    const { columns } = this.model.history.history;
    const target = findDestination(columns, this.aim ?? this.model.selectedEvent.value ?? NONE, move);
    if (target !== null) this.select(target);
  }

  /** The event at a point of the picture, or null. */
  eventAt(x: number, y: number): number | null {
    return eventAt(this.model.history.history.columns, this.view.value, this.drawn, x, y);
  }

  placeOf(event: number): { readonly x: number; readonly y: number } {
    const mark = this.drawn.marks.find(({ id }) => id === event);
    return mark ?? pointOf(this.view.value, ...placeOfEvent(this.scene(), event));
  }

  /** Everything to draw; by default, for the visible range. */
  scene(view: Viewport = this.view.value): DiagramScene {
    const { model } = this;
    const { history } = model.history;
    const { columns } = history;
    const { nodes } = model.view.value;
    const known = (event: number | null): number | null => (event !== null && event < columns.length ? event : null);
    const selected = known(model.selectedEvent.value);
    const reach =
      model.look.causes.value && selected !== null && !model.playback.playing.value
        ? history.causality.reachOf(selected)
        : null;
    return {
      history,
      view,
      ruler: measureInFont,
      limits: OF_SCREEN,
      names: nodes.map(({ name }) => name),
      now: model.clock.value,
      present: this.until,
      bookmarks: bookmarksOf(model.view.value).map(({ time }) => time),
      violations: model.view.value.violations,
      selected,
      hovered: known(this.hovered.value),
      reach,
      markOf: (type) => model.marks.of(type),
      describeCut: ({ links }) => {
        const cut = { ...model.view.value, cuts: [...links] };
        return { label: describeCuts(cut, (id) => model.nameOf(id)), groups: findPartitionSides(cut) };
      },
    };
  }

  paletteOf(host: HTMLElement): Palette {
    this.palette ??= readPalette(host);
    return this.palette;
  }

  private move(view: Viewport): void {
    this.follows = false;
    this.view.value = view;
  }

  /**
   * While the run plays, the diagram leaves out the frame in which the panel shows a new state, because drawing both
   * takes too long.
   */
  private drawNext(paper: OffscreenCanvas, host: HTMLElement): void {
    const { cursor } = this.model.view.peek();
    const isNew = cursor !== this.drawnFor;
    this.drawnFor = cursor;
    if (isNew && !this.leftOut && this.model.playback.playing.peek()) {
      this.leftOut = true;
      this.frame = requestAnimationFrame(() => this.drawNext(paper, host));
      return;
    }
    this.leftOut = false;
    this.frame = null;
    this.draw(paper, host);
  }

  private draw(canvas: OffscreenCanvas, host: HTMLElement): void {
    const { width, height } = this.view.value;
    const context = canvas.getContext('2d');
    if (context === null || width < 1 || height < 1) return;
    const ratio = window.devicePixelRatio;
    const [across, down] = [Math.round(width * ratio), Math.round(height * ratio)];
    if (canvas.width !== across || canvas.height !== down) Object.assign(canvas, { width: across, height: down });
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    this.drawn = paint(new CanvasPen(context, this.paletteOf(host)), this.scene());
  }

  /** Subscribes to everything on which the picture depends. */
  private readInputs(): void {
    const { model } = this;
    void [this.view.value, this.hovered.value, this.theme.value, model.history.revision.value, model.clock.value];
    void [model.selectedEvent.value, model.look.causes.value, model.playback.playing.value];
    const { nodes, head, branch, notebook, violations } = model.view.value;
    void [nodes, head, branch, notebook, violations];
  }

  private askForEvents(): void {
    const { branch, nodes, head } = this.model.view.value;
    untracked(() => this.model.history.require({ branch, nodes: nodes.length, length: head.eventCount }));
  }

  private resize(width: number, height: number): void {
    if (width > 0 && height > 0) this.reshape({ ...this.view.value, width, height });
  }

  /** Applies the chosen orientation and the number of lines. For another run, it starts from scratch. */
  private arrange(): void {
    const { model } = this;
    void [model.look.orientation.value, model.history.revision.value, model.view.value.head];
    untracked(() => this.reshape(this.view.value));
  }

  /** Applies another size, orientation or number of lines, and keeps the visible range as far as possible. */
  private reshape(view: Viewport): void {
    const { model } = this;
    const { history } = model.history;
    const orientation = model.look.orientation.value;
    if (view.width === 0) return;
    const before = this.view.value;
    const wanted: Viewport = {
      ...view,
      orientation: orientation === 'auto' ? orientationFor(view) : orientation,
      lines: Math.max(1, history.columns.nodes + (history.columns.hasNetworkLine ? 1 : 0)),
    };
    if (this.placedFor !== history && history.columns.length > 0) {
      this.placedFor = history;
      this.view.value = this.opening(wanted);
    } else if (
      wanted.width !== before.width ||
      wanted.height !== before.height ||
      wanted.orientation !== before.orientation ||
      wanted.lines !== before.lines
    ) {
      const scale = before.width === 0 ? before.scale : (before.scale * plotOf(wanted).length) / plotOf(before).length;
      this.view.value = clampViewport({ ...wanted, scale }, this.until);
    }
  }

  /**
   * The range that was visible last. If there is none, a range around the current moment in which single events are
   * distinguishable, or the whole run if it is short.
   */
  private opening(view: Viewport): Viewport {
    const { until, model } = this;
    const stretch = model.look.stretch.value;
    if (stretch !== null) {
      this.shownEvent = stretch.event;
      return clampViewport(fitToSpan(view, stretch), until);
    }
    const told = model.view.value.violations.flatMap(({ story }) => story?.events.map(({ time }) => time) ?? []);
    if (told.length > 1) {
      const [from, to] = [Math.min(...told), Math.max(...told)];
      const margin = (to - from) * AROUND_STORY;
      return clampViewport(fitToSpan(view, { from: from - margin, to: to + margin }), until);
    }
    const whole = fitToRun(view, until);
    const scale = Math.max(whole.scale, (model.view.value.head.eventCount * PIXELS_PER_EVENT) / Math.max(1, until));
    const opened = { ...whole, scale: Math.min(LARGEST_SCALE, scale) };
    return clampViewport(
      { ...opened, start: model.clock.value - (plotOf(opened).length * OPENING_AT) / opened.scale },
      until,
    );
  }

  /** Keeps the selected event visible, no matter where it was selected. */
  private followSelection(): void {
    const event = this.model.selectedEvent.value;
    const { columns } = this.model.history.history;
    void this.model.history.revision.value;
    untracked(() => {
      if (this.model.playback.playing.value || event === null || event >= columns.length || event === this.shownEvent)
        return;
      this.shownEvent = event;
      this.reveal(columns.timeOf(event));
    });
  }

  private followClock(): void {
    const time = this.model.clock.value;
    untracked(() => {
      const view = this.view.value;
      if (!this.model.playback.playing.value || !this.follows || view.width === 0) return;
      const { along, length } = plotOf(view);
      const at = alongOf(view, time);
      if (at > along + length * PLAYING_AT || at < along)
        this.view.value = clampViewport({ ...view, start: time - (length * PLAYING_AT) / view.scale }, this.until);
    });
  }

  private rememberStretch(): (() => void) | undefined {
    const { model } = this;
    const view = this.view.value;
    if (model.playback.playing.value || this.placedFor !== model.history.history) return undefined;
    const rest = setTimeout(() => (model.look.stretch.value = { ...spanOf(view), event: this.shownEvent }), REST_MS);
    return () => clearTimeout(rest);
  }

  private reveal(time: number): void {
    const view = this.view.value;
    if (view.width === 0) return;
    const { along, length } = plotOf(view);
    const at = alongOf(view, time);
    if (at < along + RIM || at > along + length - RIM) this.view.value = centerViewport(view, time, this.until);
  }
}

function orientationFor({ width, height }: Viewport): TimeDirection {
  return width < NARROW || height > width ? 'down' : 'right';
}
