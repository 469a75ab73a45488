/** The nodes of the live ring, and what the live screen reads from their states. */
import { getFields, type Fields } from '../../../../sim-core/base/text/fields.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { CommandOffer, LiveReading } from '../../../../sim-core/lesson/live.ts';
import { MASTER, TWELVE_HOURS } from '../../protocol/index.ts';
import { applyChange, findRefusal, MAX_UNFINISHED } from '../../protocol/nodes/live-record.ts';
import type { RingConsole } from '../../protocol/programs/console.machine.ts';
import type { RingRecord } from '../../protocol/nodes/record.ts';
import type { Command } from '../../../../sim-core/spec/spec.ts';
import type { NodeMoment } from '../../../../sim-core/trace/moment.ts';

export const CLOCK = { ...TWELVE_HOURS, places: { ...TWELVE_HOURS.places, E: 2, F: 6 } };
export const MEMBERS = Object.keys(CLOCK.places);
export const CLIENTS = ['X', 'Y'];
export const DEPUTY = 'Deputy';
export const MASTERS = [MASTER, DEPUTY];

/** A client holds this many commands, so that finishing a run has time for all of them. */
const MAX_QUEUED = 10;

export function read(nodes: readonly NodeMoment[]): LiveReading {
  const members = nodes.map(({ name }) => name).filter((name) => MEMBERS.includes(name));
  const { wanted, of } = readLists(nodes);
  const spares = members.filter((name) => !wanted.includes(name) && !of.includes(name));
  const clients = nodes.filter(({ name }) => CLIENTS.includes(name));
  const node = (clients.find(({ down, paused }) => !down && !paused) ?? clients[0])?.name ?? '';
  const offers = members.flatMap((member): CommandOffer[] => {
    const op = wanted.includes(member) ? 'remove' : 'add';
    if (findRefusal(wanted, { op, member }) !== null) return [];
    const label = op === 'add' ? 'Add to the ring' : 'Remove from the ring';
    return [{ on: member, label, command: { node, name: op, args: [member] } }];
  });
  return { aliases: { leader: findLeader(nodes), spare: spares[0] ?? '' }, offers, spares };
}

export function refuse({ node, name, args }: Command, nodes: readonly NodeMoment[]): string | null {
  const [word = ''] = args;
  if (readQueue(nodes, node).length >= MAX_QUEUED)
    return `${node} already has ${MAX_QUEUED} commands to send. Let the ring run first.`;
  if (name === 'add' || name === 'remove')
    return findRefusal(readLists(nodes).wanted, { op: name, member: word });
  const isBadCount = name === 'batch' && (Number(word) < 1 || Number(word) > MAX_UNFINISHED);
  return isBadCount ? `A batch should have from 1 to ${MAX_UNFINISHED} jobs.` : null;
}

/** Returns the current list, and the wanted list after the clients' queued commands. */
function readLists(nodes: readonly NodeMoment[]): Pick<RingRecord, 'wanted' | 'of'> {
  const record = getFields(
    readPart(nodes, 'Record', 'record')['state'] ?? null,
  ) as Partial<RingRecord>;
  // A record that crashed before its first command has an empty disk.
  const first = nodes
    .map(({ name }) => name)
    .filter((name) => MEMBERS.includes(name))
    .slice(0, -1);
  const { wanted = first, of = first } = record;
  const changes = CLIENTS.flatMap((client) => readQueue(nodes, client)).filter(
    (one) => 'member' in one,
  );
  return { of, wanted: changes.reduce(applyChange, wanted) };
}

function readQueue(nodes: readonly NodeMoment[], client: NodeId): RingConsole['queue'] {
  return (readPart(nodes, client, 'program') as Partial<RingConsole>).queue ?? [];
}

/** Returns the running Master with the highest term, or ''. */
function findLeader(nodes: readonly NodeMoment[]): NodeId {
  const getTerm = (name: NodeId) => Number(readPart(nodes, name, 'master')['term']);
  const acting = MASTERS.filter((name) => {
    const state = findPart(nodes, name, 'master')?.value ?? null;
    return state !== null && state !== 'deputy';
  });
  return acting.sort((a, b) => getTerm(b) - getTerm(a))[0] ?? '';
}

/** Returns a part's context, or its disk while it is down. */
function readPart(nodes: readonly NodeMoment[], node: NodeId, name: string): Fields {
  const part = findPart(nodes, node, name);
  return part?.value === null ? getFields(part.durable) : (part?.context ?? {});
}

function findPart(nodes: readonly NodeMoment[], node: NodeId, name: string) {
  return nodes.find((one) => one.name === node)?.state?.parts.find((one) => one.name === name);
}
