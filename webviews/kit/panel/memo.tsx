/**
 * Memoizes components that rarely change between frames. `useMemo` would also avoid rendering, but it would keep a
 * reference to the page at that moment, and through that to all earlier ones.
 */
import { Component, type ComponentType, type FunctionComponent } from 'preact';

/**
 * Wraps a component so that it skips needless rendering.
 * @param dependsOn returns values; the component renders again only if one of them has changed. By default, its props
 */
export function memo<Props extends object>(
  Drawn: FunctionComponent<Props>,
  dependsOn: (props: Props) => readonly unknown[] = Object.values,
): ComponentType<Props> {
  return class extends Component<Props> {
    override shouldComponentUpdate(next: Props): boolean {
      const before = dependsOn(this.props);
      const after = dependsOn(next);
      return after.length !== before.length || after.some((value, index) => value !== before[index]);
    }

    override render() {
      return <Drawn {...this.props} />;
    }
  };
}
