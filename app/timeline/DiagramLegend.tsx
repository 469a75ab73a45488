/** The diagram's legend, with navigation to the next mark of each kind. */
import { useMemo } from 'react';
import { Legend, type LegendProps } from './Legend.tsx';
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
  isInStrip: true,
};

export interface DiagramLegendProps extends TimelineProps {
  readonly scene: Scene;
}

export function DiagramLegend(props: DiagramLegendProps) {
  return <Legend {...useLegend(props)} />;
}

export function useLegend(props: DiagramLegendProps): LegendProps {
  const { trace, spans, scene, isInset, onSelect } = props;
  const display = useDisplayState(props);
  return useMemo(
    () => ({
      // A frame has no playhead.
      items: [...buildLegend(scene), ...(isInset || scene.past ? [] : [PLAYHEAD_ITEM])],
      onNext(item) {
        const event = findNextMark(getTraceIndex(trace, spans), display, item);
        if (event !== null) onSelect(event);
      },
    }),
    [trace, spans, scene, isInset, display, onSelect],
  );
}
