/** A simulation as people look for it: by its name, with a cast, its main settings, and something to try. */
export interface Simulator {
  /** The type of its simulation, unless another simulator has that. Stored panels refer to it. */
  readonly id: string;
  readonly title: string;
  /** One line for the gallery. */
  readonly about: string;
  /**
   * Scenarios of the same simulation without their first line, by their titles. Each opens where it first says
   * something, which is what to try. The rest does that, for the gallery's picture, and claims what comes of it.
   */
  readonly presets: Readonly<Record<string, string>>;
}
