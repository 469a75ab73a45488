/** The sentences of a generic outcome, each with a check against the raw trace. */
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';
import type { FlatEvent, RunPast, Statement } from './run-past.ts';

const NAME = '(?:[Tt]he )?[\\w-]+(?: \\d)?';
const NODE = '(?:[Tt]he )?([\\w-]+(?: \\d)?)';
const NODES = `(${NAME}(?:(?:, | and )${NAME})*)`;

/** `@` stands for a node, and `@@` for a list of nodes. */
function says(sentence: string, isTrue: Statement[1]): Statement {
  const pattern = sentence.replaceAll('@@', NODES).replaceAll('@', NODE);
  return [new RegExp(`(?:^|\\. )${pattern}`), isTrue];
}

function forEach(isTrue: (past: RunPast, node: string) => boolean): Statement[1] {
  return (past, [list = '']) =>
    list.split(/, | and /).every((name) => isTrue(past, name.replace(/^the /i, '')));
}

function listOpenCalls(past: RunPast): FlatEvent[] {
  return past.all('begin').filter(({ node, n }) => !past.has('end', { node, n }));
}

/** A lane may be a thread. */
function hasOpenCall(past: RunPast, actor?: string): boolean {
  return listOpenCalls(past).some(({ node, part }) => node === actor || part === actor);
}

function isCutOff(past: RunPast, node: string): boolean {
  const network = past.readNetwork();
  return past.all('start').some((other) => !network.isConnected(node, other.node));
}

/** True if a message has been sent, and its receiver has not been able to handle it. */
function isUnhandled(past: RunPast, from?: string, to?: string): boolean {
  const pausedAt = past.all('pause', { node: to }).at(-1)?.index ?? Infinity;
  return past.all('send', { node: from, peer: to }).some(({ index }) => {
    const arrival = past.all('deliver', { cause: index }).at(-1);
    return !arrival || arrival.index > pausedAt;
  });
}

function countResults(past: RunPast, filter = {}): number {
  return past.all('end', filter).length;
}

export const OUTCOME_STATEMENTS: readonly Statement[] = [
  says(
    '@@ (?:is|are) down[.,]',
    forEach((past, node) => past.readNetwork().isDown(node)),
  ),
  says(
    '@@ (?:is|are) paused[.,]',
    forEach((past, node) => past.readNetwork().isPaused(node)),
  ),
  says('@@ (?:is|are) cut off\\.', forEach(isCutOff)),
  says(
    '@@ crashed and restarted',
    forEach((past, node) => past.has('restart', { node })),
  ),
  says('@ is \\w+, and has not handled “?@’s', (past, [to, from]) => isUnhandled(past, from, to)),
  says('A partition holds “?@’s .*?” to @\\.', (past, [from = '', to = '']) => {
    const isHeld = ({ cause }: FlatEvent) =>
      !past.has('deliver', { cause }) && !past.has('lose', { cause });
    const delays = past.all('delay', { peer: from, node: to, why: 'partition' });
    return past.readNetwork().isBlocked(from, to) && delays.some(isHeld);
  }),
  says('A partition dropped “?@’s .*?” to @\\.', (past, [peer, node]) => {
    return past.has('lose', { peer, node, why: 'partition' });
  }),
  says('You dropped “?@’s .*?” to @\\.', (past, [peer, node]) => {
    return past.has('lose', { peer, node, why: 'you' });
  }),
  says('@’s [^.]*(?:is stuck|are stuck|get no answer)\\.', (past, [actor]) =>
    hasOpenCall(past, actor),
  ),
  says('(\\d+) calls [^.]*(?:are stuck|get no answer)\\.', (past, [calls]) => {
    return listOpenCalls(past).length >= Number(calls);
  }),
  says('@’s (?:[^.]|\\.\\S)*? has waited since (\\S+ m?s)\\.', (past, [actor, time]) => {
    return (
      hasOpenCall(past, actor) &&
      listOpenCalls(past).some(({ at }) => formatRoundedTime(at) === time)
    );
  }),
  says('All (\\d+) calls have succeeded', (past, [calls]) => {
    const isDone = listOpenCalls(past).every(({ type }) => past.routine.includes(type));
    return (
      isDone &&
      [countResults(past), countResults(past, { why: 'ok' })].every((n) => n === Number(calls))
    );
  }),
  says('(\\d+) of (\\d+) calls have succeeded', (past, [ok, all]) => {
    return countResults(past, { why: 'ok' }) === Number(ok) && countResults(past) === Number(all);
  }),
  says('The run has stalled: only (\\d+) of its \\d+ calls', (past, [ok]) => {
    return countResults(past, { why: 'ok' }) === Number(ok);
  }),
  says('@ leads \\w+ (\\d+)\\.', (past, [node = '', term]) => {
    const [won] = past.all('leads', { node, term: Number(term) });
    const endings = ['resigns', 'stands', 'crash'].flatMap((kind) => past.all(kind, { node }));
    return won && endings.every(({ index }) => index < won.index);
  }),
];
