/** A version of a protocol that breaks one rule, to show what the rule is for. */
export interface Flaw {
  readonly title: string;
  /** The rule that is broken, and where it is stated. */
  readonly rule: string;
  readonly source: string;
}

/** A flaw that replaces some of the reference's processes. */
export interface FactoryFlaw<Factory> extends Flaw {
  readonly factory: Partial<Factory>;
}
