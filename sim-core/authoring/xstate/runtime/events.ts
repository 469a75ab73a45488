/** The events that a machine's functions get, from the kernel's inputs and from packed events. */
import { matchesState, type StateValue } from 'xstate';
import { getFields, isObject, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import type { Input } from '../../../kernel/parts/stepper.ts';
import { keepIds, watchCallId } from '../../program/call-id-reads.ts';
import { pack, unpack } from '../../program/data.ts';
import { UsageError } from '../../program/errors.ts';
import { EXACT_FIELD } from '../../program/fidelity.ts';
import { EXTERNAL_FIELD, MARKS_FIELD, readMarks } from '../../program/machine.ts';
import { toBody } from '../../program/payload.ts';
import type { Activation } from '../../runtime/activation.ts';
import { isReference } from '../../runtime/faithful/entries.ts';
import { unpackBody } from '../../runtime/keeper.ts';
import { createFieldGuard } from '../../runtime/field-guard.ts';
import { unpackContext } from './context.ts';
import { Sharing } from './sharing.ts';
import { isPlainObject, watchMissingFields } from './missing-fields.ts';
import { hasFields } from './nested-fields.ts';
import type { OutsideObjects } from './outside-objects.ts';

const guardSnapshot = createFieldGuard('A snapshot', {
  computed: {
    matches: (snapshot) => (state: StateValue) =>
      matchesState(state, Reflect.get(snapshot, 'value')),
    output: readEnding,
    error: readEnding,
  },
});

function readEnding(snapshot: object): undefined {
  if (Reflect.get(snapshot, 'status') === 'active') return undefined;
  throw new UsageError('A snapshot has no output or error. Read it in onDone or onError.');
}

/** Packs and unpacks what the actors of a node pass to each other, during one call. */
export class Courier {
  readonly sharing: Sharing;
  /** The paths that the code has read, and that an event from outside the node lacks. */
  readonly missing: string[] = [];
  readonly external = new Set<unknown>();
  /** For a copy of an event from outside, the type of that event. It is empty for other copies. */
  origin: string | null = null;
  private type = '';

  /** @param outside null under the old rules */
  constructor(
    private readonly activation: Activation,
    nextLabel: number,
    readonly outside: OutsideObjects | null,
  ) {
    this.sharing = new Sharing(nextLabel);
  }

  /** @param isExternal true if the protocol supplies the value, and not the machine */
  pack(value: unknown, name: string, isExternal = this.outside?.has(value)): Json {
    const { site, line } = this.activation;
    if (site.definition.hasOldRules) return keepIds(() => pack(value, name));
    const { output } = Object.getOwnPropertyDescriptors<object>(Object(value));
    const part = isExternal
      ? this.describeExternal(value, name)
      : this.external.has(output?.value) && 'output';
    if (part) return this.sharing.hand(value, name, line, { [EXTERNAL_FIELD]: part });
    const marks = this.outside?.listMarks(value) ?? [];
    return this.sharing.hand(value, name, line, marks.length > 0 ? { [MARKS_FIELD]: marks } : {});
  }

  private describeExternal(value: unknown, name: string): Json {
    const path = name === 'event' ? this.outside?.findPath(value) : undefined;
    if (path === undefined) return 'all';
    if (path !== 'event') return { origin: '' };
    return this.external.has(value) && this.origin === null
      ? 'all'
      : { origin: this.origin ?? this.type };
  }

  unpack(packed: Json, path = ''): unknown {
    const part = getFields(packed)[EXTERNAL_FIELD];
    if (part && isObject(part)) this.origin = String(part['origin']);
    return this.sharing.unpack(packed, (value) => {
      if (!part && isReference(value))
        this.outside?.watchInside(value, toName(path), readMarks(getFields(packed)));
      if (part !== 'output') return part ? this.watch(value, path) : value;
      return Object.assign(Object(value), { output: this.watch(Object(value).output, 'output.') });
    });
  }

  unpackEvent(input: Input): object {
    const { type, from, $event, snapshot } = input;
    this.type = type;
    if ($event !== undefined) {
      const packed: { readonly snapshot?: object } = Object(this.unpack($event));
      if (type.startsWith('xstate.snapshot.')) guardSnapshot(packed.snapshot ?? {});
      return packed;
    }
    if (from !== undefined) return Object(this.watch(unpackMessage(input), ''));
    // XState's own events have packed data in these fields.
    const event: Record<string, unknown> = { type };
    for (const field of ['input', 'output', 'error', 'actorId']) {
      const value = input[field];
      if (value !== undefined) event[field] = this.unpack(value, `${field}.`);
    }
    if (snapshot) event['snapshot'] = this.unpackSnapshot(getFields(snapshot));
    return event;
  }

  /** A bound actor's snapshot has no state value, and any data as its context. */
  unpackSnapshot({ status = 'active', value, context = null }: Fields): object {
    if (value === undefined)
      return guardSnapshot({ status, context: this.unpack(context, 'snapshot.context.') });
    const own = this.sharing.join(unpackContext(context), context);
    return guardSnapshot({ status, value: unpack(value), context: own });
  }

  private watch(value: unknown, path: string): unknown {
    if (!isReference(value)) return value;
    this.outside?.watchInside(value, toName(path), null);
    if (!isPlainObject(value)) {
      if (hasFields(value)) this.outside?.watchFixed(value, toName(path));
      this.external.add(value);
      return value;
    }
    const report = (field: string) => this.missing.push(path + field);
    const watched =
      this.outside?.watch(value, toName(path), report) ?? watchMissingFields(value, report);
    this.external.add(watched);
    return watched;
  }
}

/** Returns `event.output` for `output.`. */
function toName(path: string): string {
  return `event.${path}`.slice(0, -1);
}

/** A message's own field `from` wins over its sender, so a forwarded event stays the same. */
export function unpackMessage(input: Input): object {
  const { type, from, request } = input;
  // The body is a fresh copy, but it may be an instance of a class.
  const body: object = Object(unpackBody(toBody(input), input[EXACT_FIELD]));
  const isPlain = Object.getPrototypeOf(body) === Object.prototype;
  const event: Record<string, unknown> = isPlain ? Object(body) : { ...body };
  event['type'] = type;
  if (!('from' in event)) event['from'] = from;
  return request ? watchCallId(event, request) : event;
}
