/** A second computation of the measures of Raft's lessons. */
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import {
  countDistinct,
  listCalls,
  longest,
  NOTHING,
  read,
  select,
  untilAll,
  type References,
  type Transcript,
} from './transcript.ts';

export const RAFT_REFERENCES: References = {
  'raft/partial-partition': { 'new-leaders': countNewLeaders },
  'raft/handing-over': {
    'longest-wait': (run) => {
      const [elected] = select(run, 'fact', { type: 'leads' });
      if (!elected) return NOTHING;
      const calls = listCalls(run, { node: 'A' });
      const later = calls.filter(({ end }) => !end || end.index > elected.index);
      return longest(
        run,
        later.map(({ from, until }) => ({ from: Math.max(from, elected.at), until })),
      );
    },
  },
  'raft/jobs': { 'steps-redone': countRepeatedSteps },
  'raft/recovery': { 'until-the-log-is-back': computeRecoveryTime, 'applied-again': countReplayed },
};

/** The links break after one second. A term has one leader at most. */
function countNewLeaders(run: Transcript): number | string {
  if (run.ends < 1e6) return NOTHING;
  const won = select(run, 'fact', { type: 'leads' }).filter(({ at }) => at >= 1e6 && at <= 11e6);
  const leaders = countDistinct(won.map(({ node, text }) => `${node} ${text}`));
  if (run.ends >= 11e6 || run.isAtRest) return leaders;
  return `${leaders} ${leaders === 1 ? 'leader' : 'leaders'} so far`;
}

function countRepeatedSteps(run: Transcript): number | string {
  const steps = select(run, 'fact', { part: 'work', type: 'executed' });
  const repeats = steps.length - countDistinct(steps.map(({ text }) => text));
  const replies = select(run, 'send', { type: 'ClientReply' });
  const isReassigned = replies.some((one) => Number(read(one, 'data.response.assignment')) > 1);
  return repeats > 0 || isReassigned ? repeats : 'the job was not reassigned';
}

/** Returns S2's first crash, the entries applied before it, and the later facts of S2 and S4. */
function splitAtCrash(run: Transcript) {
  const [crash] = select(run, 'crash', { node: 'S2' });
  const applied = select(run, 'fact', { type: 'applied' });
  const at = crash?.index ?? Infinity;
  const old = applied.filter(({ index }) => index < at);
  const own = select(run, 'fact').filter(({ node }) => node === 'S2' || node === 'S4');
  return { crash, old, own, later: own.filter(({ index }) => index > at) };
}

function countReplayed(run: Transcript): number | string {
  const { crash, old, later } = splitAtCrash(run);
  if (!crash) return NOTHING;
  const entries = new Set(old.map(({ text }) => text));
  return later.filter(({ type, text }) => type === 'applied' && entries.has(text)).length;
}

/** By the Log Matching property, a log with the last committed entry has all the others. */
function computeRecoveryTime(run: Transcript): number | string {
  const { crash, old, own } = splitAtCrash(run);
  const last = old.toSorted((a, b) => getIndex(a) - getIndex(b)).at(-1);
  if (!crash || !last) return NOTHING;
  const holders = new Set<string>();
  const restored = own.find((fact) => {
    const { node, type, text } = fact;
    const index = getIndex(fact);
    if (type === 'truncated' && index <= getIndex(last)) holders.delete(node);
    if (type === 'appended' && index === getIndex(last) && text !== last.text) holders.delete(node);
    if (type === 'appended' && text === last.text) holders.add(node);
    if (type === 'installed' && index >= getIndex(last)) holders.add(node);
    return fact.index > crash.index && holders.has(node);
  });
  return untilAll(run, crash, [restored]);
}

function getIndex(fact: TraceEvent): number {
  return Number(read(fact, 'data.index'));
}
