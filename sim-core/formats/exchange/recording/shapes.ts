/** Shapes of the objects in a recording: their fields, and which fields are required. */
import { VERDICT_CODES } from '../../../checkers/claims/claim.ts';
import type { FactFields } from '../../../checkers/claims/stated.ts';
import { CONTENTS, SPAN_KINDS } from '../../../trace/annotations.ts';
import { EVENT_KINDS, type EventKind, type FactName } from '../../../trace/event.ts';
import { FAULT_EVENTS, type ByOtherKind } from '../../../trace/faults/descriptors.ts';
import { isFaultEvent } from '../../../trace/faults/event-kinds.ts';
import {
  ANYTHING,
  COUNT,
  ID,
  lenient,
  listOf,
  TIMESTAMP,
  NAME,
  NODE,
  NUMBER,
  NUMBER_OR_NULL,
  OBJECT,
  OBJECT_OR_NULL,
  oneOf,
  PART,
  STATE,
  BOOLEAN,
  TEXT,
  type Kind,
} from './kinds.ts';
import { FORMAT, MAX_EVENTS, MAX_NODES, TIME_UNITS, VERSION } from './recording.ts';

export interface Shape {
  /** Name for error messages: "a node", as in “a node has no field …”. */
  readonly what: string;
  readonly fields: { readonly [field: string]: Kind };
  readonly required: readonly string[];
}

const TEXTS = listOf(TEXT, 'a list of strings');
const IDS = listOf(ID, 'a list of event ids');
const OBJECTS = listOf(OBJECT, 'a list of objects');

export const HEADER: Shape = {
  what: 'a recording',
  fields: {
    $schema: TEXT,
    format: oneOf([FORMAT]),
    version: {
      words: String(VERSION),
      schema: { enum: [VERSION, String(VERSION)] },
      is: (is) => is === VERSION,
    },
    title: NAME,
    summary: lenient(TEXT),
    content: lenient(oneOf(CONTENTS)),
    time: lenient(oneOf(['physical', 'logical'])),
    links: oneOf(['ordered', 'fifo', 'unordered']),
    unit: oneOf(TIME_UNITS),
    begins: TIMESTAMP,
    ends: TIMESTAMP,
    nodes: listOf(ANYTHING, 'a list of nodes', MAX_NODES),
    verdicts: OBJECTS,
    measured: OBJECTS,
    events: listOf(ANYTHING, 'a list of events', MAX_EVENTS),
  },
  required: ['format', 'version', 'events'],
};

/** A node that has only a name may also be written as that name. */
export const LANE: Shape = {
  what: 'a node',
  fields: { name: NODE, group: NAME, parts: TEXTS, threads: TEXTS },
  required: ['name'],
};

export const VERDICT: Shape = {
  what: 'a verdict',
  fields: {
    claim: NAME,
    kind: oneOf(['always', 'never', 'eventually']),
    outcome: oneOf(['holds', 'violated', 'unknown']),
    title: lenient(TEXT),
    sentence: TEXT,
    code: lenient(oneOf(VERDICT_CODES)),
    line: lenient(COUNT),
    file: lenient(TEXT),
    promise: TEXT,
    source: TEXT,
    witness: IDS,
    culprit: lenient(ID),
    premises: COUNT,
    conflict: oneOf(['silent', 'noticed', 'refused']),
    hoped: BOOLEAN,
    evidence: OBJECT,
    cycle: lenient(OBJECTS),
  },
  required: ['claim', 'outcome', 'sentence'],
};

/** Evidence that the diagram can draw: orders of operations, each identified by its `begin`. */
export const EVIDENCE: Shape = {
  what: 'the “evidence”',
  fields: { kind: oneOf(['orders']), key: TEXT, orders: OBJECTS },
  required: ['orders'],
};

export const ORDER: Shape = {
  what: 'an order',
  fields: { title: TEXT, steps: OBJECTS, stuck: OBJECT_OR_NULL },
  required: ['steps'],
};

export const ORDER_STEP: Shape = {
  what: 'a step of an order',
  fields: { begun: ID, words: TEXT, leaves: TEXT, point: ID },
  required: ['begun', 'words', 'leaves'],
};

/** The operation that cannot come next in an order. */
export const STUCK: Shape = {
  what: 'the “stuck” of an order',
  fields: { begun: ID, words: TEXT, because: TEXT },
  required: ['begun', 'words', 'because'],
};

/** A dependency between two transactions, each identified by its `begin`. */
export const CYCLE_EDGE: Shape = {
  what: 'an edge of the “cycle”',
  fields: { from: ID, name: NAME, to: ID, label: NAME, sentence: TEXT },
  required: ['from', 'name', 'to', 'label', 'sentence'],
};

export const MEASURED: Shape = {
  what: 'a measure',
  fields: { name: NAME, title: NAME, unit: NAME, value: NUMBER_OR_NULL, otherwise: NAME },
  required: ['name', 'title', 'unit', 'value'],
};

/** State fields of one part of a node. */
export const PART_STATE: Shape = {
  what: 'the state of a part',
  fields: { state: STATE, variables: OBJECT, gone: TEXTS, disk: ANYTHING },
  required: [],
};

/** The fields of `Annotation`, with ids in place of indices. */
export const ANNOTATION: Pick<Shape, 'fields'> = {
  fields: {
    line: lenient(COUNT),
    label: lenient(TEXT),
    guessed: lenient(BOOLEAN),
    moved: lenient(NUMBER),
    span: lenient(oneOf(SPAN_KINDS)),
    trace: lenient(TEXT),
    parent: lenient(ID),
    links: lenient(IDS),
    details: lenient(OBJECT),
  },
};

const COMMON_FIELDS = {
  at: TIMESTAMP,
  kind: oneOf(EVENT_KINDS),
  node: NODE,
  id: ID,
  cause: ID,
  type: NAME,
  peer: NODE,
  request: NAME,
  part: PART,
  peerPart: NAME,
  n: COUNT,
  copy: COUNT,
  ...PART_STATE.fields,
  states: OBJECT,
  timers: TEXTS,
  ...ANNOTATION.fields,
};

const PAYLOAD_FIELDS = { data: ANYTHING, why: NAME };
const BEGIN_FIELDS = { key: TEXT, args: OBJECT, process: COUNT };
const END_FIELDS = { outcome: oneOf(['ok', 'fail', 'info']), value: ANYTHING, error: TEXT };

/** Required fields besides `at` and `kind`. */
const REQUIRED_FIELDS: ByOtherKind<readonly string[]> = {
  start: ['node'],
  take: ['node', 'type'],
  step: ['node', 'type'],
  call: ['node', 'type'],
  send: ['node', 'id', 'peer', 'type'],
  deliver: ['node'],
  lose: ['node'],
  duplicate: ['node', 'cause', 'copy'],
  delay: ['node'],
  timerSet: ['node', 'type'],
  timerFired: ['node', 'type'],
  timerCancelled: ['node', 'type'],
  persist: ['node'],
  synced: ['node'],
  open: ['node', 'peerPart'],
  close: ['node', 'peerPart'],
  begin: ['node', 'type'],
  end: ['node', 'outcome'],
  fact: ['node', 'type', 'data'],
  note: ['node'],
  linkUp: ['node', 'peer'],
  blocked: ['node'],
  unblocked: ['node'],
  bound: ['why'],
};

export const EVENTS: ReadonlyMap<EventKind, Shape> = new Map(
  EVENT_KINDS.map((kind) => [kind, createShape(kind)]),
);

function createShape(kind: EventKind): Shape {
  const fieldsByKind = {
    begin: BEGIN_FIELDS,
    end: END_FIELDS,
    send: { ...PAYLOAD_FIELDS, underway: BOOLEAN },
  };
  const fields = {
    ...COMMON_FIELDS,
    ...(kind in fieldsByKind ? fieldsByKind[kind as keyof typeof fieldsByKind] : PAYLOAD_FIELDS),
  };
  const required = isFaultEvent(kind) ? FAULT_EVENTS[kind].required : REQUIRED_FIELDS[kind];
  return { what: `“${kind}”`, fields, required: ['at', 'kind', ...required] };
}

type FactShapes = {
  readonly [Name in FactName]: {
    readonly [Field in keyof FactFields<Name> & string as `${Field}` | `${Field}?`]?: Kind;
  };
};

const LOCK_FIELDS = {
  resource: TEXT,
  mode: oneOf(['shared', 'exclusive']),
  'by?': TEXT,
  'in?': TEXT,
};
const DROPS = ['full', 'no peer', 'no subscriber', 'peer left', 'no condition', 'no call'] as const;
const ENTRY = { index: COUNT, term: COUNT, command: ANYTHING, 'configuration?': OBJECT };

/** Data fields of known facts. A field whose name ends in a question mark is optional. */
export const FACTS: FactShapes = {
  committed: { store: TEXT, key: TEXT, version: COUNT, value: ANYTHING },
  read: { key: TEXT, version: COUNT, 'store?': TEXT },
  adopted: { store: TEXT, version: COUNT },
  executed: { request: TEXT },
  recalled: { request: TEXT },
  stands: { term: COUNT },
  leads: { term: COUNT },
  resigns: { term: COUNT },
  appended: ENTRY,
  truncated: { index: COUNT, 'lastTerm?': COUNT },
  applied: ENTRY,
  installed: { index: COUNT, term: COUNT },
  became: { index: COUNT, state: ANYTHING },
  dropped: { to: TEXT, why: oneOf(DROPS) },
  wants: {
    ...LOCK_FIELDS,
    'again?': BOOLEAN,
    'behind?': oneOf(['writers', 'earlier requests']),
    'pool?': BOOLEAN,
  },
  holds: LOCK_FIELDS,
  releases: { ...LOCK_FIELDS, 'again?': BOOLEAN },
  awaits: { request: TEXT, of: TEXT, 'by?': TEXT },
  resumes: { request: TEXT, 'by?': TEXT },
  watches: {
    watcher: TEXT,
    store: TEXT,
    keys: OBJECT,
    after: COUNT,
    'without?': oneOf(['puts', 'removals']),
    'pieces?': BOOLEAN,
  },
  observed: {
    watcher: TEXT,
    key: TEXT,
    version: COUNT,
    value: ANYTHING,
    response: COUNT,
    'previous?': ANYTHING,
    'creates?': BOOLEAN,
  },
  bookmarked: { watcher: TEXT, version: COUNT },
  marked: { label: TEXT, data: ANYTHING, past: ANYTHING },
  drawn: { shape: TEXT },
  failed: { error: TEXT },
  believes: { about: TEXT, value: ANYTHING },
  noticed: { about: TEXT, value: ANYTHING },
};
