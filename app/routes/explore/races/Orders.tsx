/**
 * Race analysis: the effect of swapping two deliveries, and the probability of a violation over
 * time. Both share one diagram.
 */
import { useMemo, useRef, useState } from 'react';
import type { Jump, ProbabilityCurve, RaceReport } from '../../../../sim-core/reports/sample.ts';
import { isLiveSpec } from '../../../../sim-core/lesson/live.ts';
import { findSteps } from '../../../../sim-core/spec/steps.ts';
import type { TimeView } from '../../../model/axis/view.ts';
import { PHONE, useMedia } from '../../../ui/page/use-media.ts';
import { findStoryView, getOpeningAxis } from '../../../model/run/story-view.ts';
import { requestJob } from '../../../session/client.ts';
import type { ExploreTarget } from '../target.ts';
import { Finding } from '../Finding.tsx';
import { MAX_WORK, useLinkFields, wholeNumber } from '../link/fields.ts';
import { LinkErrors } from '../link/LinkErrors.tsx';
import { findDecisivePairs, formatRacesTitle, type DecisivePair } from './decisive-pairs.ts';
import { Diagram } from './Diagram.tsx';
import { focusOn } from './focus.ts';
import { Jumps } from './Jumps.tsx';
import styles from './orders.module.css';
import { Pairs } from './Pairs.tsx';
import { FIRST_EVENTS, useReport } from './use-report.ts';

const NOTE =
  'Each pair is tested in a separate run that delays the first message until just after the ' +
  'second. Diamonds mark deliveries whose order changes the verdict. Click a letter to ' +
  'compare both runs.';

export function Orders({ run, verdict }: ExploreTarget) {
  const { races, chances, errors } = useReports({ run, verdict });
  const deciding = useMemo(
    () => findDecisivePairs({ run, verdict }, races.report),
    [run, verdict, races.report],
  );
  const maxEvents = useMedia(PHONE) ? MAX_EVENTS.phone : MAX_EVENTS.wide;
  const jumps = chances?.report?.jumps;
  const { from, until } = firstView({ run, verdict }, deciding, jumps ?? [], maxEvents) ?? {};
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
    if (!isSeen) choose({ view: focusOn(run, [events], maxEvents) });
    onSelect(events[0] ?? null);
    figure.current?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <Finding
      name="Other orders"
      title={formatRacesTitle(races.report, deciding.length)}
      note={races.report?.races === 0 ? undefined : NOTE}
    >
      <LinkErrors errors={errors} />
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
        {!isLiveSpec(run.spec) && (
          <Jumps run={run} verdict={verdict} chances={chances} onShow={onShow} />
        )}
      </div>
    </Finding>
  );
}

/** Maximum number of events that are readable at once. */
const MAX_EVENTS = { phone: 70, wide: 130 } as const;

/**
 * Total number of runs for the first curve. Kept low because other sections wait for that curve.
 */
const FIRST_RUNS = 5000;

/** The event budgets of the two tasks. */
const FIELDS = { pairs: wholeNumber(0, MAX_WORK, true), curve: wholeNumber(0, MAX_WORK) };

function useReports({ run: { spec, fingerprint, trace }, verdict: { claim } }: ExploreTarget) {
  // The cache key includes the spec, because two specs can produce the same run with this seed and
  // different runs with another seed.
  const name = `${fingerprint} ${JSON.stringify(spec)}`;
  const { values, errors, update } = useLinkFields('races', FIELDS);
  const isRandom = findSteps(spec) === null && !isLiveSpec(spec);
  const eventBudget = Math.min(FIRST_EVENTS, FIRST_RUNS * trace.length);
  const races = useReport<RaceReport>({
    name: `races ${name}`,
    budget: values.pairs ?? FIRST_EVENTS,
    onBudget: (pairs) => update({ pairs }),
    ask: (maxEvents, onSoFar) => requestJob({ job: 'races', spec, most: maxEvents }, onSoFar),
  });
  const chances = useReport<ProbabilityCurve>({
    name: `chances ${name} ${claim}`,
    budget: isRandom ? (values.curve ?? eventBudget) : 0,
    onBudget: (curve) => update({ curve }),
    ask: (maxEvents, onSoFar) =>
      requestJob({ job: 'probability', spec, claim, most: maxEvents }, onSoFar),
  });
  return { races, chances: isRandom ? chances : null, errors };
}

/** Returns the initial view. Priority: the closest pairs, the violation, the largest jumps. */
function firstView(
  { run, verdict }: ExploreTarget,
  deciding: readonly DecisivePair[],
  jumps: readonly Jump[],
  maxEvents: number,
): TimeView | null {
  const { trace } = run;
  const pairs = deciding
    .filter(({ letter }) => letter !== null)
    .toSorted((a, b) => a.second - a.first - (b.second - b.first))
    .map(({ first, second }) => [trace.cause(first), trace.cause(second), second]);
  const shown = verdict.outcome === 'violated' ? verdict.witness.slice(-1) : [];
  const greatest = jumps.toSorted((a, b) => Math.abs(b.to - b.from) - Math.abs(a.to - a.from));
  const wanted = [...pairs, shown, ...greatest.map(({ event }) => [event])];
  return focusOn(run, wanted, maxEvents) ?? findStoryView(run, getOpeningAxis(run));
}
