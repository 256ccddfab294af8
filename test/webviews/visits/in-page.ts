/** These functions run in the page. Each travels there as text, so it can use nothing outside of itself. */

declare global {
  interface Window {
    /** The ids of the requests that the extension has yet to answer. */
    unanswered: Set<number>;
    /** Runs the timers that were set for at most this many milliseconds, and returns how many there were. */
    runTimers: (maxDelay: number) => number;
  }
}

/** Stops the clocks. From now on a delay ends only when the visit says so, however slow the machine is. */
export function prepare(): void {
  Date.now = performance.now = () => 0;
  const timers = new Map<number, { run: () => void; delay: number; repeats: boolean }>();
  const { setTimeout: setRealTimer, clearTimeout: clearRealTimer } = window;
  // The ids are negative, so that they differ from the ids of timers that are already running.
  let lastId = 0;
  const setter =
    (repeats: boolean) =>
    (run: () => void, delay = 0) => {
      timers.set(--lastId, { run, delay, repeats });
      // Axe waits for timers without a delay in the middle of an audit.
      if (delay === 0) setRealTimer(() => window.runTimers(0));
      return lastId;
    };
  const clear = (id: number) => timers.delete(id) || clearRealTimer(id);
  Object.assign(window, {
    setTimeout: setter(false),
    setInterval: setter(true),
    clearTimeout: clear,
    clearInterval: clear,
  });
  window.runTimers = (maxDelay) => {
    const due = [...timers].filter(([, { delay }]) => delay <= maxDelay).sort(([, a], [, b]) => a.delay - b.delay);
    for (const [id, { run, repeats }] of due) if (repeats ? timers.has(id) : timers.delete(id)) run();
    return due.length;
  };
}

/** Scrolls a control into view, and returns its center, or null if something else is there. */
export function centerOf(control: Element): { x: number; y: number } | null {
  control.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
  const { left, top, width, height } = control.getClientRects()[0]!;
  const [x, y] = [left + width / 2, top + height / 2];
  return control.contains(document.elementFromPoint(x, y)) ? { x, y } : null;
}

/** What the mouse clicks in place of a button that only stands for a part of the picture. */
export function drawnFor(control: Element): Element {
  const selector = control.matches('.target-drawn') && (control as HTMLElement).dataset['for'];
  return selector ? control.closest('.main-picture')!.querySelector(selector)! : control;
}

/** The control whose name is this one, or else begins like it. A name with a leading dot is a selector. */
export function findControl(name: string): Element {
  const controls =
    'a, button, vscode-button, summary, input, select, textarea, [role=button], [role=option], [role=application][aria-label], [data-box]';
  const all = [
    ...(document.querySelector('dialog') ?? document).querySelectorAll(name.startsWith('.') ? name : controls),
  ].filter((control) => control.checkVisibility());
  const nameOf = (control: Element): string =>
    (control.ariaLabel ?? ((control as HTMLInputElement).labels?.[0] ?? control).textContent)
      .replace(/^\W+/, '')
      .trim();
  const found = name.startsWith('.')
    ? all[0]
    : (all.find((control) => nameOf(control) === name) ?? all.find((control) => nameOf(control).startsWith(name)));
  if (!found) throw new Error(`There is no "${name}", only: ${all.map(nameOf).join(' | ')}`);
  return found;
}

/** The drawings whose parts are listed. */
export interface Shown {
  /** Whether to list the whiteboard's tools, and not only its boxes. */
  readonly showsBoard?: boolean | undefined;
  /** Whether to list the shapes of the network view. */
  readonly showsNetwork?: boolean | undefined;
}

/** The page as lines of text, once it has come to rest. Positions are left out, because they depend on fonts. */
export async function outline({ showsBoard, showsNetwork }: Shown): Promise<readonly string[]> {
  const CONTROL = 'a, button, vscode-button, input, select, textarea, progress, img, [role=button]';
  const INLINE = 'span, strong, b, em, code, kbd, td, th, dt, dd, label *';
  /**
   * An element's first class names it, and the others tell its state. These classes tell a state even when they come
   * first.
   */
  const STATE = /outdated|complaint|changed|first$|miss$|holds|fails|^run-|^legend-(cut|changed)/;
  const DATA = /^(chosen|direction|emphasis|fails|fate|fault|later|playing|problem|state|tone)$/;
  const LOADING =
    'head > script[src]:not([data-loaded]), .whiteboard-frame[aria-busy=true], .diagram-figure[aria-busy=true], .figure-status, .picture-placeholder.muted';
  const tidy = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

  /**
   * Whether the outline lists this style. A main view says a lot through columns and shares, but its pixels depend on
   * fonts.
   */
  function isToldStyle(element: HTMLElement, name: string): boolean {
    // The player's styles are the measured heights of its picture.
    if (element.matches('.player')) return false;
    if (!element.closest('.main-picture')) return name.startsWith('--');
    return /^(--|width|left|grid-column-start)/.test(name) && !element.style.getPropertyValue(name).includes('px');
  }

  function notesOn(element: HTMLElement): readonly string[] {
    const field = element as HTMLInputElement;
    const flags = ['checked', 'disabled', 'readOnly', 'open'].filter((flag) => Reflect.get(element, flag) === true);
    const aria = ['pressed', 'expanded', 'current', 'selected', 'disabled', 'invalid', 'busy', 'valuetext']
      .map((name) => [name, element.getAttribute(`aria-${name}`) ?? 'false'])
      .flatMap(([name, value]) => (value === 'false' ? [] : [value === 'true' ? name : `${name} ${value}`]));
    const options = element instanceof HTMLSelectElement ? [...element.options] : [];
    return [
      element.matches('input') ? field.type : element.role === 'button' ? '' : element.role,
      element.ariaLabel,
      element.getAttribute('alt'),
      element.title,
      element.matches('input:not([type=radio], [type=checkbox]), textarea') && `= ${field.value}`,
      element.matches('progress[value]') && `= ${field.value}`,
      element.matches('[min], [max]') && `${element.getAttribute('min') ?? ''}..${element.getAttribute('max') ?? ''}`,
      options.map(({ text, selected, disabled }) => `${selected ? '*' : disabled ? '-' : ''}${text}`).join('|'),
      ...flags,
      ...aria,
      ...Object.entries(element.dataset)
        .filter(([name, value]) => DATA.test(name) && value !== 'plain')
        .map(([name, value]) => (value === 'true' ? name : `${name} ${value}`)),
      element.getAttribute('appearance') === 'primary' && 'primary',
      element.matches('section.visually-hidden, p.visually-hidden:not([aria-live])') && 'unseen',
      ...[...element.classList]
        .filter(
          (name, index) =>
            STATE.test(name) ||
            (index > 0 &&
              !/^(small|muted|flowing|cluster-(line|columns)|card|node-box|record|prose|option-label|chip-\w+|option-text|order-text|question-\w+)$/.test(
                name,
              )),
        )
        .map((name) => `.${name}`),
      ...[...element.style]
        .filter((name) => isToldStyle(element, name))
        .map((name) => `${name} ${element.style.getPropertyValue(name).slice(0, 5)}`),
    ].filter((note) => typeof note === 'string' && note !== '') as string[];
  }

  function figureOf(figure: Element): string {
    const { ariaLabel, classList } = figure;
    const state = classList.contains('lit') ? ' | lit' : classList.contains('selected') ? ' | selected' : '';
    return `\n[on the whiteboard: ${ariaLabel}${state}]\n${showsBoard ? signsOf(figure) : ''}`;
  }

  /** The words and the marked shapes of a drawing. */
  function signsOf(drawing: Element): string {
    const signs = [...drawing.querySelectorAll<HTMLElement>('svg :not(.lucide)')].flatMap((part) => {
      const notes = notesOn(part).join('; ');
      const words = part.matches('text, title') ? part.textContent : '';
      return notes === '' ? words || [] : `${words || (part.classList[0] ?? '')} {${notes}}`;
    });
    return signs.length > 0
      ? `\n${(drawing.matches('svg') && drawing.ariaLabel) || 'drawn'}: ${signs.join(' · ')}\n`
      : '';
  }

  /** Lists the network's shapes without their labels, because fonts decide which labels have room. */
  function shapesOf(network: Element): string {
    const shapes = network.querySelectorAll<HTMLElement>(
      '.network-region, .network-link, .gap, .network-node, .message-wire',
    );
    const lines = [...shapes].map(({ classList, dataset }) => {
      const marks = Object.entries(dataset).map(([name, value]) => `${name} ${value}`);
      return `\ndrawn: ${classList[0]} {${marks.sort().join('; ')}}\n`;
    });
    return lines.join('');
  }

  /** Returns a node's visible text. Blocks begin and end with a line break. */
  function textOf(node: Node): string {
    if (node instanceof Text) return node.data.replaceAll('\n', ' ');
    const element = node as HTMLElement;
    if (!(node instanceof Element) || !element.checkVisibility() || element.matches('iframe')) return '';
    if (element.matches(showsBoard ? '.react-flow' : '.board'))
      return [...element.querySelectorAll('.react-flow__node')].map(figureOf).join('');
    if (element.matches('.network')) return showsNetwork ? shapesOf(element) : '';
    if (element.matches(':is(.main-picture, .solution-figure) svg')) return signsOf(element);
    if (element.matches('svg')) return [...element.querySelectorAll('[role]')].map(textOf).join('');
    const notes = notesOn(element).join('; ');
    const inside = element.matches('select') ? '' : [...element.childNodes].map(textOf).join('');
    if (element.matches(CONTROL)) {
      const control = `[${[tidy(inside), notes].filter(Boolean).join(' | ')}]`;
      return element.closest('p, label, td') ? control : `\n${control}\n`;
    }
    const own = `${/^H\d$/.test(element.tagName) ? `${element.tagName}: ` : ''}${inside}`;
    const noted = notes === '' ? own : inside.includes('\n') ? `{${notes}} ${own}` : `${own} {${notes}}`;
    if (element.matches('kbd, .legend > *')) return element.matches('kbd') ? `${noted} ` : `\n${noted}\n`;
    if (element.matches('td, th, dt')) return `${noted} ¦ `;
    return element.matches(INLINE) ? noted : `\n${noted}\n`;
  }

  function read(): string {
    const focused = document.activeElement!;
    const name = focused.ariaLabel ?? ((focused as HTMLInputElement).labels?.[0] ?? focused).textContent;
    const focus = focused === document.body ? '' : `focus: ${tidy(name)}`;
    return `${textOf(document.getElementById('root')!)}\n${focus}`;
  }

  const nextMessage = () => new Promise((resolve) => addEventListener('message', resolve, { once: true }));

  /** Waits for answers, and runs what a panel puts off for a moment, such as effects. */
  async function readWhenIdle(): Promise<string> {
    do await (window.unanswered.size > 0 ? nextMessage() : scheduler.postTask(() => {}));
    while (window.unanswered.size > 0 || window.runTimers(200) > 0);
    return read();
  }

  const isLoading = (): boolean => document.querySelector(LOADING) !== null;
  let text = await readWhenIdle();
  for (let before = ''; text !== before || isLoading();) {
    await new Promise(requestAnimationFrame);
    [before, text] = [text, await readWhenIdle()];
  }
  return text
    .split('\n')
    .map((line) => tidy(line).replace(/ ¦$/, ''))
    .filter((line) => line !== '' && !/^\{(status|row|cell)\}$|^¦$/.test(line));
}

/** A drawing's elements, one to a line. */
export function markupOf(drawing: Element): string {
  const lineOf = (element: Element, depth: number): readonly string[] => {
    const attributes = [...element.attributes]
      .filter(({ name }) => !/^(aria-|data-|role|title|type)/.test(name))
      .map(({ name, value }) => `${name}=${value.replaceAll(/-?\d+\.\d+(e-\d+)?/g, (n) => String(+(+n).toFixed(2)))}`);
    const text = element.children.length === 0 ? element.textContent : '';
    return [
      `${' '.repeat(depth)}${[element.localName, ...attributes.sort(), text].join(' ').trimEnd()}`,
      ...[...element.children].flatMap((child) => lineOf(child, depth + 1)),
    ];
  };
  return `${lineOf(drawing, 0).join('\n')}\n`;
}
