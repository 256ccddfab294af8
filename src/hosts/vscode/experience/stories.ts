/** The panel of stories: the bank, one story, or a behavioral round. All that it shows is stored, so it holds only its place. */
import type * as vscode from 'vscode';
import * as v from 'valibot';
import { followUpPrompt, readFollowUp } from '../../../course/experience/interviewer.ts';
import { chooseFollowUps } from '../../../course/experience/points.ts';
import { chooseQuestions, DESIGN_MINUTES, isFinished, positionIn } from '../../../course/experience/round.ts';
import { principlesOf, starOf, titleOf, type Principle } from '../../../course/experience/stories.ts';
import { ROUNDS, STORIES, type BehavioralRound, type Story } from '../../../course/experience/work.ts';
import type { Pack } from '../../../course/pack/model.ts';
import { interviewGoal } from '../../../course/progress/preparation.ts';
import type { StoriesContract, StoriesState } from '../../../shared/contract/interview/experience.ts';
import { listed } from '../../../shared/util/text.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import { Disposables } from '../disposables.ts';
import type { PanelContent } from '../panels/content.ts';
import { ExperienceAnswers, type ShownWork } from './answers.ts';
import { Autosave } from './autosave.ts';
import { fullRoundName } from './choices.ts';
import type { ExperienceServices } from './services.ts';
import * as views from './story-views.ts';

const Place = v.fallback(v.object({ page: v.picklist(['bank', 'story', 'round']), at: v.number() }), {
  page: 'bank',
  at: 0,
});
type Place = v.InferOutput<typeof Place>;

const BANK: Place = { page: 'bank', at: 0 };

export async function openStories(
  services: ExperienceServices,
  saved: unknown,
): Promise<PanelContent<StoriesContract>> {
  return new StoriesContent(services, (await services.course.catalog()).packs, v.parse(Place, saved));
}

class StoriesContent implements PanelContent<StoriesContract> {
  readonly title: string;
  readonly onDidChange: vscode.Event<void>;
  readonly methods: PanelContent<StoriesContract>['methods'];
  private readonly services: ExperienceServices;
  private readonly principles: readonly Principle[];
  private readonly heading: string;
  private readonly disposables = new Disposables();
  private readonly changed: vscode.EventEmitter<void>;
  private readonly store: Autosave;
  private readonly answers: ExperienceAnswers;
  private place: Place;

  constructor(services: ExperienceServices, packs: readonly Pack[], place: Place) {
    this.services = services;
    this.principles = principlesOf(packs);
    this.heading = listed(packs.flatMap(({ interview }) => interview?.behavioral?.title ?? []));
    this.place = place;
    this.title = services.vscode.l10n.t('Behavioral questions');
    this.changed = this.disposables.add(new services.vscode.EventEmitter<void>());
    this.onDidChange = this.changed.event;
    // A story counts once it's saved, which is a moment after it's typed.
    this.disposables.add(services.next.onDidChange(() => this.changed.fire()));
    this.store = this.disposables.add(new Autosave(services));
    this.answers = this.disposables.add(
      new ExperienceAnswers(
        services,
        this.store,
        () => this.shown,
        () => this.changed.fire(),
      ),
    );
    const andState =
      <Params>(act: (params: Params) => unknown) =>
      async (params: Params) => {
        await act(params);
        return this.state();
      };
    this.methods = {
      ...this.answers.methods(() => this.state()),
      remove: andState(async () => (await this.answers.remove()) && this.show(BANK)),
      continue: () => services.next.open(),
      showBank: andState(() => this.show(BANK)),
      showStory: andState(({ at }) => this.show({ page: 'story', at })),
      showRound: andState(({ at }) => this.show({ page: 'round', at })),
      newStory: andState(({ principle }) => this.newStory(principle)),
      tag: andState(({ principle, isTagged }) =>
        this.store.change(STORIES, this.story.at, ({ principles }) => ({
          principles: setMembership(principles, principle, isTagged),
        })),
      ),
      begin: andState(({ withDesign }) => this.begin(withDesign)),
      retell: andState(({ at }) => this.retell(this.store.get(STORIES, at))),
      next: andState(({ step }) => this.next(step)),
      previewFollowUp: async () => followUpPrompt(this.round, positionIn(this.round)?.question ?? 0),
      lead: andState(({ step, model, seen }) => this.lead(step, model, seen)),
      dismiss: andState(({ step }) => this.dismiss(step)),
      handOver: andState(({ toDesign }) => this.handOver(toDesign)),
      mark: andState(({ point, isMarked }) => {
        const change = ({ marks }: Story | BehavioralRound) => ({ marks: setMembership(marks, point, isMarked) });
        if (this.place.page === 'story') this.store.change(STORIES, this.place.at, change);
        else this.changeRound(change(this.round));
      }),
      addToBank: andState(({ question }) => this.addToBank(question)),
    };
  }

  async state(): Promise<StoriesState> {
    const { vscode, next } = this.services;
    const [afterStories, afterRound] = await Promise.all([next.after('stories'), next.after('behavioral')]);
    const { place, principles, store, answers } = this;
    if (place.page === 'story')
      return {
        ...views.viewOfStory(vscode, this.story, principles),
        feedback: answers.feedbackOn(this.story),
        ...afterStories,
      };
    // The round may have been deleted in another window, or by a reset.
    const round = place.page === 'round' ? this.round : undefined;
    if (!round || round.asked.length === 0) {
      const bank = views.viewOfBank(vscode, principles, store.all(STORIES), store.all(ROUNDS));
      return {
        ...bank,
        heading: this.heading,
        fullRound: fullRoundName(vscode, principles[0]?.company),
        ...afterStories,
      };
    }
    const title = this.titleOf(round);
    const question = views.viewOfQuestion(vscode, round, () => store.all(STORIES));
    if (question) {
      const reading = answers.reader.state ?? { models: [], isReading: false, problem: null };
      const isLeading = round.model !== undefined;
      const canLead = positionIn(round)?.followUps === 0 && reading.models.length > 0;
      return { ...question, title, ...((isLeading || canLead) && { interviewer: { ...reading, isLeading } }) };
    }
    if (round.design === 'ahead') return { page: 'handover', title, minutes: DESIGN_MINUTES };
    return {
      page: 'review',
      title,
      ...afterRound,
      answers: views.viewOfAnswers(round, store.all(STORIES)),
      // The follow-ups that it would suggest have been asked.
      feedback: round.heard ? null : answers.feedbackOn(round),
    };
  }

  restoreData(): Place {
    return this.place;
  }

  /** @param part a `StoriesPart` */
  goTo(part: string): void {
    if (part === 'bank') this.show(BANK);
    else if (part === 'round' || part === 'full-round') this.begin(part === 'full-round');
    else this.show({ page: 'round', at: Number(part) });
    this.changed.fire();
  }

  dispose(): void {
    this.disposables.dispose();
  }

  private get story(): Story {
    return this.store.get(STORIES, this.atOf('story'));
  }

  private get round(): BehavioralRound {
    return this.store.get(ROUNDS, this.atOf('round'));
  }

  private atOf(page: Place['page']): number {
    if (this.place.page !== page)
      throw new UserError(this.services.vscode.l10n.t('The panel shows something else by now.'));
    return this.place.at;
  }

  private get shown(): ShownWork {
    const { at, page } = this.place;
    if (page === 'story') {
      const { story } = this;
      const { title, fields } = views.viewOfStory(this.services.vscode, story, []);
      return {
        shelf: STORIES,
        at,
        title: titleOf(story),
        fields: [title, ...fields],
        exchanges: views.exchangesOfStory(story),
      };
    }
    const { round } = this;
    return {
      shelf: ROUNDS,
      at,
      title: this.titleOf(round),
      fields: views.openFields(round),
      exchanges: views.exchangesOfRound(round),
    };
  }

  private titleOf({ design, asked }: BehavioralRound): string {
    const { vscode } = this.services;
    const company = this.principles.find(({ id }) => id === asked[0]?.principle)?.company;
    return design === undefined ? vscode.l10n.t('Behavioral round') : fullRoundName(vscode, company);
  }

  private show(place: Place): void {
    this.answers.leave();
    // A story that was only opened would stay in the bank as an empty draft.
    if (this.place.page === 'story' && isBlank(this.story) && this.story.changedAt > 0)
      this.store.remove(STORIES, this.place.at);
    this.place = place;
  }

  private newStory(principle: string | null): void {
    this.show({ page: 'story', at: this.store.newId(STORIES) });
    if (principle !== null) this.store.change(STORIES, this.place.at, () => ({ principles: [principle] }));
  }

  private begin(withDesign: boolean): void {
    const { vscode, progress } = this.services;
    const all = this.store.all(ROUNDS);
    const open = all.findLast((round) => !isFinished(round) && (round.design !== undefined) === withDesign);
    if (open && (open.step > 0 || !isBlank(open))) return this.show({ page: 'round', at: open.at });
    const asked = chooseQuestions(
      this.principles,
      interviewGoal(progress.current).company,
      all.filter((round) => round !== open),
    );
    if (asked.length === 0) throw new UserError(vscode.l10n.t('No loaded pack has behavioral questions.'));
    this.show({ page: 'round', at: this.store.newId(ROUNDS) });
    // Nothing was said in it, and its clock has run.
    if (open) this.store.remove(ROUNDS, open.at);
    this.changeRound({ asked, ...(withDesign && { design: 'ahead' }) });
  }

  private retell(story: Story): void {
    const { round } = this;
    const position = positionIn(round);
    if (position?.followUps !== 0 || views.openFields(round).some(({ text }) => text.trim() !== '')) return;
    this.answers.leave();
    const told = Object.entries(starOf(story)).map(([part, text]) => [`${position.question}/${part}`, text] as const);
    this.changeRound({ texts: { ...round.texts, ...Object.fromEntries(told) } });
  }

  private next(step: number): void {
    const { round } = this;
    const position = positionIn(round);
    if (!position || step !== round.step) return;
    const { question, followUps } = position;
    if (round.model === undefined) {
      const chosen = followUps === 0 && { [question]: chooseFollowUps(round.marks, question) };
      return this.goOn({ step: step + 1, followUps: { ...round.followUps, ...chosen } });
    }
    this.answers.reader.comment(round.model, followUpPrompt(round, question), (reply) => {
      const heard = readFollowUp(round, question, reply);
      if (!heard) throw new UserError(this.services.vscode.l10n.t("The language model didn't send a usable reply."));
      this.goOn({ step: step + 1, heard: { ...round.heard, [question]: heard } });
      this.changed.fire();
    });
  }

  private goOn(changes: Partial<BehavioralRound>): void {
    this.answers.leave();
    this.changeRound(changes);
  }

  private lead(step: number, model: string, seen: string): void {
    const position = positionIn(this.round);
    if (position?.followUps !== 0 || step !== this.round.step) return;
    this.answers.requireSeen(seen, followUpPrompt(this.round, position.question));
    this.changeRound({ model });
    this.next(step);
  }

  private dismiss(step: number): void {
    const { round } = this;
    const { question = 0 } = positionIn(round) ?? {};
    const heard = round.heard?.[question];
    if (step !== round.step) return;
    // The model hasn't read the last answer, which may have what it missed.
    const findings = heard?.findings.filter(({ outcome }) => outcome !== 'missing') ?? [];
    this.changeRound({
      model: undefined,
      ...(heard && { heard: { ...round.heard, [question]: { ...heard, findings } } }),
    });
    this.next(step);
  }

  private async handOver(toDesign: boolean): Promise<void> {
    const { round } = this;
    if (positionIn(round) || round.design !== 'ahead') return;
    if (toDesign) await this.services.openDesignRound(DESIGN_MINUTES);
    this.store.change(ROUNDS, round.at, () => ({ design: toDesign ? 'begun' : 'skipped' }) as const);
  }

  private addToBank(question: number): void {
    const { round } = this;
    const asked = round.asked[question];
    if (!asked) return;
    this.newStory(asked.principle);
    this.store.change(STORIES, this.place.at, () => ({ texts: starOf(round, `${question}/`) }));
  }

  private changeRound(changes: Partial<BehavioralRound>): void {
    this.store.change(ROUNDS, this.atOf('round'), () => changes);
  }
}

function isBlank({ texts }: Story | BehavioralRound): boolean {
  return Object.values(texts).every((text) => text.trim() === '');
}

function setMembership(ids: readonly string[], id: string, isOn: boolean): string[] {
  return [...ids.filter((other) => other !== id), ...(isOn ? [id] : [])];
}
