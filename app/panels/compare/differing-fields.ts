/** The fields of a message, a call or a result that tell two runs' events apart. */
import { getFields, type Fields } from '../../../sim-core/base/text/fields.ts';
import { canonical, type Json } from '../../../sim-core/base/json.ts';
import type { DisplayEvent } from '../../../sim-core/trace/trace.ts';

/** Keeps only the fields in which the events differ, and none if they also differ elsewhere. */
export function keepDifferingFields(event: DisplayEvent, other?: DisplayEvent): DisplayEvent {
  const { kind, said } = event;
  const keep = FILTERS[kind];
  // A user's result is shown as one value.
  if (!keep || (kind === 'end' && said?.isLiteral)) return event;
  const counterpart = other && isAlike(event, other) ? other : event;
  const brief = { ...event, data: keep(event.data, counterpart.data) };
  if (!said) return brief;
  const data = keep(said.data, counterpart.said?.data ?? null);
  return { ...brief, said: { ...said, data } };
}

const FILTERS: Partial<Record<DisplayEvent['kind'], (own: Json, other: Json) => Json>> = {
  send: keepFields,
  deliver: keepFields,
  lose: keepFields,
  delay: keepFields,
  begin: keepArguments,
  end: keepResult,
};

const IDENTITY = ['kind', 'node', 'peer', 'why'] as const;

function isAlike(a: DisplayEvent, b: DisplayEvent): boolean {
  // Two variants may reach their results through different calls.
  const isComparable = a.kind === 'end' || a.type === b.type;
  return isComparable && IDENTITY.every((field) => a[field] === b[field]);
}

function keepFields(own: Json, other: Json): Fields {
  const others = getFields(other);
  const differing = Object.entries(getFields(own)).filter(([field, value]) => {
    return canonical(value) !== canonical(others[field] ?? null);
  });
  return Object.fromEntries(differing);
}

function keepArguments(own: Json, other: Json): Fields {
  const args = keepFields(getFields(own)['args'] ?? null, getFields(other)['args'] ?? null);
  return { ...keepFields(own, other), args };
}

/** A single value stays, because it is short. */
function keepResult(own: Json, other: Json): Json {
  const { value = null, ...rest } = getFields(own);
  if (Object.values(getFields(value)).filter((one) => one !== null).length < 2) return own;
  const differing = keepFields(value, getFields(other)['value'] ?? null);
  const isShown = Object.values(differing).some((one) => one !== null);
  return { ...rest, value: isShown ? differing : 'a result' };
}
