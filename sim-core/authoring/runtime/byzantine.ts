/** Traitors during a run. The set of traitors is a shared choice, and each lie is a choice. */
import type { Fields } from '../../base/text/fields.ts';
import { canonical, type Json } from '../../base/json.ts';
import { unpack } from '../program/data.ts';
import { UsageError } from '../program/errors.ts';
import type { Activation } from './activation.ts';
import { packBody } from './arguments.ts';
import { show } from './environment/show.ts';
import { chooseSilently, MAX_OPTIONS } from './choices.ts';
import { addDrawing, toText } from './draw.ts';
import { current, unpackBody } from './keeper.ts';

/** Decides whether a node that starts is a traitor. The ghost field hides that from its code. */
export function chooseLoyalty(activation: Activation): void {
  const { definition, node } = activation.site;
  const { byzantine } = definition;
  if (!byzantine?.nodes.includes(node) || activation.ghost?.isTraitor !== undefined) return;
  const isTraitor = chooseSilently(activation, byzantine.sets, 'traitors').includes(node);
  activation.ghost = { ...activation.ghost, isTraitor };
  if (isTraitor) addDrawing(activation, { shape: 'traitor' });
}

export interface Copy {
  readonly body: Fields;
  readonly exact: Json | undefined;
}

export function copyBody(given: unknown, type: string): Copy {
  return { body: packBody(given, type), exact: current.keeper?.keepBody(given) };
}

/** Returns the body that a traitor sends to this recipient, or null if it stays silent. */
export function chooseBody(
  activation: Activation,
  to: string,
  type: string,
  truth: Copy,
): Copy | null {
  const { definition, node } = activation.site;
  const listLies = definition.byzantine?.lies.get(type);
  if (!listLies) return truth;
  const lies = listLies(unpackBody(truth.body, truth.exact), { from: node, to });
  const others = packLies(lies, type).map(
    (body, index) => body && unpackBody(body, current.keeper?.keepBody(Object(lies)[index])),
  );
  const chosen = chooseSilently(activation, [unpack(truth.body), ...others]);
  if (chosen === null) {
    activation.emit({ type: 'note', params: `withholds ${type} from ${to}` });
    return null;
  }
  const lie = copyBody(chosen, type);
  if (canonical(lie.body) === canonical(truth.body)) return truth;
  addDrawing(activation, { shape: 'lie', truth: toText(unpack(truth.body)) });
  return lie;
}

/** Validates the alternatives to a body. Null stands for silence. */
export function packLies(given: unknown, type: string): (Fields | null)[] {
  if (!Array.isArray(given) || given.length >= MAX_OPTIONS) {
    const expected = 'an array of fewer than 1,000 bodies';
    throw new UsageError(`The lies for “${type}” should be ${expected}, not ${show(given)}.`);
  }
  return Array.from(given, (body) => (body === null ? null : packBody(body, type)));
}
