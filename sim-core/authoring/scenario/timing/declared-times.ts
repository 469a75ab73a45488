/** The declared ranges of a protocol's waits, for a search that keeps them. */
import { exactly, type Range } from '../../../base/random/integers.ts';
import { sum } from '../../../base/lists.ts';
import type { DeclaredTimes } from '../../../lesson/derived-model.ts';
import type { Declaration, FaultDeclaration } from '../../program/declaration.ts';
import { countOccurrences } from '../../program/fault-rounds.ts';
import { listCrashes } from './crashes.ts';
import { findLatency, toTrueTime } from './rules.ts';

const ANY_TIME: Range = { low: 0, high: Infinity };

/** @param budget the model's crashes. Those beyond the declared ones have no times. */
export function getDeclaredTimes(declaration: Declaration, budget: number): DeclaredTimes {
  const all = listCrashes(declaration);
  const crashes = budget > sum(all.map(countOccurrences)) ? [] : all;
  const listOwn = (node: string): FaultDeclaration[] =>
    crashes.filter(({ nodes }) => nodes.includes(node));
  return {
    write: declaration.syncLatency ?? exactly(0),
    faults: declaration.faults.flatMap(({ type, at, lasts, nodes, count }, index) => {
      const subjects = type === 'partition' ? [''] : nodes;
      const picksNodes = count < nodes.length;
      return at && nodes.length > 0 ? { index, at, lasts, nodes, picksNodes, subjects } : [];
    }),
    ofMessage: (from, to) => findLatency(declaration, from, to).range,
    ofTimer: (node, duration) => toTrueTime(declaration, node, duration),
    ofCrash(node) {
      const [crash, other] = listOwn(node);
      // A limit on the nodes that are down can postpone a crash.
      return !crash || other || crash.repeats || declaration.downLimits?.length ? null : crash.at;
    },
    ofDowntime(node) {
      const ranges = listOwn(node).map(({ lasts }) => lasts ?? ANY_TIME);
      if (ranges.length === 0) return ANY_TIME;
      const lows = ranges.map(({ low }) => low);
      const highs = ranges.map(({ high }) => high);
      return { low: Math.min(...lows), high: Math.max(...highs) };
    },
  };
}
