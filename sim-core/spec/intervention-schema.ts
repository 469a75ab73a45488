/**
 * Schemas for untrusted interventions and fault scripts. Every value is bounded. The types are
 * defined in `network/interventions.ts` and `kernel/`.
 */
import * as z from 'zod/mini';
import { canonical, type Json } from '../base/json.ts';
import { suggest } from '../base/text/nearest.ts';
import { quoted } from '../base/text/quoted.ts';
import type { EffectBoundary } from '../kernel/schedule/script.ts';
import { EVENT_KINDS } from '../kernel/events/event.ts';
import {
  canAccompanySteps,
  type Intervention,
  type Step,
} from '../kernel/schedule/interventions.ts';
import type { Pattern } from '../kernel/events/pattern.ts';
import type { FlightEdit } from '../network/interventions.ts';
import { RANDOM_FAULT_KINDS } from '../network/random-faults.ts';
import {
  MAX_MICROS,
  sequenceNumber,
  listOf,
  micros,
  name,
  node,
  nodes,
  oneOf,
  ratio,
  record,
  longName,
  MAX_LONG_NAME_LENGTH,
  unknownKind,
  integer,
} from './field-schemas.ts';
import { commandFields, fault, unsynced } from './fault-schema.ts';
import { MAX_INTERVENTIONS, MAX_INTERVENTIONS_LENGTH } from './pack-interventions.ts';

const MAX_COPIES = 1000;
export const MAX_STEPS = 1000;
/** Maximum length of a step's `take`, which can hold a node, a part, a timer and its key. */
const MAX_STEP_LENGTH = 2 * MAX_LONG_NAME_LENGTH;
const MAX_DRAWS = 2000;
const MAX_TIMES = 1000;
const MAX_FIELDS = 16;
/** Maximum length of a chain of patterns linked by `after`. */
const MAX_PATTERN_DEPTH = 4;

const message = {
  from: node('The sender in an intervention'),
  to: node('The receiver in an intervention'),
  type: longName('The message type in an intervention'),
  n: sequenceNumber('The message number in an intervention'),
  copy: integer('The copy in an intervention', 0, MAX_COPIES),
};

const timer = {
  node: node('The node of a timer'),
  part: name('The part of a timer'),
  timer: longName('The name of a timer'),
  key: longName('The key of a timer', /^[^\p{Cc}\p{Cs}]*$/u),
  n: sequenceNumber('The number of a timer'),
};

const PATTERN_FIELD = z.union(
  [z.string().check(z.maxLength(200)), z.number(), z.boolean(), z.null()],
  {
    error: 'The data of a pattern should be numbers, booleans and strings of up to 200 characters.',
  },
);

const patternData = z
  .record(z.string().check(z.maxLength(64)), PATTERN_FIELD, {
    error: 'The data of a pattern should be an object.',
  })
  .check(
    z.refine((fields) => Object.keys(fields).length <= MAX_FIELDS, {
      error: `The data of a pattern should have at most ${MAX_FIELDS} fields.`,
    }),
  );

const pattern = createPatternSchema(MAX_PATTERN_DEPTH);

function createPatternSchema(depth: number): z.ZodMiniType<Pattern> {
  return record('A pattern', {
    kind: z.enum(EVENT_KINDS, {
      error: ({ input }) =>
        `Unknown event kind ${quoted(input)} in a pattern. ` +
        `${suggest(typeof input === 'string' ? input : '', EVENT_KINDS)}`,
    }),
    node: z.exactOptional(node('The node of a pattern')),
    part: z.exactOptional(name('The part of a pattern')),
    peer: z.exactOptional(node('The peer of a pattern')),
    type: z.exactOptional(longName('The type of a pattern')),
    enters: z.exactOptional(longName('The state that a pattern enters')),
    why: z.exactOptional(name('The “why” of a pattern')),
    data: z.exactOptional(patternData),
    nth: z.exactOptional(integer('The “nth” of a pattern', 1, 1_000_000)),
    after: z.exactOptional(
      depth > 1
        ? createPatternSchema(depth - 1)
        : z.never({ error: `At most ${MAX_PATTERN_DEPTH} patterns can be chained with “after”.` }),
    ),
  });
}

const EFFECTS = [
  ...(['send', 'broadcast', 'reply', 'forward', 'call', 'open', 'close', 'persist'] as const),
  ...(['begin', 'end', 'fact', 'note', 'setTimer', 'clearTimer', 'message'] as const),
] as const satisfies readonly EffectBoundary[];

const timed = { at: micros('The time of a fault (“at”)'), fault };

const triggered = {
  when: pattern,
  fault,
  after: z.exactOptional(micros('The “after” of a fault')),
  chance: z.exactOptional(ratio('The probability of a fault')),
  times: z.exactOptional(integer('The “times” of a fault', 1, MAX_TIMES)),
};

const crashAfter = {
  crashAfter: record('A crash point', {
    node: node('The node of a crash'),
    part: name('The part of a crash'),
    effect: oneOf('The effect after which a node crashes', EFFECTS),
    n: sequenceNumber('The number of the effect after which a node crashes'),
  }),
  unsynced: z.exactOptional(unsynced),
};

/** The kinds of entry in a scenario's fault script, keyed by the field that identifies each. */
export const scripted = {
  at: record('A timed fault', timed),
  when: record('A triggered fault', triggered),
  crashAfter: record('A crash after an effect', crashAfter),
};

const randomFaultKinds = z
  .array(oneOf('A fault kind of a swarm', RANDOM_FAULT_KINDS), {
    error: 'The fault kinds of a swarm should be a list.',
  })
  .check(
    z.minLength(1, { error: 'A swarm should have at least one kind of fault.' }),
    z.refine((kinds) => new Set(kinds).size === kinds.length, {
      error: 'A swarm should name each kind of fault once.',
    }),
  );

const takeError = {
  error: ({ input }: { readonly input?: unknown }) =>
    `The “take” of a step should be a name like A>server:put#0~0, not ${quoted(input)}.`,
};

const choicesError = { error: 'The “choices” of a step should be a list of options.' };

// The refinement narrows the object to the two valid shapes of a step, which justifies the cast.
const step = record('A step', {
  take: z.exactOptional(
    z
      .string(takeError)
      .check(z.maxLength(MAX_STEP_LENGTH, takeError), z.regex(/^[^\p{Cc}\p{Cs}]+$/u, takeError)),
  ),
  fate: z.exactOptional(
    oneOf('The delivery outcome (“fate”) of a step', ['deliver', 'lose', 'duplicate']),
  ),
  fault: z.exactOptional(fault),
  at: z.exactOptional(micros('The time of a step')),
  choices: z.exactOptional(
    z
      .array(z.string(choicesError).check(z.maxLength(MAX_STEP_LENGTH, choicesError)), choicesError)
      .check(z.maxLength(MAX_STEPS, choicesError)),
  ),
  crashAt: z.exactOptional(integer('The crash point (“crashAt”) of a step', 1, 1_000_000)),
}).check(
  z.refine(({ take, fate, fault }) => (fault ? !take && !fate : take !== undefined), {
    error: 'A step should have either a “take” (with an optional “fate”) or a “fault”.',
  }),
) as z.ZodMiniType<Step>;

const draw = z.tuple(
  [
    longName('The domain of a draw', /^[a-z ]+$/),
    longName('The key of a draw', /^[^\p{Cc}\p{Cs}]*$/u),
    sequenceNumber('The number of a draw'),
    integer('The value of a draw', 0, 0xffff_ffff),
  ],
  { error: 'A draw should be a list of a domain, a key, a number and a value.' },
);

function optionalTrue(what: string) {
  return z.exactOptional(z.literal(true, { error: `“${what}” should be true or omitted.` }));
}

const INTERVENTION_KINDS = [
  'drop',
  'delay',
  'duplicate',
  'deliver',
  'last',
  'loseReplies',
  'hurry',
  'collide',
  'fault',
  'when',
  'crashAfter',
  'swarm',
  'steps',
  'command',
  'dropAt',
  'hold',
  'release',
  'noFaults',
  'draws',
];

function flightEdit<const Kind extends FlightEdit['do']>(kind: Kind, what: string) {
  return record(`A ${what}`, {
    do: z.literal(kind),
    at: micros(`The time of a ${what}`),
    ...message,
  });
}

const intervention = z.discriminatedUnion(
  'do',
  [
    record('A drop', { do: z.literal('drop'), ...message }),
    record('A delay', {
      do: z.literal('delay'),
      by: integer('The delay in an intervention, in microseconds,', 1, MAX_MICROS),
      ...message,
    }),
    record('A duplication', { do: z.literal('duplicate'), ...message }),
    flightEdit('deliver', 'delivery'),
    flightEdit('dropAt', 'timed drop'),
    flightEdit('hold', 'hold'),
    flightEdit('release', 'release'),
    record('A “last” intervention', { do: z.literal('last'), ...message }),
    record('A reply loss', {
      do: z.literal('loseReplies'),
      from: micros('The start of a reply loss'),
      until: micros('The end of a reply loss'),
      to: z.exactOptional(node('The receiver of lost replies')),
    }).check(
      z.refine(({ from, until }) => from < until, {
        error: 'A reply loss should end (“until”) after it starts (“from”).',
      }),
    ),
    record('A “hurry” intervention', {
      do: z.literal('hurry'),
      at: micros('The time of a “hurry” intervention'),
      ...timer,
    }),
    record('A timer collision', {
      do: z.literal('collide'),
      timers: z.tuple([record('A timer', timer), record('A timer', timer)], {
        error: 'A timer collision needs two timers.',
      }),
    }),
    record('A fault', { do: z.literal('fault'), ...timed }),
    record('A command', {
      do: z.literal('command'),
      at: micros('The time of a command'),
      ...commandFields,
    }),
    record('A triggered fault', { do: z.literal('when'), ...triggered }),
    record('A crash after an effect', { do: z.literal('crashAfter'), ...crashAfter }),
    record('A swarm', {
      do: z.literal('swarm'),
      kinds: randomFaultKinds,
      on: ratio('The “on” of a swarm'),
      nodes: z.exactOptional(nodes('The nodes of a swarm')),
      until: micros('The end of a swarm'),
    }),
    record('“noFaults”', { do: z.literal('noFaults') }),
    record('A list of draws', {
      do: z.literal('draws'),
      draws: listOf('The draws', draw, MAX_DRAWS),
      enumerates: optionalTrue('enumerates'),
    }),
    record('A step-by-step run', {
      do: z.literal('steps'),
      steps: listOf('The steps', step, MAX_STEPS),
      smallest: optionalTrue('smallest'),
      goesOn: optionalTrue('goesOn'),
      loop: z.exactOptional(integer('The “loop” of the steps', 0, MAX_STEPS)),
    }).check(
      z.refine(
        ({ loop, steps, goesOn }) => loop === undefined || (loop < steps.length && !goesOn),
        {
          error: '“loop” should be the index of a step, and cannot be combined with “goesOn”.',
        },
      ),
    ),
  ],
  { error: unknownKind('An intervention', 'do', INTERVENTION_KINDS) },
);

export const interventions: z.ZodMiniType<readonly Intervention[]> = listOf(
  'The interventions',
  intervention,
  MAX_INTERVENTIONS,
).check(
  z.refine((list) => canonical(list as unknown as Json).length <= MAX_INTERVENTIONS_LENGTH, {
    error: `The interventions should total at most ${MAX_INTERVENTIONS_LENGTH} characters.`,
  }),
  z.refine(isCompatibleWithSteps, {
    error:
      'Steps define the whole run, so the only other interventions allowed with them are ' +
      'draws and a crash after an effect.',
  }),
);

function isCompatibleWithSteps(list: readonly Intervention[]): boolean {
  const others = list.filter((one) => !canAccompanySteps(one));
  return others.length === 1 || others.every((one) => one.do !== 'steps');
}
