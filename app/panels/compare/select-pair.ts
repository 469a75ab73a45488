/**
 * The messages of two compared overviews. Each run draws what the summary names. A message that one
 * run draws is in the other too, if only faintly, because its absence would read as a difference.
 */
import { getFigure, listEvidence } from '../../model/figure/figure.ts';
import { addRequests, getExchanges } from '../../model/figure/fold/exchanges.ts';
import { selectOverview, toSends, type Selection } from '../../model/figure/fold/overview.ts';
import { findKeyMessages } from '../../model/figure/key-messages.ts';
import { getDiagramSettings } from '../../model/run/diagram-settings.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import {
  findCounterpart,
  getParting,
  HALVES,
  type HalfName,
  type RunPair,
} from '../../session/compare/pair.ts';
import { findSharedWindow } from '../../session/compare/shared-time-scale.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { listNamedEvents } from './describe-divergence.ts';
import { getStorySteps } from '../../model/figure/steps.ts';
import { listUnusedLanes } from '../../model/figure/unused-lanes.ts';
import { alignLanes } from './arrange-pair.ts';

/** A compared diagram's share of a full-size one. */
const ROOM = 0.75;

type Selections = Record<HalfName, Selection>;

const cache = new WeakMap<RunPair['comparison'], Selections>();

export function getHalfSelection(pair: RunPair, half: HalfName): Selection {
  return memoize(cache, pair.comparison, () => {
    const [upper, lower] = [selectOwn(pair, 'upper'), selectOwn(pair, 'lower')];
    return addUnusedLanes(pair, {
      upper: addCounterparts(pair, 'upper', upper, lower),
      lower: addCounterparts(pair, 'lower', lower, upper),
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

function addCounterparts(
  pair: RunPair,
  half: HalfName,
  own: Selection,
  other: Selection,
): Selection {
  const { trace, spans } = pair[half];
  const { find } = getExchanges(getTraceIndex(trace, spans));
  const there = half === 'upper' ? 'lower' : 'upper';
  const counterparts = [...other.near].flatMap((sent) => {
    const event = findCounterpart(pair, there, sent);
    // Once the runs have drifted apart, nobody looks for the message at another time.
    const isAligned = event !== null && trace.at(event) === pair[there].trace.at(sent);
    return isAligned ? (find(event)?.broadcast ?? []) : [];
  });
  const missing = [...toSends(addRequests(counterparts))].filter((sent) => !own.near.has(sent));
  return { ...own, faint: new Set([...own.faint, ...missing]) };
}
