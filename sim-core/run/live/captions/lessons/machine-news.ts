/** Captions of a user's XState machines: what each input did to the machine's state. */
import { getFields } from '../../../../base/text/fields.ts';
import { canonical } from '../../../../base/json.ts';
import type { NodeId } from '../../../../base/names.ts';
import { formatKey, isOwnKey } from '../../../../conventions/packed.ts';
import type { PartReading } from '../../../../kernel/events/recorder.ts';
import type { TraceEvent } from '../../../../trace/event.ts';
import { formatCommand } from '../../../../trace/faults/phrases.ts';
import { findTimedActor } from '../../../../trace/user-events.ts';
import { formatMachineState, formatOwnValue } from '../../../../trace/value-intervals.ts';
import { formatWords } from '../../../../trace/words/values.ts';
import type { PreparedRun } from '../../../prepare.ts';
import { readCommand } from '../calls.ts';
import type { Draft } from '../narrator.ts';
import { nameNode, nameNodes } from '../node-words.ts';
import { findTrigger, nameTimer, quoteMessage, tellSend } from '../tell-nodes.ts';
import type { Telling } from '../telling.ts';
import { WEIGHTS, type News } from './news.ts';

const MAX_OUTCOME_LENGTH = 60;

export class MachineNews {
  /** By node: its machine before the present instant. */
  private readonly earlier = new Map<NodeId, PartReading | undefined>();

  constructor(
    { scenario, cluster }: PreparedRun,
    private readonly telling: Telling,
  ) {
    const { holds = [] } = scenario.lesson.picture ?? {};
    const roles = holds.filter(({ path }) => path.length === 0).map(({ part }) => part);
    for (const { name, parts } of cluster.nodes)
      if (parts.some((part) => roles.includes(part.name))) this.earlier.set(name, undefined);
  }

  isStep({ kind, node }: TraceEvent): boolean {
    return kind === 'step' && this.earlier.has(node);
  }

  /** Returns null unless a running machine got the command. */
  tellCommand(event: TraceEvent): Draft | null {
    const { kind, node } = event;
    const { scene } = this.telling;
    if (kind !== 'command' || !this.earlier.has(node) || scene.getStatus(node) !== 'up')
      return null;
    const command = `“${formatWords(formatCommand(readCommand(event)))}”`;
    const [from, to] = this.readStates(node);
    const effect = this.describeEffect(event);
    const text =
      from === to
        ? `${command} left ${nameNode(node)} ${to === '' ? 'in its state' : `in ${to}`}.`
        : `${command} moved ${nameNode(node)} from ${from} to ${to}.`;
    const reason = effect || (from === to ? 'Nothing changed.' : '');
    return { kind: 'action', text, reason, isWhole: true };
  }

  /** Returns the news of a change of state or of a late reply, or null for any other event. */
  read(event: TraceEvent): News | null {
    const { kind, node, why } = event;
    if (!this.earlier.has(node)) return null;
    const toNews = (series: string, text: string, reason: string): News => ({
      event,
      series: `${node} ${series}`,
      weight: WEIGHTS.outcome,
      word: () => ({ kind: 'progress', text: `${nameNode(node)} ${text}.`, reason }),
    });
    const trigger = findTrigger(event, this.telling.scene);
    if (kind === 'note' && why === 'discard' && trigger?.kind === 'deliver') {
      const text = `ignored the late reply ${this.nameMessage(trigger)}`;
      return toNews('late', text, 'It had left the state that made the request.');
    }
    const [from, to] = this.readStates(node);
    if (kind !== 'step' || from === '' || to === '') return null;
    const isRetry = trigger?.kind === 'timerFired' && this.findSend(event) !== undefined;
    if (from === to && !isRetry) return null;
    const text = from === to ? `is still in ${to}` : `went from ${from} to ${to}`;
    const reason = [this.describeCause(trigger), this.describeEffect(event, from !== to)];
    return toNews(`${from} ${to}`, text, reason.join(' ').trim());
  }

  /** "S1 and S3 are in the state follower." */
  describeStates(): string[] {
    const running = [...this.earlier.keys()].filter((node) => {
      return this.telling.scene.getStatus(node) !== 'down' && this.readStates(node)[1] !== '';
    });
    return [...Map.groupBy(running, (node) => this.readStates(node)[1])].map(([state, nodes]) => {
      return `${nameNodes(nodes)} ${nodes.length > 1 ? 'are' : 'is'} in the state ${state}.`;
    });
  }

  endInstant(): void {
    for (const node of this.earlier.keys())
      this.earlier.set(node, this.telling.scene.listParts(node)[0]);
  }

  private readStates(node: NodeId): [from: string, to: string] {
    const before = this.earlier.get(node);
    const now = this.telling.scene.listParts(node)[0];
    return [formatPart(before), formatPart(now)];
  }

  private describeCause(trigger: TraceEvent | null): string {
    if (trigger?.kind === 'deliver') return `It received ${this.nameMessage(trigger)}.`;
    if (trigger?.kind !== 'timerFired') return '';
    const { node, type, peerPart: key } = trigger;
    if (findTimedActor(node, type, key) === null)
      return `Its ${nameTimer(type, this.telling.guide)} fired.`;
    // The note names the actor and its outcome.
    const note = this.telling.scene.listAfter(trigger).find(({ why }) => why === 'choice');
    return note ? `Its actor ${formatWords(note.data, MAX_OUTCOME_LENGTH)}.` : '';
  }

  /** Names the first message that the node sent, or else the fields that it changed. */
  private describeEffect(event: TraceEvent, omitsFields = false): string {
    const { node } = event;
    const send = this.findSend(event);
    if (send) return tellSend(send, this.telling).text.replace(`${nameNode(node)} `, 'It ');
    const before = getFields(this.earlier.get(node)?.context ?? null);
    const changes = Object.entries(this.telling.scene.listParts(node)[0]?.context ?? {})
      .filter(([key, now]) => isOwnKey(key) && canonical(now) !== canonical(before[key] ?? null))
      .map(([key, now]) => `${formatKey(key)} = ${formatOwnValue(now)}`);
    return omitsFields || changes.length === 0 ? '' : `It set ${changes.join(', ')}.`;
  }

  private findSend(event: TraceEvent): TraceEvent | undefined {
    const later = this.telling.scene.listAfter(event);
    return later.find(({ kind, node }) => kind === 'send' && node === event.node);
  }

  private nameMessage({ cause, peer }: TraceEvent): string {
    return `${quoteMessage(cause, this.telling)} from ${nameNode(peer)}`;
  }
}

function formatPart(part: PartReading | undefined): string {
  return formatMachineState(part?.value, part?.context['$runtime']);
}
