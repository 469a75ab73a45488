/**
 * Consequences of edits: the few milestones that show how a run differs from the unedited run. All
 * edits are compared together, so a sentence never says which of several edits was the cause.
 */
import { getFields } from '../../base/text/fields.ts';
import { formatRoundedTime, ms } from '../../base/time.ts';
import { isLeftOpen } from '../../trace/event.ts';
import type { Trace } from '../../trace/trace.ts';
import { phraseFact } from '../../trace/words/facts.ts';
import { describeOutcome } from '../../trace/words/outcomes.ts';
import { findTrigger, toBeat, type LocatedBeat } from './beat.ts';
import type { Comparison, Pair } from './comparison.ts';
import { describeEvent } from './event-sentences.ts';
import type { Milestone } from './milestones.ts';
import { formatCall, formatOperation, formatPosition } from './operations.ts';

export interface Consequence extends Pair {
  readonly beat: LocatedBeat;
}

export interface Absence {
  readonly was: Milestone;
  readonly text: string;
}

/** Returns the most significant first. Values and delays count only if nothing else differs. */
export function listConsequences(runs: Comparison, hasNewViolation: boolean): Consequence[] {
  const major = [...tellResults(runs), ...tellLeader(runs), ...tellMark(runs)];
  const all = [...major, ...tellRepeat(runs), ...tellOvertaking(runs)];
  if (all.length > 0 || hasNewViolation) return all;
  const values = tellFinalValue(runs);
  return values.length > 0 ? values : tellDelay(runs);
}

/** Finds something that no longer happens, unless a consequence tells what happens instead. */
export function findAbsence(runs: Comparison, told: readonly Consequence[]): Absence | null {
  const { pairs, unedited, since, yours } = runs;
  const later = pairs.map(({ now }) => now).filter(({ event }) => event.at >= since);
  const executed = pairs.flatMap(({ now: { event } }) => {
    return event.type === 'executed' ? [getFields(event.data)['request']] : [];
  });
  const absent = runs.missing.filter(({ kind, event, series, topic }) => {
    if (event.at < since || told.some(({ now }) => now.kind === kind || kind === 'fact'))
      return false;
    if (kind === 'result' ? event.why !== 'ok' : PASSING.includes(`${kind} ${event.type}`))
      return false;
    // Another node may have done the same work.
    if (event.type === 'executed' && executed.includes(getFields(event.data)['request']))
      return false;
    return !later.some((one) => one.series === series || (kind === 'fact' && one.topic === topic));
  });
  const was = absent.find(({ kind }) => kind !== 'fact') ?? absent[0];
  if (!was) return null;
  const { operation, event } = was;
  if (event.type === 'leads') {
    const election = describeEvent(unedited, event.index)?.sentence;
    return { was, text: `No further leader is elected; without ${yours} ${election}.` };
  }
  const { actor, action } = operation
    ? { actor: operation.actor, action: `starts its ${formatCall(operation)}` }
    : phraseFact(event, unedited.data.guide);
  const again = !operation && was.nth > 1 ? ' again' : '';
  const [denial, verb] = action.startsWith('is ')
    ? [`is never ${action.slice(3)}`, 'is']
    : [`never ${action}`, 'does'];
  return { was, text: `${actor} ${denial}${again}; without ${yours} it ${verb}.` };
}

/** Facts whose absence says little. */
const PASSING: readonly string[] = ['role stands', 'role resigns', 'fact believes', 'fact holds'];

/** True if a reader would see another result. Two unknown outcomes count as the same. */
function hasOtherResult({ trace, unedited }: Comparison, { now, was }: Pair): boolean {
  if (!was || now.kind !== 'result') return false;
  if (hasJustBegun(now, was) || hasJustBegun(was, now)) return false;
  const { why, text } = now.event;
  if (why === was.event.why && (why === 'info' || text === was.event.text)) return false;
  return describeOutcome(trace, now.event) !== describeOutcome(unedited, was.event);
}

/** True if one of a client's many calls is open only because it began just before the end. */
function hasJustBegun(own: Milestone, other: Milestone): boolean {
  const measure = ({ event, operation }: Milestone) => event.at - (operation?.begunAt ?? 0);
  const isLater = (own.operation?.begunAt ?? 0) > other.event.at;
  return isLeftOpen(own.event) && own.nth > 1 && isLater && measure(own) < 2 * measure(other);
}

const MAX_RESULTS = 2;

/** Tells each client's first other result, and the retry that follows a new failure. */
function tellResults(runs: Comparison): Consequence[] {
  const results = runs.pairs.filter(({ now }) => now.kind === 'result');
  const known = new Set(runs.former.map(({ series }) => series));
  const others = results.filter((pair) => hasOtherResult(runs, pair));
  // Once a call fails, the other values that follow from that are no news.
  const turned = others.filter(({ now, was }) => now.event.why !== was?.event.why);
  const changed = turned.length > 0 ? turned : others;
  const added = results.find(({ now }) => !known.has(now.series) && !isLeftOpen(now.event));
  if (changed.length === 0 && added)
    return [tell(runs, added, `; without ${runs.yours} that call is never made`)];
  const actors = changed.map(({ now }) => now.operation?.actor);
  const firsts = changed.filter((_, place) => actors.indexOf(actors[place]) === place);
  return firsts.slice(0, MAX_RESULTS).flatMap((pair) => {
    const { now, was = now } = pair;
    if (getFields(now.event.data)['error'] === 'crashed') return tell(runs, pair);
    const told = tell(
      runs,
      pair,
      `; without ${runs.yours} it ${describeOutcome(runs.unedited, was.event)}`,
    );
    return [told, ...tellRepeatedCall(runs, now)];
  });
}

/** Tells the success of a failed call that its client repeats before it makes any other call. */
function tellRepeatedCall(
  runs: Comparison,
  { operation, event, series }: Milestone,
): Consequence[] {
  if (!operation || event.why === 'ok') return [];
  for (const pair of runs.pairs) {
    const { now } = pair;
    if (now.event.index <= event.index || now.operation?.actor !== operation.actor) continue;
    if (now.event.part !== event.part) continue;
    if (now.series !== series || now.operation.input !== operation.input) break;
    if (now.event.why !== 'ok') continue;
    const outcome = describeOutcome(runs.trace, now.event);
    const text = `${operation.actor} tries again, and its ${operation.call} ${outcome}.`;
    return [{ ...pair, beat: { ...tell(runs, pair).beat, text } }];
  }
  return [];
}

/** Tells the first leader that differs from the unedited succession, or one that steps down. */
function tellLeader(runs: Comparison): Consequence[] {
  const { pairs, yours } = runs;
  const leaders = pairs.filter(({ now }) => now.event.type === 'leads');
  const former = runs.former.filter(({ event }) => event.type === 'leads');
  const place = leaders.findIndex(({ now }, position) => now.id !== former[position]?.id);
  const leader = leaders[place];
  if (!leader) {
    const deposed = pairs.find(({ now, was }) => !was && now.event.type === 'resigns');
    return deposed ? [tell(runs, deposed)] : [];
  }
  const { node } = leader.now.event;
  const rival = former[place]?.event.node ?? node;
  const contrast = rival === node ? '' : `; without ${yours} the next leader is ${rival}`;
  return [tell(runs, leader, contrast), ...tellTimeout(runs, leader.now)];
}

/** Tells the timeout with which a new leader starts its election. */
function tellTimeout(runs: Comparison, { event: elected }: Milestone): Consequence[] {
  const { trace, pairs, since } = runs;
  const pair = pairs.findLast(({ now: { event } }) => {
    return event.type === 'stands' && event.node === elected.node && event.index < elected.index;
  });
  if (!pair || pair.now.event.at < since) return [];
  const isTimeout = trace.kind(findTrigger(trace, pair.now.event.index)) === 'timerFired';
  return isTimeout ? [tell(runs, pair, ', because it times out')] : [];
}

/** Tells the first new mark, with what the node does at that point of the unedited run. */
function tellMark(runs: Comparison): Consequence[] {
  const { pairs, former, missing, yours } = runs;
  const added = pairs.filter(({ now, was }) => now.kind === 'mark' && !was && now.nth === 1);
  const named = added.filter(({ now }) => phraseFact(now.event, runs.trace.data.guide).byGuide);
  const pair = named.find(({ now }) => now.event.type === 'drawn') ?? named[0] ?? added[0];
  if (!pair) return [];
  const { now } = pair;
  const isKnown = former.some(({ series }) => series === now.series);
  const isAlike = (one: Milestone): boolean =>
    isKnown ? one.series === now.series : one.topic === now.topic;
  const alike = pairs.filter((one) => isAlike(one.now));
  // A node's last value is compared with its last value.
  const isLast = isKnown && alike.at(-1) === pair;
  const was = former.filter(isAlike).at(isLast ? -1 : alike.indexOf(pair));
  if (was && missing.includes(was)) return [tellInstead(runs, now, was)];
  return [tell(runs, pair, `, which does not happen without ${yours}`)];
}

/** Tells an extra execution of a request. */
function tellRepeat(runs: Comparison): Consequence[] {
  const pair = runs.pairs.find(
    ({ now, was }) => !was && now.nth > 1 && now.event.type === 'executed',
  );
  return pair ? [tell(runs, pair, ` for the ${formatPosition(pair.now.nth)} time`)] : [];
}

/** Tells the first write of a key, or exclusive hold of a resource, that overtakes another. */
function tellOvertaking(runs: Comparison): Consequence[] {
  const repeated = new Set(
    [...runs.former, ...runs.pairs.map(({ now }) => now)]
      .filter(({ nth }) => nth > 1)
      .map(({ series }) => series),
  );
  const latest = new Map<string, Pair>();
  for (const pair of runs.pairs) {
    const { now, was } = pair;
    const isOrdered =
      now.event.type === 'committed' || getFields(now.event.data)['mode'] === 'exclusive';
    if (!was || !isOrdered || repeated.has(now.series)) continue;
    const before = latest.get(now.topic);
    if (before?.was && before.was.event.index > was.event.index) {
      const second = describeEvent(runs.trace, now.event.index)?.sentence;
      return [tell(runs, before, ` before ${second}; without ${runs.yours} the order is reversed`)];
    }
    latest.set(now.topic, pair);
  }
  return [];
}

/** Tells a key, such as a lock, with which only one of the runs ends. */
function tellFinalValue(runs: Comparison): Consequence[] {
  const finals = new Map(runs.pairs.map(({ now }) => [now.topic, now]));
  const formerFinals = new Map(runs.former.map((was) => [was.topic, was]));
  for (const now of finals.values()) {
    const was = formerFinals.get(now.topic);
    const isTelling = isRemoval(now) || (was && isRemoval(was));
    if (!isTelling || now.event.at < runs.since) continue;
    if (was && was.series !== now.series)
      return [tellInstead(runs, now, was, ', and that never changes')];
  }
  return [];
}

function isRemoval({ event: { type, data } }: Milestone): boolean {
  return type === 'committed' && getFields(data)['value'] === null;
}

const MIN_DELAY = ms(10);

/** Tells the first outcome whose time moves by at least a quarter. */
function tellDelay(runs: Comparison): Consequence[] {
  const unpaired = [...runs.missing, ...runs.pairs.flatMap(({ now, was }) => (was ? [] : now))];
  const unsure = new Set(unpaired.map(({ series }) => series));
  for (const pair of runs.pairs) {
    const { now, was = now } = pair;
    if (now.kind === 'fact' || now.event.why === 'info' || unsure.has(now.series)) continue;
    const by = now.event.at - was.event.at;
    if (Math.abs(by) < Math.max(MIN_DELAY, was.event.at / 4)) continue;
    const shift = `${formatRoundedTime(Math.abs(by))} ${by > 0 ? 'later' : 'earlier'}`;
    return [tell(runs, pair, `, ${shift} than without ${runs.yours}`)];
  }
  return [];
}

function tellInstead(runs: Comparison, now: Milestone, was: Milestone, remark = ''): Consequence {
  const { action } = phraseFact(was.event, runs.unedited.data.guide);
  return tell(
    runs,
    { now, was },
    `${remark}; without ${runs.yours} it ${action}${remark && ' in the end'}`,
  );
}

function tell({ trace }: Comparison, pair: Pair, ending = ''): Consequence {
  const { index } = pair.now.event;
  const wording = describeEvent(trace, index) ?? { sentence: '', label: '' };
  const sentence = `${describeCall(trace, pair) ?? wording.sentence}${ending}`;
  return { ...pair, beat: toBeat(index, { ...wording, sentence }) };
}

/** The name must also identify the operation in the other run. */
function describeCall(trace: Trace, { now: { operation, event }, was }: Pair): string | null {
  if (!operation || !was?.operation?.isRepeated) return null;
  return `${formatOperation({ ...operation, isRepeated: true })} ${describeOutcome(trace, event)}`;
}
