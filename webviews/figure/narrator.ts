/** Leads through a scene's pages. It never moves by itself, and only an answer leads past a question. */
import { batch, computed, signal } from '@preact/signals';
import { narrationOf, withAnswer } from '../../src/shared/contract/scene-questions.ts';
import type { Moment } from '../../src/shared/contract/simulation.ts';
import type { SimulationModel } from '../simulation/model.ts';
import { momentsOf, placeIn } from '../simulation/moments.ts';
import { pagesOf, type Page } from './pages.ts';

/** What the main button does. `rest` plays a scene that tells nothing after its start, and `try` shows the controls. */
export type Move = 'skip' | 'answer' | 'play' | 'next' | 'rest' | 'try' | 'rewind';

export class Narrator {
  private readonly model: SimulationModel;
  private readonly moments: readonly Moment[];
  private isAnswering = false;
  readonly pages: readonly Page[];
  readonly at = signal(0);
  /** Whether the controls have taken the story's place. */
  readonly isTrying = signal(false);
  readonly page = computed(() => this.pages[this.at.value]!);
  /** What the learner has chosen, but not yet submitted. */
  readonly draft = signal<readonly number[]>([]);
  /** The answer to the page's question. */
  readonly given = computed(() => this.answerOn(this.page.value));
  /** For a scene without moments, its goal. */
  readonly text = computed(() => {
    const moment = this.moments[this.page.value.moment];
    return moment ? narrationOf([moment]) : (this.model.view.value.scene?.goal ?? '');
  });
  readonly move = computed((): Move => {
    const { player, view } = this.model;
    if (this.isTrying.value) return 'rewind';
    if (player.traveling.value) return 'skip';
    if (this.isOpen(this.page.value)) return 'answer';
    const next = this.pages[this.at.value + 1];
    if (next) return next.moment > this.page.value.moment ? 'play' : 'next';
    if (view.value.scene?.playground) return 'try';
    return this.moments.length < 2 && view.value.cursor.step < view.value.head.step ? 'rest' : 'rewind';
  });

  /** A page that was hidden continues at the moment that its run has reached. */
  constructor(model: SimulationModel) {
    this.model = model;
    this.moments = momentsOf(model.view.value);
    this.pages = pagesOf(this.moments);
    this.isTrying.value = model.view.value.isTrying === true;
    const reached = placeIn(model.view.value).at;
    const isOver = reached === this.moments.length - 1 && !this.pages.some((page) => this.isOpen(page));
    this.at.value = isOver ? this.pages.length - 1 : this.pages.findIndex(({ moment }) => moment >= reached);
  }

  forward(): void {
    const { player, view } = this.model;
    const next = this.at.value + 1;
    switch (this.move.value) {
      case 'skip':
        return player.arrive();
      case 'answer':
        return void this.answer();
      case 'play':
        return player.travel(this.moments[this.pages[next]!.moment]!, () => this.turnTo(next));
      case 'next':
        return this.turnTo(next);
      case 'rest':
        return player.travel({ time: view.value.head.time, target: { step: view.value.head.step } });
      case 'try':
        return this.tryControls();
      case 'rewind':
        return this.returnTo(0);
    }
  }

  tryControls(): void {
    this.model.player.stop();
    this.isTrying.value = true;
  }

  /** From the way to the next page, it leads to the one that is still shown. */
  back(): void {
    const staysOnPage = this.isTrying.value || this.model.player.traveling.value;
    this.returnTo(staysOnPage ? this.at.value : Math.max(0, this.at.value - 1));
  }

  private async answer(): Promise<void> {
    const page = this.page.value;
    const chosen = this.draft.value;
    if (page.kind === 'text' || chosen.length === 0 || this.isAnswering) return;
    this.isAnswering = true;
    const isKept = await this.model.amend(({ notebook }) => withAnswer(notebook, page.id, chosen));
    this.isAnswering = false;
    if (isKept && this.page.value === page) this.forward();
  }

  private returnTo(page: number): void {
    this.model.goTo(this.moments[this.pages[page]!.moment]?.target ?? { step: 0 });
    this.turnTo(page);
  }

  private turnTo(page: number): void {
    batch(() => {
      this.isTrying.value = false;
      this.at.value = page;
      this.draft.value = [];
    });
  }

  private isOpen(page: Page): boolean {
    return page.kind === 'question' && this.answerOn(page) === undefined;
  }

  private answerOn(page: Page): readonly number[] | undefined {
    return page.kind === 'text' ? undefined : this.model.view.value.notebook.answers[page.id];
  }
}
