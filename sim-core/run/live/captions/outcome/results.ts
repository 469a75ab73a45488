/** Results: what a run has lost or achieved so far, from its claims, calls, queues and leaders. */
import { getFields, getOwn } from '../../../../base/text/fields.ts';
import { count } from '../../../../base/text/format.ts';
import type { Verdict } from '../../../../checkers/claims/claim.ts';
import { describeOutcome } from '../../../../trace/words/outcomes.ts';
import { getTermName } from '../../../../trace/words/term.ts';
import { formatPosition } from '../../../story/operations.ts';
import type { TonedVerdict } from '../../../story/verdicts.ts';
import { nameClaim } from '../findings.ts';
import type { Call, Scene } from '../narrator.ts';
import { nameNode, startSentence } from '../node-words.ts';
import { nameCall } from '../tell-calls.ts';
import { tellFact } from '../tell-nodes.ts';
import type { Telling } from '../telling.ts';
import { isJob, type Baseline } from './baseline.ts';
import type { Statement } from './causes.ts';
import type { Ledger } from './ledger.ts';

const PAST: Readonly<Record<string, string>> = {
  returns: 'returned',
  succeeds: 'succeeded',
  completes: 'completed',
  fails: 'failed',
  ends: 'ended',
  is: 'was',
};
const MAX_RESULTS = 3;

/** Words a claim that would be violated if the run ended now. */
export function describeUnmet(verdict: Verdict, mayChange: boolean, { guide }: Telling): Statement {
  const { kind, sentence, witness, headline, code } = verdict;
  if (code === 'deadlock') return { text: 'The run is deadlocked.', events: witness };
  const own = mayChange ? `So far: ${sentence}` : sentence;
  // A generated sentence would speak of the end of the run.
  const text = headline === undefined ? own : `“${nameClaim(verdict, guide)}” is false so far.`;
  // The witness of a missing event is only the run's last event.
  return { text, events: kind === 'eventually' ? [] : witness };
}

/** Lists the clients' last calls that did not succeed, and the messages that queues dropped. */
export function listLosses(ledger: Ledger, telling: Telling): Statement[] {
  const failed = [...ledger.results.values()].filter(({ end }) => end?.why !== 'ok');
  const overflows = [...ledger.overflows.values()].map(({ count: drops, last }) => {
    const { to = '' } = getFields(last.data);
    const [receiver] = String(to).split('/');
    const messages = `${count(drops, 'message')}${receiver ? ` for ${nameNode(receiver)}` : ''}`;
    const text = `${nameNode(last.node)} dropped ${messages}, because a queue was full.`;
    return { text, events: [last.index] };
  });
  const calls = failed.slice(-MAX_RESULTS).map((call) => describeResult(call, telling));
  return [...overflows, ...calls.toReversed()];
}

/** Names the first call that succeeds only without the user's faults. */
export function describeMissingCall(
  { successes }: Baseline,
  ledger: Ledger,
  { guide }: Telling,
): Statement[] {
  const counts = new Map<string, number>();
  for (const { node, type } of successes) {
    const key = `${node} ${type}`;
    const nth = (counts.get(key) ?? 0) + 1;
    counts.set(key, nth);
    if (nth <= (ledger.successes.get(key) ?? 0)) continue;
    const name = getOwn(guide.steps?.calls ?? {}, type) ?? type;
    const call = `${nameNode(node)}’s ${nth > 1 ? `${formatPosition(nth)} ` : ''}${name}`;
    return [{ text: `The first that is missing is ${call}.`, events: [] }];
  }
  return [];
}

/** Lists what has been achieved, the most telling first. */
export function listAchievements(
  verdicts: readonly TonedVerdict[],
  ledger: Ledger,
  telling: Telling,
): Statement[] {
  const { guide, scene } = telling;
  const { isLiteral } = guide.words ?? {};
  // The last claim to be met is the run's goal. The earlier ones are its preconditions.
  const [goal] = verdicts
    .filter(({ kind, tone }) => kind === 'eventually' && tone === 'holds')
    .sort((a, b) => (b.witness.at(-1) ?? Infinity) - (a.witness.at(-1) ?? Infinity) || 0);
  const met = goal && (isLiteral ? `“${nameClaim(goal, guide)}” is true.` : goal.sentence);
  const succeeded = [...ledger.results.values()].filter(({ end }) => end?.why === 'ok');
  const leader = ledger.findLeader();
  const term = leader && `${getTermName(guide, leader.node)} ${getFields(leader.data)['term']}`;
  const reports = [...ledger.reports.values()].slice(-MAX_RESULTS).flatMap((event) => {
    const text = isLiteral && tellFact(event, guide)?.text;
    return text ? { text: startSentence(text), events: [event.index] } : [];
  });
  const texts = (...all: (string | undefined)[]): Statement[] => {
    return all.flatMap((text) => (text ? { text, events: [] } : []));
  };
  const [job = '', executedAt = 0] = [...ledger.executed].at(-1) ?? [];
  const hasOnlyJobs = job !== '' && isJob(job) && succeeded.length === 0;
  const { size } = ledger.executed;
  const jobs = `${count(size, 'job')} ${size > 1 ? 'have' : 'has'} been run.`;
  // A goal that was met early says less than the work that has followed it.
  const isLate =
    (goal?.witness.at(-1) ?? Infinity) >= (succeeded.at(-1)?.begin.index ?? executedAt);
  return [
    ...texts(countCalls(ledger, scene)),
    ...reports.toReversed(),
    ...texts(isLate && !(isLiteral && succeeded.length > 0) ? met : undefined),
    ...texts(hasOnlyJobs && !(isLate && met) ? jobs : undefined),
    ...succeeded.slice(-1).map((call) => describeResult(call, telling)),
    ...texts(leader && `${nameNode(leader.node)} leads ${term}.`),
  ];
}

function countCalls(ledger: Ledger, { calls }: Scene): string | undefined {
  const { all, ok } = ledger.ended;
  if (all < 2) return undefined;
  if (ok < all) return `${ok} of ${all} calls have succeeded.`;
  if (calls.some((call) => !ledger.isRoutine(call))) return `${all} calls have succeeded so far.`;
  return `${all === 2 ? 'Both' : `All ${all}`} calls have succeeded.`;
}

function describeResult(call: Call, telling: Telling): Statement {
  const trace = telling.openTrace();
  const end = call.end?.index ?? call.begin.index;
  const outcome = describeOutcome(trace, trace.event(end));
  const past = outcome.replace(/^\w+/, (verb) => getOwn(PAST, verb) ?? verb);
  return { text: `${nameCall(call, telling)} ${past}.`, events: [end] };
}
