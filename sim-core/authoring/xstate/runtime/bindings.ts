/** The option `actors` of `sim.machine`, which says what each invoked actor does. */
import { formatList } from '../../../base/text/format.ts';
import { pack } from '../../program/data.ts';
import { suggestName, UsageError } from '../../program/errors.ts';
import {
  isRecord,
  toEventType,
  toFunction,
  toList,
  toOptions,
  toRange,
  type Options,
} from '../../runtime/arguments.ts';
import { show } from '../../runtime/environment/show.ts';
import { MAX_OPTIONS } from '../../runtime/choices.ts';
import { getName, nameTimer } from './actions.ts';
import type {
  Binding,
  MachineSource,
  OutcomeBinding,
  OutcomeKind,
  RequestBinding,
} from './definition.ts';

export function toBinding(name: string, given: unknown): Binding {
  const what = `the actor “${name}”`;
  if (typeof given === 'string' || (isRecord(given) && 'names' in given))
    return toRequestBinding(name, { to: given });
  if (!isRecord(given) || 'transition' in given) {
    throw new UsageError(
      `Bind ${what} to a role or to a list, not to ${show(given)}. ${advise([name])}`,
    );
  }
  if ('to' in given) {
    const known = ['to', 'request', 'reply', 'output', 'errors', 'events', 'snapshots'];
    return toRequestBinding(name, toOptions(given, `The binding of ${what}`, known));
  }
  const known = ['to', 'results', 'errors', 'events', 'snapshots', 'after'];
  return toOutcomeBinding(name, toOptions(given, `The binding of ${what}`, known));
}

/** Throws if an actor has no binding, or a binding has no actor. */
export function checkBindings({ actors, actorNames, bindings }: MachineSource): void {
  for (const name of Object.keys(actors).filter((one) => !bindings.has(one))) {
    if (actorNames.has(name)) throw new UsageError(`The actor “${name}” has two bindings.`);
    const hint = suggestName(name, [...actorNames]);
    throw new UsageError(`The machine invokes no actor “${name}”. ${hint}`);
  }
  const unbound = [...bindings].flatMap(([name, binding]) => (binding ? [] : [name]));
  if (unbound.length === 0) return;
  const names = formatList(unbound.map((name) => `“${name}”`));
  const advice = advise(unbound, Object.keys(actors).length > 0);
  throw new UsageError(`The machine invokes ${names}, whose own code never runs. ${advice}`);
}

function advise(names: readonly string[], hasOthers = false): string {
  const write = (name: string): string => (/^[A-Za-z_]\w*$/.test(name) ? name : `'${name}'`);
  const lists = names.map((name) => `${write(name)}: { results: [{}], errors: [] }`).join(', ');
  const request = `${write(names[0] ?? '')}: { to: 'server' }`;
  const option = `actors: { ${hasOthers ? '…, ' : ''}${lists} }`;
  return `Give sim.machine the option ${option}. For a request to a role, write ${request}.`;
}

function toRequestBinding(name: string, options: Options): RequestBinding {
  const { to, request = name, reply = 'done', errors = 'error', events = [], output } = options;
  const types = (given: unknown, kind: OutcomeKind) =>
    toList(given).map((type) => [toEventType(type), kind] as const);
  const done = types(reply, 'result');
  const failed = types(errors, 'error');
  // A type that the user lists wins over a default.
  const ended = options['reply'] === undefined ? [...done, ...failed] : [...failed, ...done];
  return {
    name,
    to,
    request: toEventType(request),
    replies: new Map([
      ...ended,
      ...types(events, 'event'),
      ...types(options['snapshots'] ?? [], 'snapshot'),
    ]),
    output: output === undefined ? (body) => body : toFunction(output, '“output”'),
  };
}

function toOutcomeBinding(name: string, options: Options): OutcomeBinding {
  const outcomes = (['result', 'error', 'event', 'snapshot'] as const).flatMap((kind) => {
    const values = options[`${kind}s`] ?? [];
    if (!Array.isArray(values))
      throw new UsageError(`The ${kind}s of “${name}” should be a list, not ${show(values)}.`);
    return Array.from(values, (given: unknown, index) => {
      const value = kind === 'event' && typeof given === 'string' ? { type: given } : given;
      if (kind === 'event') toEventType(isRecord(value) ? getName(value) : value);
      // This throws if the value is not data.
      pack(value, `${name}.${kind}s[${index}]`);
      return [`${kind} ${index + 1}`, { kind, value }] as const;
    });
  });
  if (outcomes.length > MAX_OPTIONS)
    throw new UsageError(`The actor “${name}” can have at most 1,000 outcomes.`);
  return {
    name,
    timer: nameTimer(`${name.slice(0, 100)} result`),
    range: toRange(options['after'] ?? [1, 10], `The time of the actor “${name}”`),
    outcomes: new Map(outcomes),
  };
}
