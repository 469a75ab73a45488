/**
 * Replacements for the globals that would make a run differ from its replay. A machine has no `me`,
 * so in its functions they read the node's clock and the run's random numbers.
 */
import { Hash64 } from '../../../base/hash.ts';
import { joinParts, parseDate, UtcDate } from '../../program/date.ts';
import { UsageError } from '../../program/errors.ts';
import { noteSubstitute } from '../../program/substitutes.ts';
import { clone } from './clone.ts';
import { CONSOLE } from './console.ts';
import { CONSTANT_SOURCES, guards, type MachineSources } from './guards.ts';

/** A use of real time or randomness. `advice` names the replacement that a handler has. */
export class NondeterminismError extends UsageError {
  readonly problem: string;

  constructor(problem: string, advice: string) {
    super(`${problem} ${advice}`);
    this.problem = problem;
  }
}

const DIFFERS = 'would give a different run each time.';
const USE_CLOCK = 'Use me.now().';
const USE_CHOICE = 'Use me.choose, me.chance or me.random.';
const USE_TIMER = 'Use me.setTimer, or me.sleep in a script.';
const NO_PROMISES = [
  'A protocol has no promises.',
  'Use me.setTimer, or wait in a script.',
] as const;

const PROMISE_METHODS = 'all allSettled any race reject resolve try withResolvers'.split(' ');

export const readRandom = (): number => draw('Math.random');
export const readNow = (): number => Math.floor(getSources('Date.now', USE_CLOCK).now());

/** By global name. Only the user's file sees them. */
export const REPLACED_GLOBALS: Readonly<Record<string, unknown>> = {
  Math: Object.freeze(Object.create(Math, { random: { value: readRandom } })),
  Date: Object.assign(createDate, {
    prototype: UtcDate.prototype,
    now: readNow,
    parse: (text: unknown) => parseDate(String(text)),
    UTC: joinParts,
  }),
  performance: { now: () => getSources('performance.now', USE_CLOCK).now() },
  crypto: { randomUUID, getRandomValues },
  setTimeout: refuseTimer('setTimeout'),
  setInterval: refuseTimer('setInterval'),
  queueMicrotask: refuse(...NO_PROMISES),
  Promise: Object.assign(
    refuse(...NO_PROMISES),
    Object.fromEntries(PROMISE_METHODS.map((name) => [name, refuse(...NO_PROMISES)])),
  ),
  fetch: refuse('A protocol has no real network. Use me.send.'),
  structuredClone: clone,
  console: CONSOLE,
};

/** Returns a `function`, so that `new` also reaches the error. */
function refuse(problem: string, advice?: string): () => never {
  return function refused(): never {
    throw advice ? new NondeterminismError(problem, advice) : new UsageError(problem);
  };
}

/** A machine's file may start a demo as it loads. Its timers never fire. */
function refuseTimer(name: string): () => number {
  const refused = refuse(`${name} waits in real time.`, USE_TIMER);
  return () => {
    if (guards.machine?.isLoading !== true) refused();
    noteSubstitute(name, () => `The file calls ${name} as it loads, but that timer never fires.`);
    return 0;
  };
}

function draw(name: string): number {
  const sources = getSources(name, USE_CHOICE);
  if (sources === CONSTANT_SOURCES)
    noteSubstitute(name, () => `${name} gives one constant while the file loads.`);
  return sources.random();
}

function getSources(name: string, advice: string): MachineSources {
  return guards.machine ?? refuse(`${name} ${DIFFERS}`, advice)();
}

/** `Date`, which gives a text if it is called without `new`. */
function createDate(...args: unknown[]): UtcDate | string {
  const isNow = args.length === 0 || !new.target;
  const parts = isNow ? [Math.floor(getSources('Date', USE_CLOCK).now())] : args;
  return new.target ? Reflect.construct(UtcDate, parts, new.target) : String(new UtcDate(...parts));
}

/** Returns any number of 32-bit words for one draw, because each draw repeats the step. */
function drawWords(name: string): (index: number) => number {
  const drawn = draw(name);
  return (index) => {
    const hash = new Hash64();
    hash.text(`${index} ${drawn}`);
    return Number.parseInt(hash.digest().slice(0, 8), 16);
  };
}

function randomUUID(): string {
  const getWord = drawWords('crypto.randomUUID');
  return 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, (digit, index: number) =>
    (digit === 'x' ? getWord(index) % 16 : 8 + (getWord(index) % 4)).toString(16),
  );
}

function getRandomValues(array: Uint32Array): Uint32Array {
  const getWord = drawWords('crypto.getRandomValues');
  for (let index = 0; index < array.length; index++) array[index] = getWord(index);
  return array;
}
