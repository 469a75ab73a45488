/** The diagram's legend, with navigation to the next mark of each kind. */
import { useMemo } from 'react';
import { Legend } from './Legend.tsx';
import { anotherOf, legendOf, type LegendItem } from './legend.ts';
import type { Scene } from './scene.ts';
import { surveyOf } from '../survey/survey.ts';
import { useShown } from './use-shown.ts';
import type { TimelineProps } from './props.ts';

/** Legend item for the playhead, which is painted over the scene and omitted from shared images. */
const NOW: LegendItem = {
  kind: 'now',
  label: 'now',
  swatch: [{ path: 'M13 0v14', width: 1, dash: '2 3' }],
  isPresent: () => true,
  tone: null,
};

export function PictureLegend(props: TimelineProps & { readonly scene: Scene }) {
  const { trace, spans, scene, isInset, onSelect } = props;
  const shown = useShown(props);
  const items = useMemo(() => [...legendOf(scene), ...(isInset ? [] : [NOW])], [scene, isInset]);
  const goOn = (item: LegendItem): void => {
    const event = anotherOf(surveyOf(trace, spans), shown, item);
    if (event !== null) onSelect(event);
  };
  return <Legend items={items} onNext={goOn} />;
}
