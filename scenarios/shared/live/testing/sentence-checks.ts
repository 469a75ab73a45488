/** Checks of whole sentences against the raw trace, and those about faults, which lessons share. */
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { RunPast, type FlatEvent } from './run-past.ts';

export interface LessonRun {
  readonly trace: Trace;
  readonly events: readonly FlatEvent[];
  readonly variant: string;
  /** The claims that are violated when the run is finished. */
  readonly violated: readonly string[];
}

export class LessonPast extends RunPast {
  readonly variant: string;
  readonly violated: readonly string[];
  readonly nodes: readonly string[];

  /** @param isOld true for an earlier caption, whose counts of past events may have grown */
  constructor(
    private readonly run: LessonRun,
    at: number,
    readonly isOld = false,
  ) {
    super(run.trace, run.events, at);
    this.variant = run.variant;
    this.violated = run.violated;
    this.nodes = run.trace.nodes.map(({ name }) => name);
  }

  rewind(at: number): LessonPast {
    return new LessonPast(this.run, at);
  }
}

/** A pattern of whole sentences, and a check of what its groups say. */
export type Sentence = readonly [RegExp, (past: LessonPast, words: string[]) => unknown];

/** `@` stands for one node or a list of nodes, `#` for a number, and `%` for a value. */
export function says(sentence: string, isTrue: Sentence[1]): Sentence {
  const node = '(?:the [a-z]+|Redis|[A-Z]\\d?)';
  const pattern = sentence
    .replaceAll('@', `(${node}(?:(?:, | and )${node})*)`)
    .replaceAll('#', '(\\d+)')
    .replaceAll('%', '(\\w+)');
  return [new RegExp(`^${pattern}$`), isTrue];
}

/** Accepts sentences that state a rule of the protocol, and nothing about the run. */
export function states(...rules: readonly string[]): Sentence[] {
  return rules.map((rule) => says(rule, () => true));
}

export function listNames(list = ''): string[] {
  return list.split(/, | and /).map((name) => name.replace('the ', ''));
}

export function forAll(check: (past: LessonPast, node: string, words: string[]) => unknown) {
  return (past: LessonPast, [list, ...words]: string[]): boolean =>
    listNames(list).every((node) => check(past, node, words));
}

export function listAmong(past: LessonPast, kinds: readonly string[], node?: string): FlatEvent[] {
  const events = kinds.flatMap((kind) => past.all(kind, node === undefined ? {} : { node }));
  return events.sort((a, b) => a.index - b.index);
}

export function getStatus(past: LessonPast, node: string): 'up' | 'down' | 'paused' {
  const last = listAmong(past, ['crash', 'restart', 'pause', 'resume'], node).at(-1)?.['kind'];
  return last === 'crash' ? 'down' : last === 'pause' ? 'paused' : 'up';
}

export function isCut(past: LessonPast, one: string, other: string): boolean {
  const network = past.readNetwork();
  return network.isBlocked(one, other) || network.isBlocked(other, one);
}

export function findOpenCall(past: LessonPast, node: string): FlatEvent | undefined {
  return past.all('begin', { node }).find(({ n }) => !past.has('end', { node, n }));
}

function hasCondition(past: LessonPast, node: string, [status, peer]: string[]): boolean {
  if (status !== undefined && getStatus(past, node) !== status) return false;
  const peers = peer === ALL ? past.nodes.filter((one) => one !== node) : listNames(peer);
  return peer === undefined || peers.every((one) => isCut(past, node, one));
}

function hadCondition(past: LessonPast, node: string, words: string[]): boolean {
  const faults = listAmong(past, ['crash', 'pause', 'partition']);
  return faults.some(({ at }) => hasCondition(past.rewind(at), node, words));
}

function listHolds(past: LessonPast, [from, to]: string[]): FlatEvent[] {
  const [peer, node] = [from, to].flatMap((name) => listNames(name));
  return past.all('delay', { why: 'you', node, peer });
}

function isLost(why?: string): Sentence[1] {
  return (past, [from, to]) =>
    past.has('lose', { peer: listNames(from)[0], node: listNames(to)[0], ...(why && { why }) });
}

const ALL = 'all other nodes';
const CONDITION = `(?:(down|paused)|cut off from (${ALL}|(?:the )?\\w+))`;

export const FAULT_SENTENCES: readonly Sentence[] = [
  says(`@ (?:is|are) ${CONDITION}`, forAll(hasCondition)),
  says(`@ (?:was|were) ${CONDITION}`, forAll(hadCondition)),
  says('you held a message from @ to @', (past, words) => listHolds(past, words).length > 0),
  says('you hold a message from @ to @', (past, words) => {
    return listHolds(past, words).some(({ cause }) => {
      const isOver = past.has('deliver', { cause }) || past.has('lose', { cause });
      return !isOver && past.all('delay', { cause, why: 'you' }).at(-1)?.['by'] === null;
    });
  }),
  says('you dropped a message from @ to @', isLost('you')),
  says('a partition dropped a message from @ to @', isLost('partition')),
  says('a message from @ to @ was lost', isLost()),
  says(
    '@ was down when a message came',
    forAll((past, node) => past.has('lose', { node, why: 'down' })),
  ),
];
