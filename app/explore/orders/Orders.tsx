/**
 * Race analysis: the effect of swapping two deliveries, and the probability of a violation over
 * time. Both share one diagram.
 */
import { useMemo, useRef, useState } from 'react';
import type { Chances, Jump } from '../../../sim-core/explore/chance.ts';
import type { Races } from '../../../sim-core/explore/races.ts';
import { stepsOf } from '../../../sim-core/run/steps.ts';
import type { TimeView } from '../../axis/view.ts';
import { PHONE, useMedia } from '../../page/use-media.ts';
import { storyStretch } from '../../run/stretch.ts';
import { askChances, askRaces } from '../../session/client.ts';
import type { Explored } from '../explored.ts';
import { Finding } from '../Finding.tsx';
import { decidingOf, racesTitle, type Deciding } from './deciding.ts';
import { Diagram } from './Diagram.tsx';
import { focusOn } from './focus.ts';
import { Jumps } from './Jumps.tsx';
import styles from './orders.module.css';
import { Pairs } from './Pairs.tsx';
import { FIRST_EVENTS, useReport, type Kept } from './use-report.ts';

const NOTE =
  'Each pair is tested in a separate run that delays the first message until just after the ' +
  'second. Diamonds mark deliveries whose order changes the verdict. Click a letter to ' +
  'compare both runs.';

export function Orders({ run, verdict }: Explored) {
  const { races, chances } = useReports({ run, verdict });
  const deciding = useMemo(
    () => decidingOf({ run, verdict }, races.report),
    [run, verdict, races.report],
  );
  const most = useMedia(PHONE) ? EVENTS.phone : EVENTS.wide;
  const jumps = chances?.report?.jumps;
  const { from, until } = firstView({ run, verdict }, deciding, jumps ?? [], most) ?? {};
  // Keep the object stable while the interval is the same. A new object triggers a new layout.
  const first = useMemo(
    () => (from === undefined || until === undefined ? null : { from, until }),
    [from, until],
  );
  const [chosen, choose] = useState<{ readonly view: TimeView | null } | null>(null);
  const [selected, onSelect] = useState<number | null>(null);
  const view = chosen ? chosen.view : first;
  const figure = useRef<HTMLDivElement>(null);
  const onShow = (events: readonly number[]): void => {
    const times = events.map((event) => run.trace.at(event));
    const isSeen = !view || times.every((at) => view.from <= at && at <= view.until);
    if (!isSeen) choose({ view: focusOn(run.trace, [events], most) });
    onSelect(events[0] ?? null);
    figure.current?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <Finding
      name="Other orders"
      title={racesTitle(races.report, deciding.length)}
      note={races.report?.races === 0 ? undefined : NOTE}
    >
      <div ref={figure}>
        <Diagram
          run={run}
          verdict={verdict}
          deciding={deciding}
          view={view}
          selected={selected}
          chances={chances?.report}
          onView={(next) => choose({ view: next })}
          onSelect={(event) => (event === null ? onSelect(null) : onShow([event]))}
        />
      </div>
      <div className={styles['lists']}>
        <Pairs run={run} verdict={verdict} races={races} deciding={deciding} onShow={onShow} />
        <Jumps run={run} verdict={verdict} chances={chances} onShow={onShow} />
      </div>
    </Finding>
  );
}

/** Maximum number of events that are readable at once. */
const EVENTS = { phone: 70, wide: 130 } as const;

/** Total runs for the first curve. Kept low because other sections wait for it. */
const FIRST_RUNS = 5000;

const keptRaces: Kept<Races> = {};
const keptChances: Kept<Chances> = {};

function useReports({ run: { spec, fingerprint, trace }, verdict: { claim } }: Explored) {
  // Two specs can produce the same run with this seed and different runs with another.
  const name = `${fingerprint} ${JSON.stringify(spec)}`;
  const hasLuck = stepsOf(spec) === null;
  const enough = Math.min(FIRST_EVENTS, FIRST_RUNS * trace.length);
  const races = useReport({
    name,
    cache: keptRaces,
    maxEvents: FIRST_EVENTS,
    ask: (most, onSoFar) => askRaces({ spec, most }, onSoFar),
  });
  const chances = useReport({
    name: `${name} ${claim}`,
    cache: keptChances,
    maxEvents: hasLuck ? enough : null,
    ask: (most, onSoFar) => askChances({ spec, claim, most }, onSoFar),
  });
  return { races, chances: hasLuck ? chances : null };
}

/** Returns the initial view. Priority: the closest pairs, the violation, the largest jumps. */
function firstView(
  { run, verdict }: Explored,
  deciding: readonly Deciding[],
  jumps: readonly Jump[],
  most: number,
): TimeView | null {
  const { trace } = run;
  const pairs = deciding
    .filter(({ letter }) => letter !== null)
    .toSorted((a, b) => a.second - a.first - (b.second - b.first))
    .map(({ first, second }) => [trace.cause(first), trace.cause(second), second]);
  const shown = verdict.outcome === 'violated' ? verdict.witness.slice(-1) : [];
  const greatest = jumps.toSorted((a, b) => Math.abs(b.to - b.from) - Math.abs(a.to - a.from));
  const wanted = [...pairs, shown, ...greatest.map(({ event }) => [event])];
  return focusOn(trace, wanted, most) ?? storyStretch(run, 'physical');
}
