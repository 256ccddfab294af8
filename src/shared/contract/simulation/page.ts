/** What a saved page unpacks when it opens. The same version wrote it, so there is nothing to validate. */
export interface PagePackage {
  /** The saved runs, of which the host gets one. */
  readonly runs: readonly unknown[];
  /** The engine's modules by the names under which they import each other, and the name of the host among them. */
  readonly modules: Readonly<Record<string, string>>;
  readonly host: string;
  /** The simulation panel. */
  readonly panel: string;
  readonly style: string;
  readonly toolkit: string;
  /** The whiteboard's script, which is empty unless the runs are of a design. */
  readonly whiteboard: string;
  /** The licenses of bundled libraries. */
  readonly notices: string;
}
