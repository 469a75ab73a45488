/** What a claim reads: node states, messages in flight and true time. Each read returns a copy. */
import type { Fields } from '../../base/text/fields.ts';
import { canonical } from '../../base/json.ts';
import { compareNames } from '../../base/names.ts';
import { CLASS, formatKey } from '../../conventions/packed.ts';
import type { NodeView } from '../../kernel/events/system-view.ts';
import { unpack } from '../program/data.ts';
import { UsageError } from '../program/errors.ts';
import { EXACT_FIELD } from '../program/fidelity.ts';
import { toBody } from '../program/payload.ts';
import { isTraitor } from '../program/program.ts';
import type { Definition, Reading, RoleDefinition } from './definition.ts';
import { createFieldGuard } from './field-guard.ts';
import { guards } from './environment/guards.ts';
import { arrangeFields } from './state-fields.ts';
import { current, getExact, unpackBody } from './keeper.ts';

/** Thrown if a claim reads a time during model checking. */
const TIME_IS_UNKNOWN = new UsageError('The model checker has no time.');

const guardState = createFieldGuard('The state');
const guardMessage = createFieldGuard('A message');
export const guardNode = createFieldGuard('A node');

export interface NodeReading {
  readonly name: string;
  readonly isUp: boolean;
  readonly isTraitor: boolean;
  readonly state: object;
}

export function readNodes(definition: Definition, role: RoleDefinition): NodeReading[] {
  const { source, reads } = requireClaim(
    definition,
    'Only a claim can read the states of nodes. A node has only me.state and its messages.',
  );
  return role.nodes.map((name) => {
    const view = source.getNode(name);
    const isUp = view.status === 'up';
    if (reads === null)
      return { name, isUp, isTraitor: isTraitor(view), state: readState(role, view, null) };
    return {
      name,
      state: readState(role, view, reads),
      get isUp() {
        reads.push([name, '$up']);
        return isUp;
      },
      get isTraitor() {
        reads.push([name, '$traitor']);
        return isTraitor(view);
      },
    };
  });
}

/** @param reads collects the fields that are read from the result */
export function readState(role: RoleDefinition, view: NodeView, reads: Reading['reads']): object {
  return role.machine?.readState(role, view, reads) ?? readFields(role, view, reads);
}

export function readFields(
  role: RoleDefinition,
  view: NodeView,
  reads: Reading['reads'],
  guard = guardState,
): object {
  if (role.hasTags && CLASS in role.state) {
    // A proxy would hide the #private fields from the methods, so every field counts as read.
    for (const key in role.state) if (key !== CLASS) reads?.push([view.name, key]);
    return unpackState(role, view.fields);
  }
  const state: object = guard(unpackState(role, view.fields));
  if (reads === null) return state;
  return new Proxy(state, {
    get(target, field) {
      const key = Object.keys(role.state).find((one) => formatKey(one) === field);
      if (key !== undefined) reads.push([view.name, key]);
      return Reflect.get(target, field);
    },
  });
}

/** A field that `fields` lacks has its initial value. */
export function unpackState(role: RoleDefinition, fields: Fields): Record<string, unknown> {
  const state = unpackFields(role, fields);
  current.keeper?.restore(state, fields);
  const whole = role.machine ? arrangeFields(state, fields) : state;
  guards.seeState?.(role.name, whole);
  return whole;
}

function unpackFields(role: RoleDefinition, fields: Fields): Record<string, unknown> {
  if (role.hasTags) {
    const own = Object.entries(fields).filter(([key]) => Object.hasOwn(role.state, key));
    return Object(unpack({ ...role.state, ...Object.fromEntries(own) }));
  }
  const state: Record<string, unknown> = {};
  const exact = getExact(fields);
  for (const field in role.state) {
    const value = fields[field];
    if (current.keeper && field in exact) state[field] = null;
    else state[field] = unpack(value === undefined ? (role.state[field] ?? null) : value);
  }
  return state;
}

/** The messages are sorted by content, because the model checker does not know their ages. */
export function readInFlight(definition: Definition): object[] {
  const { source } = requireClaim(definition, 'Only a claim can read sim.inFlight.');
  return source
    .listMessages()
    .map(({ from, to, type, payload }) => {
      const body = toBody(payload);
      const message = { from, to, type, body: unpackBody(body, payload[EXACT_FIELD]) };
      return { message, text: canonical([from, to, type, body]) };
    })
    .sort((a, b) => compareNames(a.text, b.text))
    .map(({ message }) => guardMessage(message));
}

export function readTime(definition: Definition): number {
  const { source } = requireClaim(
    definition,
    'Only a claim can read sim.now. A node uses me.now().',
  );
  return toMilliseconds(source.getTime());
}

export function toMilliseconds(micros: number | null | undefined): number {
  if (micros !== null && micros !== undefined) return micros / 1000;
  guards.needsTime = true;
  throw TIME_IS_UNKNOWN;
}

function requireClaim({ reading }: Definition, message: string): Reading {
  if (reading === null) throw new UsageError(message);
  if (!reading.isAboutChange) return reading;
  throw new UsageError('An everyStep claim can read only its two parameters. Use sim.always.');
}
