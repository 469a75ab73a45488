/** Fixtures for highlights: causes, requests, verdicts, the previous run and divergence. */
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { lightCone } from '../../../sim-core/trace/causality.ts';
import type { DisplayState } from '../plot/drawing.ts';
import type { Fixture } from './fixtures.ts';
import { buildTrace, buildIndex, type EventSpec } from './build-trace.ts';

const CHAT: readonly EventSpec[] = [
  { ms: 2, kind: 'timerFired', node: 'S2', type: 'tick' },
  { ms: 3, kind: 'send', node: 'A', peer: 'S1', type: 'ask' },
  { ms: 5, kind: 'timerFired', node: 'S2', type: 'tick' },
  { ms: 11, kind: 'deliver', node: 'S1', peer: 'A', type: 'ask', cause: 1 },
  { ms: 12, kind: 'send', node: 'S1', peer: 'S2', type: 'ask' },
  { ms: 20, kind: 'deliver', node: 'S2', peer: 'S1', type: 'ask', cause: 4 },
  { ms: 22, kind: 'send', node: 'S2', peer: 'A', type: 'reply' },
  { ms: 36, kind: 'deliver', node: 'A', peer: 'S2', type: 'reply', cause: 6 },
  { ms: 38, kind: 'timerFired', node: 'S1', type: 'tick' },
  { ms: 40, kind: 'note', node: 'A', data: 'the end' },
];

export const highlightFixtures: readonly Fixture[] = [
  { name: 'light-cone', trace: chat(), shown: withLightCone(chat(), 5) },
  { name: 'last-crash-affects-nothing', trace: crashing(), shown: withLightCone(crashing(), 4) },
  { name: 'causes', trace: chat(), shown: { selection: 4, causes: [7, 6, 5] } },
  { name: 'thread-of-a-request', trace: retried(), shown: { selection: 1 } },
  { name: 'thread-that-decides', trace: retried(), shown: { verdicts: [violationAt(8)] } },
  { name: 'executed-twice', trace: retried() },
  { name: 'answered-from-memory', trace: retried('recalled') },
  { name: 'witness', trace: chat(), shown: withWitness('violated') },
  { name: 'refused', trace: chat(), shown: withWitness('refused') },
  { name: 'other-verdicts', trace: chat(), shown: { verdicts: otherVerdicts() } },
  { name: 'lasso', trace: chat(), shown: { verdicts: [livelock()] } },
  { name: 'order-of-calls', trace: called(), shown: { order: orderIn(called()) } },
  { name: 'as-it-was-before', trace: shorter(), shown: { previousRun: previousRun() } },
  { name: 'what-decided-it', trace: chat(), shown: { decided: { event: 3, words: 'A, by 8 ms' } } },
  { name: 'order-decides', trace: raced(), shown: { races: races() } },
  { name: 'not-answered-yet', trace: stopped() },
  { name: 'where-they-part', trace: chat(), shown: { differs: differFrom(chat(), 4) } },
];

/** A request goes from A to S1 to S2, which replies to A. S2 also has unrelated timer events. */
function chat(): Trace {
  return buildTrace(['A', 'S1', 'S2'], CHAT);
}

function livelock(): DisplayState['verdicts'][number] {
  const lasso = { from: 3, title: 'Livelock', label: 'steps 3 to 6 repeat forever' };
  return { ...violationAt(9), kind: 'eventually', title: lasso.title, lasso };
}

/** Three concurrent messages reach S1. */
function raced(): Trace {
  return buildTrace(
    ['A', 'S1', 'S2'],
    [
      { ms: 2, kind: 'send', node: 'A', peer: 'S1', type: 'put' },
      { ms: 4, kind: 'send', node: 'S2', peer: 'S1', type: 'get' },
      { ms: 10, kind: 'deliver', node: 'S1', peer: 'A', type: 'put', cause: 0 },
      { ms: 20, kind: 'deliver', node: 'S1', peer: 'S2', type: 'get', cause: 1 },
      { ms: 22, kind: 'send', node: 'A', peer: 'S1', type: 'ask' },
      { ms: 36, kind: 'deliver', node: 'S1', peer: 'A', type: 'ask', cause: 4 },
      { ms: 40, kind: 'note', node: 'A', data: 'the end' },
    ],
  );
}

function races(): DisplayState['races'] {
  return [
    { first: 2, second: 3, letter: 'a', sentence: '' },
    { first: 3, second: 5, letter: 'b', sentence: '' },
  ];
}

/** A call that is pending when the run stops for a question. */
function stopped(): Trace {
  const data = { key: 'x', args: {}, process: 0 };
  return buildTrace(
    ['A', 'S1'],
    [
      { ms: 6, kind: 'begin', node: 'A', type: 'put', data },
      { ms: 7, kind: 'send', node: 'A', peer: 'S1', type: 'put' },
      { ms: 30, kind: 'note', node: 'A', data: 'the end' },
    ],
  );
}

function withLightCone(trace: Trace, selection: number): Partial<DisplayState> {
  return { selection, cone: lightCone(trace, selection) };
}

function crashing(): Trace {
  return buildTrace(
    ['A', 'S1'],
    [
      { ms: 4, kind: 'send', node: 'A', peer: 'S1', type: 'ask' },
      { ms: 14, kind: 'deliver', node: 'S1', peer: 'A', type: 'ask', cause: 0 },
      { ms: 14, kind: 'step', node: 'S1', type: 'ask', cause: 1 },
      { ms: 18, kind: 'timerFired', node: 'A', type: 'tick' },
      { ms: 24, kind: 'crash', node: 'S1', data: {} },
      { ms: 40, kind: 'note', node: 'A', data: 'the end' },
    ],
  );
}

/** The reply is lost and A retries. S1 executes the request again or sends a cached reply. */
function retried(then: 'executed' | 'recalled' = 'executed'): Trace {
  const toServer = { node: 'A', peer: 'S1', type: 'put', request: 'A#1' } as const;
  const atServer = { node: 'S1', peer: 'A', type: 'put', request: 'A#1' } as const;
  const data = { request: 'A#1' };
  const reply = { type: 'reply', request: 'A#1' } as const;
  return buildTrace(
    ['A', 'S1'],
    [
      { ms: 1, kind: 'timerFired', node: 'S1', type: 'tick' },
      { ms: 2, kind: 'send', ...toServer },
      { ms: 9, kind: 'deliver', ...atServer, cause: 1 },
      { ms: 9, kind: 'fact', node: 'S1', type: 'executed', data, cause: 2 },
      { ms: 9, kind: 'send', node: 'S1', peer: 'A', ...reply },
      { ms: 16, kind: 'lose', node: 'A', peer: 'S1', ...reply, cause: 4, why: 'loss' },
      { ms: 20, kind: 'send', ...toServer, n: 1 },
      { ms: 27, kind: 'deliver', ...atServer, n: 1, cause: 6 },
      { ms: 27, kind: 'fact', node: 'S1', type: then, data, cause: 7 },
      { ms: 27, kind: 'send', node: 'S1', peer: 'A', ...reply, n: 1 },
      { ms: 35, kind: 'deliver', node: 'A', peer: 'S1', ...reply, n: 1, cause: 9 },
      { ms: 40, kind: 'note', node: 'A', data: 'the end' },
    ],
  );
}

function withWitness(tone: 'violated' | 'refused'): Partial<DisplayState> {
  const base = { claim: 'nothing-lost', kind: 'never', sentence: '', premises: 1 } as const;
  const verdict = { ...base, outcome: 'violated', tone, witness: [3, 6] } as const;
  return { verdicts: [verdict], witness: [3, 6], tone };
}

function violationAt(event: number): DisplayState['verdicts'][number] {
  const base = { claim: 'exactly-once', kind: 'never', sentence: '', premises: 1 } as const;
  return { ...base, outcome: 'violated', tone: 'violated', witness: [event] };
}

function otherVerdicts(): DisplayState['verdicts'] {
  const base = { kind: 'always', outcome: 'holds', sentence: '', premises: 1 } as const;
  return [
    { ...base, claim: 'undecided', tone: 'unknown', outcome: 'unknown', witness: [3] },
    { ...base, claim: 'noticed', tone: 'noticed', witness: [5] },
    { ...base, claim: 'observed', tone: 'observed', witness: [1] },
    { ...base, claim: 'held', tone: 'holds', witness: [7] },
  ];
}

function called(): Trace {
  const call = (node: string, differFrom: number, until: number): EventSpec[] => [
    { ms: differFrom, kind: 'begin', node, type: 'put', data: { key: 'x', args: {}, process: 0 } },
    { ms: until, kind: 'end', node, type: 'put', why: 'ok', data: {} },
  ];
  const events = [...call('A', 2, 22), ...call('B', 6, 30), ...call('C', 10, 38)];
  return buildTrace(
    ['A', 'B', 'C'],
    events.sort((a, b) => a.ms - b.ms),
  );
}

function orderIn(trace: Trace): NonNullable<DisplayState['order']> {
  const [first, second, third] = buildIndex(trace).spans.operations.map(({ begun }) => begun);
  const step = (begun: number | undefined) => ({ begun: begun ?? -1, words: 'a put', leaves: '1' });
  const stuck = { begun: third ?? -1, words: 'a put', because: 'x holds 1' };
  return { steps: [step(second), step(first)], stuck };
}

/** The same run with A's message dropped. */
function shorter(): Trace {
  return buildTrace(
    ['A', 'S1', 'S2'],
    [
      ...CHAT.slice(0, 3),
      { ms: 11, kind: 'lose', node: 'S1', peer: 'A', type: 'ask', cause: 1, why: 'you' },
      ...CHAT.slice(8),
    ],
  );
}

function previousRun(): NonNullable<DisplayState['previousRun']> {
  const trace = chat();
  const differs = Uint8Array.from(CHAT, (_event, at) => Number(at >= 3 && at < 8));
  return { trace, spans: computeSpans(trace), differs };
}

/** Marks all events from `first` onwards as different, except one. */
function differFrom(trace: Trace, first: number): Uint8Array {
  return Uint8Array.from({ length: trace.length }, (_none, at) =>
    Number(at >= first && at !== trace.length - 2),
  );
}
