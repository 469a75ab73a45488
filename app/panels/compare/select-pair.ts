/** The messages and lanes of two compared overviews. Each run draws what the summary names. */
import { getFigure, listEvidence } from '../../model/figure/figure.ts';
import { selectOverview, type Selection } from '../../model/figure/fold/overview.ts';
import { findKeyMessages } from '../../model/figure/key-messages.ts';
import { getDiagramSettings } from '../../model/run/diagram-settings.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { getParting, HALVES, type HalfName, type RunPair } from '../../session/compare/pair.ts';
import { findSharedWindow } from '../../session/compare/shared-time-scale.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { listNamedEvents } from './describe-divergence.ts';
import { getStorySteps } from '../../model/figure/steps.ts';
import { listUnusedLanes } from '../../model/figure/unused-lanes.ts';
import { alignLanes } from './arrange-pair.ts';
import { addSharedMessages } from './shared-messages.ts';

/** A compared diagram's share of a full-size one. */
const ROOM = 0.75;

type Selections = Record<HalfName, Selection>;

const cache = new WeakMap<RunPair['comparison'], Selections>();

export function getHalfSelection(pair: RunPair, half: HalfName): Selection {
  return memoize(cache, pair.comparison, () => {
    const upper = { ...pair.upper, selection: selectOwn(pair, 'upper') };
    const lower = { ...pair.lower, selection: selectOwn(pair, 'lower') };
    return addUnusedLanes(pair, {
      upper: addSharedMessages(upper, lower),
      lower: addSharedMessages(lower, upper),
    });
  })[half];
}

/** A lane folds only if neither run uses it, so that the two diagrams have the same lanes. */
function addUnusedLanes(pair: RunPair, selections: Selections): Selections {
  const used = HALVES.flatMap((half) => {
    const run = pair[half];
    const { window, near, faint } = selections[half];
    const steps = getStorySteps(run).map(({ event }) => event);
    const events = [
      ...steps,
      ...listEvidence(run),
      ...listSummaryEvents(pair, half),
      ...near,
      ...faint,
    ];
    const content = { window, events, options: getDiagramSettings(run) };
    const unused = listUnusedLanes(getTraceIndex(run.trace, run.spans), content);
    return run.trace.nodes.flatMap(({ name }, lane) => (unused.includes(lane) ? [] : name));
  });
  const complete = (half: HalfName): Selection => {
    const unused = pair[half].trace.nodes.flatMap(({ name }, lane) =>
      used.includes(name) ? [] : lane,
    );
    return { ...selections[half], unused };
  };
  return alignLanes(pair, 'lower')
    ? selections
    : { upper: complete('upper'), lower: complete('lower') };
}

function listSummaryEvents(pair: RunPair, half: HalfName): number[] {
  const parting = getParting(pair);
  return [
    ...listNamedEvents(pair, half),
    ...(parting?.trace === pair[half].trace ? [parting.event] : []),
  ];
}

function selectOwn(pair: RunPair, half: HalfName): Selection {
  const { trace, spans } = pair[half];
  const traceIndex = getTraceIndex(trace, spans);
  const named = listSummaryEvents(pair, half).flatMap((event) =>
    findKeyMessages(traceIndex, event),
  );
  const key = new Set([...(getFigure(trace)?.key ?? []), ...named.map(({ sent }) => sent)]);
  const subject = { window: findSharedWindow(pair), key };
  return selectOverview(traceIndex, getDiagramSettings(pair[half]), subject, ROOM);
}
