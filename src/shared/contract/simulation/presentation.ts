/** How a scene wants its run drawn. It travels with the run into panels, links and saved pages. */
export interface Presentation {
  /** The name of one of the simulation's views; the network by default. */
  readonly view?: string;
  /** The nodes to show, in order. By default, the view chooses. */
  readonly nodes?: readonly number[];
  /** What to call nodes, keys and other words, such as "Ana" for c1. */
  readonly labels: Readonly<Record<string, string>>;
}
