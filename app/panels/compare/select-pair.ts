/**
 * The messages of two compared overviews. Each run draws what the summary names. A message that one
 * run draws is in the other too, if only faintly, because its absence would read as a difference.
 */
import { getFigure } from '../../model/figure/figure.ts';
import { addRequests, getExchanges } from '../../model/figure/fold/exchanges.ts';
import { selectOverview, toSends, type Selection } from '../../model/figure/fold/overview.ts';
import { findKeyMessages } from '../../model/figure/key-messages.ts';
import { getDiagramSettings } from '../../model/run/diagram-settings.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import {
  findCounterpart,
  getParting,
  type HalfName,
  type RunPair,
} from '../../session/compare/pair.ts';
import { findSharedWindow } from '../../session/compare/shared-time-scale.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { listNamedEvents } from './describe-divergence.ts';

/** A compared diagram's share of a full-size one. */
const ROOM = 0.75;

const cache = new WeakMap<RunPair['comparison'], Record<HalfName, Selection>>();

export function getHalfSelection(pair: RunPair, half: HalfName): Selection {
  return memoize(cache, pair.comparison, () => {
    const [upper, lower] = [selectOwn(pair, 'upper'), selectOwn(pair, 'lower')];
    return {
      upper: addCounterparts(pair, 'upper', upper, lower),
      lower: addCounterparts(pair, 'lower', lower, upper),
    };
  })[half];
}

function selectOwn(pair: RunPair, half: HalfName): Selection {
  const { trace, spans } = pair[half];
  const traceIndex = getTraceIndex(trace, spans);
  const parting = getParting(pair);
  const events = [
    ...listNamedEvents(pair, half),
    ...(parting?.trace === trace ? [parting.event] : []),
  ];
  const named = events.flatMap((event) => findKeyMessages(traceIndex, event));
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
    return isAligned ? (find(event) ?? []) : [];
  });
  const missing = [...toSends(addRequests(counterparts))].filter((sent) => !own.near.has(sent));
  return { ...own, faint: new Set([...own.faint, ...missing]) };
}
