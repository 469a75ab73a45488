/** Outcomes and their causes, as the commentators of several lessons word them. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { capitalise } from '../../../../sim-core/base/text/format.ts';
import type { PartReading } from '../../../../sim-core/kernel/events/recorder.ts';
import {
  MAX_OUTCOME_LENGTH,
  type CaptionText,
} from '../../../../sim-core/run/live/captions/caption.ts';
import type { Outcome } from '../../../../sim-core/run/live/captions/commentator.ts';
import type { Draft, Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import { keepSentences } from '../../../../sim-core/run/live/captions/lessons/lines.ts';
import { isSeparated, nameNode } from '../../../../sim-core/run/live/captions/node-words.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { toSentence, withVerb } from './phrases.ts';

type Tense = 'present' | 'past';

/** Makes a sentence of each clause. The reason leaves out the clauses that do not fit. */
export function toOutcome(text: string, clauses: readonly string[], stall = ''): Outcome {
  const reason = [...new Set(clauses)].map(toSentence).reduce((kept, sentence) => {
    const longer = `${kept} ${sentence}`.trim();
    return longer.length <= MAX_OUTCOME_LENGTH ? longer : kept;
  }, '');
  return { text: toSentence(text), reason, ...(stall && { stall: capitalise(stall) }) };
}

/** Tells an event. The clauses must stay true, so they are in the past tense or state a rule. */
export function tellStep(text: string, ...clauses: readonly string[]): Draft {
  return toStep(toOutcome(text, clauses));
}

/** An outcome has room for a longer reason than other captions. */
export function toStep({ text, reason, events }: Outcome): Draft {
  const words = { text, reason: keepSentences(reason) };
  return { kind: 'progress', ...words, ...(events && { events }), isWhole: true };
}

/** Tells an event that decides something, with a numbered disc in the timeline. */
export function tellTurn(event: TraceEvent, label: string, step: Draft): Draft {
  return { ...step, kind: 'result', mark: { event: event.index, label } };
}

export function tellViolation(event: TraceEvent, claim: string, step: Draft): Draft {
  return { ...tellTurn(event, 'violation', step), kind: 'finding', tone: 'violated', claim };
}

/** Tells where things stand, in one entry of the history that follows the run. */
export function tellStanding(summarise: (scene: Scene) => Outcome, scene: Scene): Draft {
  const update = (later: Scene): CaptionText => {
    const { text, reason } = toStep(summarise(later));
    return { text, reason };
  };
  const tally = { topic: 'standing', isTally: true, isWhole: true };
  return { kind: 'result', ...update(scene), ...tally, update };
}

/**
 * Returns a clause for each condition, such as "A1 and A2 are down".
 * @param peer the node that needs the others, if a partition matters
 */
export function listOutages(
  scene: Scene,
  nodes: readonly NodeId[],
  peer?: NodeId,
  tense: Tense = 'present',
): string[] {
  const say = (subjects: readonly NodeId[], condition: string): string[] => {
    const [singular, plural] = tense === 'past' ? ['was', 'were'] : ['is', 'are'];
    const names = subjects.map(nameNode);
    return names.length > 0 ? [`${withVerb(names, singular, plural)} ${condition}`] : [];
  };
  const isAlone = (node: NodeId) =>
    scene.nodes.every((other) => other === node || isSeparated(scene, node, other));
  const cut = nodes.filter((node) => peer && node !== peer && isSeparated(scene, node, peer));
  const alone = peer && cut.length > 0 && isAlone(peer) ? [peer] : cut.filter(isAlone);
  const apart = peer && !alone.includes(peer) ? cut.filter((node) => !alone.includes(node)) : [];
  return [
    ...['down', 'paused'].flatMap((status) => {
      const stopped = nodes.filter((node) => scene.getStatus(node) === status);
      return say(stopped, status);
    }),
    ...say(alone, 'cut off from all other nodes'),
    ...say(apart, `cut off from ${nameNode(peer ?? '')}`),
  ];
}

/** Lists all that keeps a node from hearing its peer, if a held message blocks their connection. */
export function listObstacles(
  scene: Scene,
  node: NodeId,
  peer: NodeId,
  tense: Tense = 'present',
): string[] {
  const held = scene.held.find((one) => isBetween(one, node, peer));
  return [
    ...listOutages(scene, [node], peer, tense),
    ...listOutages(scene, [peer], undefined, tense),
    ...(held ? [describeHold(held, tense)] : []),
  ];
}

export function describeHold({ node, peer }: TraceEvent, tense: Tense = 'present'): string {
  const verb = tense === 'past' ? 'held' : 'hold';
  return `you ${verb} a message from ${nameNode(node)} to ${nameNode(peer)}`;
}

/** "you dropped the message from P1 to A2" */
export function describeLoss({ node, peer, why }: TraceEvent): string {
  const message = `a message from ${nameNode(peer)} to ${nameNode(node)}`;
  if (why === 'you') return `you dropped ${message}`;
  if (why === 'partition') return `a partition dropped ${message}`;
  return why === 'down' ? `${nameNode(node)} was down when a message came` : `${message} was lost`;
}

export function isBetween({ node, peer }: TraceEvent, one: NodeId, other: NodeId): boolean {
  return (node === one && peer === other) || (node === other && peer === one);
}

/** Reads a part's fields. A node that is down has only those on its disk. */
export function readPart<State>(parts: readonly PartReading[] = [], name: string): Partial<State> {
  const part = parts.find((one) => one.name === name);
  // The caller names the type of the part's own protocol.
  return (part?.value === null ? getFields(part.durable) : (part?.context ?? {})) as Partial<State>;
}

/** Reads the payload of a message, or the fields of a fact. */
export function readData<Data>({ data }: TraceEvent): Data {
  // The caller has checked the event's type.
  return getFields(data) as Data;
}
