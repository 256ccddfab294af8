/** What the crawl does and looks for in a page. The function runs there, so it can use nothing from outside. */
export function installVisitor() {
  const PATIENCE_MS = 90_000;
  const PICTURES = ':is([aria-label=Picture], [aria-label="Other pictures"]) button';
  /** Each entry has the step at which it was first seen. */
  const faults = new Map();

  const all = (selector, within = document) =>
    [...within.querySelectorAll(selector)].filter((each) => each.checkVisibility());
  const words = (node) => node.textContent.replace(/\s+/g, ' ').trim();
  const box = (element) => element.getBoundingClientRect();
  const isInSight = (element) => box(element).bottom > 0 && box(element).top < innerHeight;
  const button = (name, within) =>
    all('button, vscode-button', within).find(
      (each) => name.test(each.ariaLabel ?? words(each)) && !each.disabled && each.ariaDisabled !== 'true',
    );
  const frame = () => new Promise(requestAnimationFrame);
  const enter = (field, value, event = 'input') =>
    field && Object.assign(field, { value }).dispatchEvent(new Event(event, { bubbles: true }));

  const awaited = () => [
    ...Array.from(window.unanswered, (id) => `request ${id}`),
    ...all('vscode-button:not(:defined), [aria-busy=true]').map(
      ({ localName, className }) => `${localName}.${className}`,
    ),
    ...all('p.muted, p.loading')
      .filter(isInSight)
      .map(words)
      .filter((text) => /^(Loading|Preparing|Running).*…$/.test(text)),
  ];

  async function settle() {
    const end = performance.now() + PATIENCE_MS;
    for (let quiet = 0; quiet < 3; quiet = awaited().length > 0 ? 0 : quiet + 1) {
      if (performance.now() > end) throw new Error(`It never loads: ${awaited().join(', ')}`);
      await frame();
      (button(/^Skip( the animation)?$/)?.closest('.turn') ?? all('.play[aria-label=Pause]')[0])?.click();
    }
  }

  function* errorsIn(within) {
    const notices = all(
      '.banner-error, .complaint, .figure-status, .picture-placeholder, #root > p[role=alert]',
      within,
    );
    yield* notices.map(words).filter((text) => !/^$|…$|^This was cancel/.test(text));
    for (const texts = document.createTreeWalker(within, NodeFilter.SHOW_TEXT); texts.nextNode();) {
      const { data, parentElement: parent } = texts.currentNode;
      const junk = parent.closest('.prose')
        ? /Internal error|Cannot read/
        : /Internal error|Cannot read|\bundefined\b|\bNaN\b|\[object/;
      if (junk.test(data) && parent.checkVisibility() && !parent.closest('code, textarea')) yield words(parent);
    }
  }

  function isBlank(picture) {
    const isInk = (each) =>
      !each.closest('.pane-label, .pane-foot, figcaption, .visually-hidden') &&
      box(each).width + box(each).height > 8 &&
      (each.matches('svg :not(g), canvas') || each.naturalWidth || (each.children.length === 0 && words(each)));
    return (
      !picture.closest('figure')?.querySelector('.figure-status') &&
      (box(picture).height < 24 || !all('*', picture).some(isInk))
    );
  }

  async function look(step, within = document.body) {
    await settle();
    const { scrollWidth, clientWidth } = document.documentElement;
    const pictures = all('.pane, .picture-area, .figure-holder, [data-picture], .diagram-figure', within).filter(
      isInSight,
    );
    const found = [
      ...errorsIn(within).map((text) => `on screen: ${text.slice(0, 200)}`),
      ...pictures.filter(isBlank).map(({ className }) => `blank: ${className}`),
      ...(scrollWidth > clientWidth ? [`the page overflows by ${scrollWidth - clientWidth} px`] : []),
    ];
    for (const fault of found) if (!faults.has(fault)) faults.set(fault, step);
  }

  /** @returns false if there is no such element */
  async function press(element, step, within) {
    if (!element) return false;
    element.click();
    await look(step, within);
    return true;
  }

  function expect(selector, what) {
    if (all(selector).length === 0)
      faults.set(`${what} never came`, `buttons: ${all('button, vscode-button').map(words).join(' | ')}`);
  }

  async function views(step) {
    const choices = () => all(`${PICTURES}, [role=tab]`);
    for (const name of choices().map(words))
      await press(
        choices().find((each) => words(each) === name),
        `${step}, ${name}`,
      );
  }

  async function story(step, within) {
    for (
      let page = 2;
      page < 60 && (await press(button(/^(Next|Skip the question)$/, within), `${step}, page ${page}`, within));
      page++
    );
  }

  async function figures(step) {
    for (const figure of all(
      'figure.figure, .diagram-figure, .scenario-block, [data-picture], :has(> .picture-placeholder)',
    )) {
      const name = `${step} ${figure.dataset.target ?? figure.dataset.picture ?? figure.className}`;
      figure.scrollIntoView({ block: 'center', behavior: 'instant' });
      await look(name, figure);
      await press(button(/^Run$/, figure), `${name}, run`, figure);
      await story(name, figure);
    }
  }

  async function fillIn() {
    all('.question input[name=option]')[0]?.click();
    enter(all('.number-answer input, .written textarea')[0], '1');
    await settle();
  }

  const visits = {
    page: () => figures('figure'),

    async scene() {
      await story('story');
      await views('at the end');
    },

    /** Goes to the first question. */
    async prediction() {
      for (let page = 1; page < 60 && !button(/^Answer$/); page++) await press(button(/^Next$/), `page ${page}`);
      expect('.telling fieldset', 'a question');
    },

    async simulator() {
      const presets = () => all('select[aria-label=Preset]')[0];
      for (const [index, name] of (presets() ? [...presets().options].map(words) : ['its only preset']).entries()) {
        if (index > 0) enter(presets(), presets().options[index].value, 'change');
        await look(name);
        button(/^Play$/)?.click();
        for (let frames = 0; frames < 20; frames++) await frame();
        await look(`${name}, played`);
        await views(name);
        await press(button(/^Settings$/), `${name}, Settings`);
        await press(button(/^Details$/), `${name}, Details`);
        await views(`${name}, Details`);
        for (const back of [all('[role=tab]')[0], all(PICTURES)[0], button(/^Details$/)]) await press(back, name);
      }
    },

    async puzzle() {
      for (let hints = 0; hints < 9 && (await press(button(/^Hint$/), 'hint')); hints++);
      await press(button(/^Show a solution$/) ?? all('[aria-label=Moves] [aria-disabled=false]')[0], 'played');
      const replay = () => button(/^(Replay on the fixed system|Compare with the original)$/);
      if (!replay()) await press(button(/^Other ways on$/), 'ways');
      await press(replay(), 'replayed');
      await views('played');
    },

    async question() {
      await figures('unanswered');
      await press(button(/^Type it$/), 'typing');
      await fillIn();
      for (const name of [
        /: Step$/,
        /^Hint$/,
        /^Next hint$/,
        /^(Show the bad order|Run it)$/,
        /^Fix the code$/,
        /^Hint$/,
      ])
        await press(button(name), 'flow question');
      await press(button(/^Check the flow$/), 'checked');
      await press(button(/^(Check answer|Compare( with the solution)?|Show the solution)$/), 'answered');
      expect('.feedback', 'feedback');
      await press(button(/^Record \d/), 'marked');
      for (let asked = 0; asked < 6 && (await press(button(/^Show a good answer$/), 'follow-up')); asked++);
      for (const details of all('.feedback details')) details.open = true;
      await look('solution');
      await figures('answered');
    },

    async assessment() {
      for (let turn = 1; turn < 99 && all('[aria-label=Results] h2').length === 0; turn++) {
        await figures(`question ${turn}`);
        await fillIn();
        await press(button(/^Answer$/), `question ${turn}`);
      }
      expect('[aria-label=Results] h2', 'the result');
    },
  };

  window.look = (step) => look(step).then(() => Array.from(faults, ([fault, at]) => `[${at}] ${fault}`));
  window.visit = (name) =>
    look('opened')
      .then(visits[name])
      .then(() => window.look('at the end'));
}
