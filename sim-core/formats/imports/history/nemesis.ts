/**
 * Conversion of the nemesis's entries to faults. Each action has two entries: a request, and a
 * report of what happened. The report's value decides, because `:start` means a partition in one
 * test and a restart in another. An action that is not understood becomes a note.
 */
import { shorten } from '../../../conventions/packed.ts';
import { isObject } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { isEqualJson, isList } from '../../../checkers/models/model.ts';
import type { DraftEvent } from '../draft.ts';
import type { Entry } from '../entries.ts';
import { readGrudge, type Grudge } from './grudges.ts';
import { format } from './labels.ts';

export type Fault = Pick<DraftEvent, 'kind' | 'node' | 'data'>;

export const NEMESIS = 'nemesis';

/** Returns the faults of each entry, and the servers that they name. */
export function readFaults(entries: readonly Entry[]) {
  const actions = entries.map(readAction);
  // A request is not shown if its report is understood. Old files have every entry twice.
  const isRequest: boolean[] = actions.map(() => false);
  const isRepeated = (a: Entry, b: Entry | undefined): boolean =>
    a.name === b?.name && isEqualJson(a.value, b.value);
  for (let i = entries.length - 2; i >= 0; i--) {
    const entry = entries[i]!;
    const next = entries[i + 1]!;
    const isReported = actions[i + 1] !== null || (isRequest[i + 1]! && isRepeated(entry, next));
    isRequest[i] = actions[i] === null && entry.name === next.name && isReported;
  }
  const cluster = new Cluster();
  let hasNotes = false;
  const faults = entries.map((entry, i): [Entry, Fault[]] => {
    if (isRequest[i] || isRepeated(entry, entries[i - 1])) return [entry, []];
    const changes = actions[i] ? cluster.apply(actions[i]) : [];
    // A test often ends by healing a whole network. After a note, a heal may end an unread fault.
    if (changes.length > 0 || (actions[i] === 'heal' && !hasNotes)) return [entry, changes];
    hasNotes = true;
    return [entry, [toNote(entry)]];
  });
  return { faults: new Map(faults), servers: cluster.servers };
}

type NodeFault = 'crash' | 'restart' | 'pause' | 'resume';
type Action = 'heal' | Grudge | Map<string, NodeFault>;

const BY_FUNCTION = new Map<Json, NodeFault>([
  ['kill', 'crash'],
  ['crash', 'crash'],
  ['start', 'restart'],
  ['restart', 'restart'],
  ['pause', 'pause'],
  ['resume', 'resume'],
]);

const BY_REPORT = new Map<Json, NodeFault>([
  ['killed', 'crash'],
  ['started', 'restart'],
  ['restarted', 'restart'],
  ['paused', 'pause'],
  ['resumed', 'resume'],
]);

/** A report that the action did not succeed on a node. */
const FAILURE = /error|exception|fail|refused|too-few|time-?out|timed.out/i;

function readAction({ name, value }: Entry): Action | null {
  if (value === 'network-healed' || value === 'fully connected') return 'heal';
  if (!isObject(value)) return readGrudge(value);
  const faults = new Map<string, NodeFault>();
  for (const [node, report] of Object.entries(value)) {
    if (FAILURE.test(format(report))) continue;
    // The digit or dot of a host name tells it from a field such as `:target`.
    const requested = /[\d.]/.test(node) || report === '' ? BY_FUNCTION.get(name) : undefined;
    const fault = BY_REPORT.get(isList(report) ? (report[0] ?? null) : report) ?? requested;
    if (fault) faults.set(node, fault);
  }
  return faults.size > 0 ? faults : null;
}

const MAX_NOTE = 200;

function toNote({ name, value }: Entry): Fault {
  const text = value === null ? name : `${name} ${format(value)}`;
  return { kind: 'note', node: NEMESIS, data: shorten(text, MAX_NOTE) };
}

/** The faults that can be a node's latest before each fault. A running node has "restart". */
const FOLLOWS: Readonly<Record<NodeFault, readonly NodeFault[]>> = {
  crash: ['restart', 'resume', 'pause'],
  restart: ['crash'],
  pause: ['restart', 'resume'],
  resume: ['pause'],
};

/** Tracks the faults in place. A restart or resume lists all nodes, including running ones. */
class Cluster {
  readonly servers = new Set<string>();
  private readonly latest = new Map<string, NodeFault>();
  private isPartitioned = false;

  apply(action: Action): Fault[] {
    if (action instanceof Map) {
      return [...action].flatMap(([node, kind]) => {
        if (!FOLLOWS[kind].includes(this.latest.get(node) ?? 'restart')) return [];
        this.servers.add(node);
        this.latest.set(node, kind);
        return [{ kind, node }];
      });
    }
    const heal: Fault[] = this.isPartitioned ? [{ kind: 'heal' }] : [];
    const { nodes = [], partitions = [] } = action === 'heal' ? {} : action;
    for (const node of nodes) this.servers.add(node);
    this.isPartitioned = partitions.length > 0;
    return [...heal, ...partitions.map((data): Fault => ({ kind: 'partition', data }))];
  }
}
