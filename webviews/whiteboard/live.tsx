/** What changes in every second of a run. Each part follows its own numbers, and none passes through React Flow. */
import { computed, useComputed } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { derived } from '../kit/panel/parts.ts';
import type { BoxLoad } from './api.ts';
import { FigureShape, meterOf, type ArrowArt, type FigureArt, type LoadMeter } from './art.tsx';
import type { Size } from '../kit/pictures/geometry.ts';
import type { Model } from './model.ts';

/**
 * The gaps between the dots of traffic, for each power of ten. Each divides the distance that whiteboard.css moves them
 * by.
 */
const GAPS = [48, 32, 24, 16, 12, 8];

export function LiveShape({
  model,
  ...art
}: Omit<FigureArt, 'load' | 'tag' | 'neighbors'> & Size & { readonly model: Model }) {
  const { id, text } = art.figure;
  const meter = useMemo(() => liveMeter(model, id), [id]);
  const hasTag = model.props.value.showsIds && !plain(text).includes(plain(id));
  const neighbors = meter.value?.remarks.length ? model.scene.neighborsOf(id) : undefined;
  return <FigureShape {...art} load={meter.value} tag={hasTag ? id : meter.value?.tag} neighbors={neighbors} />;
}

/** Builds a meter whose text and gauge go straight into the page, without a rendering. */
function liveMeter(model: Model, id: string) {
  const now = computed(() => {
    const load = loadOf(model, id);
    return load && meterOf(load);
  });
  const text = computed(() => now.value?.text ?? '');
  const filled = computed(() => now.value?.filled ?? 0);
  const rest = derived(() => now.value && { ...now.value, text: '', filled: now.value.filled === null ? null : 0 });
  return computed(
    (): LoadMeter | undefined =>
      rest.value && { ...rest.value, text, filled: rest.value.filled === null ? null : filled },
  );
}

function loadOf({ props, loads }: Model, id: string): BoxLoad | undefined {
  const { highlight } = props.value;
  if (!highlight?.remarks) return loads.value.get(id);
  const text = highlight.remarks[highlight.boxes.indexOf(id)];
  return text ? { id, text, details: '', utilization: null } : undefined;
}

const plain = (name: string): string => name.toLowerCase().replace(/[\s_-]/g, '');

export function Traffic({ model, connector: { id, pointsBack }, route }: ArrowArt & { readonly model: Model }) {
  const dashes = useComputed(() => {
    const rate = model.rates.value.get(id) ?? 0;
    return rate > 0 ? `0 ${GAPS[Math.round(Math.log10(1 + rate))] ?? GAPS.at(-1)}` : 'none';
  });
  return (
    <path class={pointsBack ? 'arrow-traffic backward' : 'arrow-traffic'} d={route.line} stroke-dasharray={dashes} />
  );
}
