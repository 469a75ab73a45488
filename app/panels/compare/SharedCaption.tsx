/** The caption of a comparison, with one legend for the marks of both diagrams. */
import { useLayoutEffect, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { HALVES, type HalfName } from '../../session/compare/pair.ts';
import { arrange, player } from '../../session/player.ts';
import { showAllLanes } from '../../timeline/arranging/arranging.ts';
import { Caption, HiddenNote, Note } from '../../timeline/Caption.tsx';
import { useLegend, type DiagramLegendProps } from '../../timeline/DiagramLegend.tsx';
import { Legend, type LegendProps } from '../../timeline/Legend.tsx';
import { mergeLegends, type LegendItem } from '../../timeline/legend.ts';
import type { Scene } from '../../timeline/scene.ts';
import { createStore } from '../../ui/page/state.ts';
import { ShowAllToggle } from '../diagram/ShowAllToggle.tsx';

interface DrawnHalf extends LegendProps {
  readonly scene: Scene;
}

/** What each diagram draws. Only a diagram knows that, because it lays out its own scene. */
const drawn = createStore<Record<HalfName, DrawnHalf | null>>(() => ({ upper: null, lower: null }));

/** Each takes the place of one diagram's caption, and passes its legend to the shared one. */
export const LEGEND_SOURCES = {
  upper: (props: DiagramLegendProps) => <LegendSource {...props} half="upper" />,
  lower: (props: DiagramLegendProps) => <LegendSource {...props} half="lower" />,
};

function LegendSource({ half, ...props }: DiagramLegendProps & { readonly half: HalfName }) {
  const { scene } = props;
  const legend = useLegend(props);
  useLayoutEffect(() => {
    drawn.setState({ [half]: { ...legend, scene } });
    return () => drawn.setState({ [half]: null });
  }, [half, legend, scene]);
  return null;
}

interface SharedCaptionProps {
  readonly looked: HalfName;
  /** Controls after the legend. */
  readonly children: ReactNode;
}

export function SharedCaption({ looked, children }: SharedCaptionProps) {
  const state = useStore(drawn);
  const lanes = useStore(player, (now) => now.lanes);
  const halves = HALVES.flatMap((half) => state[half] ?? []);
  // The next mark is in the active run, unless only the other run shows that kind.
  const selectNext = (item: LegendItem): void =>
    [state[looked], ...halves]
      .find((half) => half?.items.some(({ kind }) => kind === item.kind))
      ?.onNext(item);
  const legend = (
    <>
      <Legend items={mergeLegends(halves.map(({ items }) => items))} onNext={selectNext} />
      {children}
    </>
  );
  return (
    <Caption legend={legend}>
      <HiddenNote
        lanes={Math.max(0, ...halves.map(({ scene }) => scene.plot.hidden.length))}
        onShow={() => lanes && player.setState(arrange(showAllLanes(lanes)))}
      />
      <ShowAllToggle />
      {listNotes(halves.map(({ scene }) => scene.leftOut)).map((text) => (
        <Note key={text} text={text} />
      ))}
    </Caption>
  );
}

/** Each run has its own note, so that a long one cannot push the other out of the line. */
function listNotes(lines: readonly string[]): string[] {
  const notes = [...new Set(lines)].map((line) => line.charAt(0).toLowerCase() + line.slice(1));
  const places = notes.length === 1 ? ['In each run'] : ['Above', 'Below'];
  return notes.flatMap((note, half) => (note ? `${places[half]}, ${note}` : []));
}
