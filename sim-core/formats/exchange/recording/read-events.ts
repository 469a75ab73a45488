/** Validation of a recording's events against the shape of their kind. */
import type { Json } from '../../../base/json.ts';
import { nearest, suggest } from '../../../base/text/nearest.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { ok, type Result } from '../../../base/result.ts';
import { EVENT_KINDS, type EventKind } from '../../../trace/event.ts';
import { getOwn, isObject, type Fields } from '../../../base/text/fields.ts';
import { describePosition, refuseEvent, type FindLine } from '../event-position.ts';
import { checkShape, describeWrongKind, type OnUnknownField, type Problem } from './check.ts';
import { checkFault } from './faults.ts';
import type { Kind } from './kinds.ts';
import { normalizeEvents } from './normalize.ts';
import type { Notices } from '../notices.ts';
import { EVENTS, FACTS, PART_STATE } from './shapes.ts';

export function checkEvents(
  written: readonly Json[],
  lineOf: FindLine,
  notices: Notices,
): Result<readonly Fields[]> {
  const events = normalizeEvents(written);
  let index = 0;
  const onUnknownField: OnUnknownField = (message) =>
    notices.ignore(describePosition(index, lineOf), message);
  for (; index < events.length; index++) {
    const problem = checkEvent(events[index] ?? null, onUnknownField);
    if (problem !== null) return refuseEvent(index, lineOf, problem);
  }
  return ok(events as readonly Fields[]);
}

function checkEvent(event: Json, onUnknownField: OnUnknownField): Problem {
  if (!isObject(event)) return `an event must be an object, not ${quoted(event)}.`;
  const kind = event['kind'] as EventKind;
  const shape = EVENTS.get(kind);
  if (!shape) return describeBadKind(event['kind']);
  return (
    checkShape(shape, event, onUnknownField) ??
    checkFault(kind, event['data'] ?? null, String(event['node'])) ??
    (kind === 'fact' ? checkFact(String(event['type']), event['data'] ?? null) : null) ??
    checkState(event, onUnknownField)
  );
}

function describeBadKind(kind: Json | undefined): string {
  if (kind === undefined) return '“kind” is missing. Use a kind such as “send” or “note”.';
  const name = typeof kind === 'string' ? kind : '';
  const suggestion = suggest(name, EVENT_KINDS);
  const hint =
    nearest(name, EVENT_KINDS) === null ? `${suggestion} ${COMMON_KINDS_HINT}` : suggestion;
  return `unknown event kind ${quoted(kind)}. ${hint}`;
}

const COMMON_KINDS_HINT = 'Most logs use send, deliver, lose, begin, end and note.';

/** Validates known facts, whose consumers rely on their fields. Other facts are shown unchanged. */
function checkFact(name: string, data: Json): Problem {
  if (!isObject(data)) return describeWrongKind('data', 'an object', data);
  const fields = Object.hasOwn(FACTS, name) ? FACTS[name as keyof typeof FACTS] : {};
  for (const [field, kind] of Object.entries<Kind>(fields)) {
    const fieldName = field.replace(/\?$/, '');
    const value = getOwn(data, fieldName);
    if (value === undefined && fieldName === field) {
      return `“${field}” is missing from the “data” of the fact “${name}”.`;
    }
    if (value !== undefined && !kind.is(value))
      return describeWrongKind(fieldName, kind.words, value);
  }
  return null;
}

function checkState(event: Fields, onUnknownField: OnUnknownField): Problem {
  const { node, states, variables } = event;
  if (node === undefined && [...STATE_FIELDS].some((field) => event[field] !== undefined)) {
    return '“node” is missing. An event that sets state needs one.';
  }
  if (variables !== undefined) {
    const problem = checkVariables(variables);
    if (problem !== null) return problem;
  }
  if (states === undefined) return null;
  for (const [part, state] of Object.entries(states as Fields)) {
    if (/[\n\r]/.test(part)) return `the part name ${quoted(part)} must not contain a line break.`;
    if (state === null) continue;
    const problem =
      checkShape(PART_STATE, state, onUnknownField) ??
      checkVariables((state as Fields)['variables'] ?? {});
    if (problem !== null) return problem;
  }
  return null;
}

const STATE_FIELDS = [...Object.keys(PART_STATE.fields), 'states', 'timers'];

/** Variables are stored as object properties, so `__proto__` is reserved. */
function checkVariables(variables: Json): Problem {
  const isReserved = Object.hasOwn(variables as Fields, '__proto__');
  return isReserved ? 'a variable must not be named “__proto__”.' : null;
}
