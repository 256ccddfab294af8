/** Text that was typed into a form but not sent. It is stored with the layout, so it survives the page. */
import type { Signal } from '@preact/signals';

/** The texts of fields, by field name. */
export type Texts = Readonly<Record<string, string>>;

/** The texts of a single form. Fields with their default value aren't stored. */
export class FormDraft {
  private readonly drafts: Signal<Readonly<Record<string, Texts>>>;
  private readonly form: string;

  /** @param drafts of all forms, by name */
  constructor(drafts: Signal<Readonly<Record<string, Texts>>>, form: string) {
    this.drafts = drafts;
    this.form = form;
  }

  get texts(): Texts {
    return this.drafts.value[this.form] ?? {};
  }

  type(name: string, text: string): void {
    this.take({ ...this.texts, [name]: text });
  }

  /** Resets a field to its default. */
  forget(name: string): void {
    this.take(Object.fromEntries(Object.entries(this.texts).filter(([field]) => field !== name)));
  }

  take(texts: Texts): void {
    this.drafts.value = { ...this.drafts.value, [this.form]: texts };
  }

  clear(): void {
    this.take({});
  }
}
