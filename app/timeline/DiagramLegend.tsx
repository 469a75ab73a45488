/** The diagram's legend, with navigation to the next mark of each kind. */
import { useMemo } from 'react';
import { Legend } from './Legend.tsx';
import { findNextMark, buildLegend, type LegendItem } from './legend.ts';
import type { Scene } from './scene.ts';
import { getTraceIndex } from '../model/trace-index/trace-index.ts';
import { useDisplayState } from './use-display-state.ts';
import type { TimelineProps } from './props.ts';

/** Legend item for the playhead, which is painted over the scene and omitted from shared images. */
const PLAYHEAD_ITEM: LegendItem = {
  kind: 'now',
  label: 'now',
  swatch: [{ path: 'M13 0v14', width: 1, dash: '2 3' }],
  isPresent: () => true,
  tone: null,
};

export function DiagramLegend(props: TimelineProps & { readonly scene: Scene }) {
  const { trace, spans, scene, isInset, onSelect } = props;
  const display = useDisplayState(props);
  const items = useMemo(
    () => [...buildLegend(scene), ...(isInset ? [] : [PLAYHEAD_ITEM])],
    [scene, isInset],
  );
  const selectNext = (item: LegendItem): void => {
    const event = findNextMark(getTraceIndex(trace, spans), display, item);
    if (event !== null) onSelect(event);
  };
  return <Legend items={items} onNext={selectNext} />;
}
