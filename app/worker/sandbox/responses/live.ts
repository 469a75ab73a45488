/** Validation of a view of a protocol's live run. */
import * as z from 'zod/mini';
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Verdict } from '../../../../sim-core/checkers/claims/claim.ts';
import type { ArgumentSpec, NodeCommand } from '../../../../sim-core/run/commands.ts';
import { flag, listOf, mark, MAX_ITEMS, objectOf } from '../../../../sim-core/reports/fields.ts';
import { text, texts, whole } from '../../../../sim-core/reports/fields.ts';
import type { Caption, Narration } from '../../../../sim-core/run/live/captions/caption.ts';
import type * as Live from '../../../../sim-core/run/live/view.ts';
import { integer } from '../../../../sim-core/spec/field-schemas.ts';
import { parseInterventions } from '../../../../sim-core/spec/schema.ts';
import { MAX_END, type TimedAction } from '../../../../sim-core/spec/spec.ts';
import { createLessonSchema } from './lesson.ts';
import { emptyList, parse } from './parse.ts';
import { notAppliedSchema, createVerdictSchema, fingerprint, links } from './run.ts';
import { check } from './size.ts';
import { readTrace } from './trace.ts';

const time = integer('it', 0, MAX_END);

const command = objectOf<NodeCommand>({
  node: text,
  name: text,
  about: text,
  isEvent: mark,
  args: listOf(
    objectOf<ArgumentSpec>({
      name: text,
      choices: z.optional(texts),
      isInteger: mark,
      example: z.optional(text),
    }),
    MAX_ITEMS,
  ),
});

const node = objectOf<Live.LiveNode>({
  name: text,
  group: text,
  is: z.enum(['up', 'down', 'paused']),
  timers: listOf(
    z.object({ node: text, part: text, timer: text, key: text, n: whole, due: whole }),
  ),
});

const caption = objectOf<Caption>({
  id: whole,
  at: time,
  kind: z.enum(['action', 'progress', 'result', 'finding']),
  text,
  reason: text,
  tone: z.optional(z.enum(['violated', 'observed', 'refused'])),
  claim: z.optional(text),
  mark: z.optional(z.object({ event: whole, label: text })),
  events: z.optional(listOf(whole, MAX_ITEMS)),
  race: z.optional(z.object({ first: text, second: text })),
  isWait: mark,
  isBeat: mark,
  isOutcome: mark,
});

const narration = objectOf<Narration>({
  intro: z.object({ text, reason: text }),
  history: listOf(caption, MAX_ITEMS),
  current: z.nullable(caption),
  stall: z.optional(text),
});

/** The page puts these into its link, so they have a link's rules. */
const added = z.custom<readonly TimedAction[]>((given) => {
  const parsed = parseInterventions(given);
  return parsed.ok && parsed.value.every((one) => 'at' in one);
}, 'expected actions');

export function readLiveView(value: unknown, request: Live.LiveRequest): Live.LiveView {
  const trace = readTrace(parse(z.object({ trace: z.unknown() }), value).trace);
  const verdict = z.intersection(
    createVerdictSchema(whole) satisfies z.ZodMiniType<Verdict>,
    z.object({ at: z.nullable(time), isObservation: z.exactOptional(z.literal(true)) }),
  );
  const schema = objectOf<Omit<Live.LiveView, 'trace' | 'episode'>>({
    ends: time,
    added,
    at: time,
    nextAt: z.nullable(whole),
    indexes: z.instanceof(Uint32Array),
    status: createStatusSchema(trace.length),
    narration,
    verdicts: listOf(verdict, MAX_ITEMS),
    fingerprint,
    events: whole,
    limit: z.nullable(text),
    notApplied: z.optional(notAppliedSchema),
    setup: request.needsSetup ? createSetupSchema(request.spec.code) : z.optional(z.never()),
  });
  const view = { ...parse(schema, value), trace, episode: readEpisode(value) };
  check(view.episode.trace.nodes.length === trace.nodes.length, 'the same nodes in both windows');
  check(view.indexes.length === trace.length, 'an index for each event');
  check(view.at <= view.ends && (view.nextAt ?? Infinity) > view.at, 'times in order');
  check(view.added.length === 0 || request.actions !== undefined, 'only the requested actions');
  return view;
}

function readEpisode(view: unknown): Live.LiveEpisode {
  const schema = z.object({
    trace: z.unknown(),
    indexes: z.instanceof(Uint32Array),
    starts: time,
    from: time,
    until: whole,
    changedAt: time,
    revisedAt: time,
    actions: listOf(time),
    queues: listOf(z.object({ lane: whole, until: z.nullable(time), length: whole, most: whole })),
    restarts: listOf(z.object({ lane: whole, at: time })),
  });
  const { episode } = parse(z.object({ episode: schema }), view);
  const trace = readTrace(episode.trace);
  check(episode.indexes.length === trace.length, 'an index for each event');
  check(episode.starts <= episode.from && episode.from <= episode.until, 'times in order');
  return { ...episode, trace };
}

/** A protocol has no aliases, offers, spares or rows. */
function createStatusSchema(events: number): z.ZodMiniType<Live.LiveStatus> {
  const name = { from: text, to: text, type: text, n: whole, copy: whole };
  const event = integer('it', 0, events - 1);
  return objectOf<Live.LiveStatus>({
    aliases: z.object({}),
    offers: emptyList,
    spares: emptyList,
    rows: z.optional(z.object({})),
    nodes: listOf(node, MAX_ITEMS),
    messages: listOf(
      objectOf<Live.LiveMessage>({ ...name, event, due: z.nullable(whole), isHeld: flag }),
    ),
    commands: listOf(command),
    isPartitioned: flag,
    network: objectOf<Live.NetworkSettings>({
      loss: whole,
      latency: z.nullable(objectOf<Range>({ low: whole, high: whole })),
    }),
  });
}

function createSetupSchema(code: string | undefined): z.ZodMiniType<Live.LiveSetup> {
  return objectOf<Live.LiveSetup>({
    pace: whole.check(z.minimum(1)),
    starts: time,
    settles: whole,
    messagePace: z.exactOptional(whole.check(z.minimum(1))),
    isBusyAtEnd: mark,
    scriptEnds: z.exactOptional(whole),
    bugs: emptyList,
    suggestions: emptyList,
    maxMissedChecks: z.optional(z.never()),
    features: z.optional(z.never()),
    folds: z.optional(z.never()),
    wiring: z.optional(listOf(z.tuple([text, text]))),
    featured: z.optional(emptyList),
    lesson: createLessonSchema(code),
    links,
  });
}
