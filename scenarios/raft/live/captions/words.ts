/** Names of Raft's commands and log entries, and small numbers as words. */
import { getFields, type Fields } from '../../../../sim-core/base/text/fields.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { LogEntry } from '../../protocol/nodes/messages.ts';
import type { Call } from '../../../../sim-core/run/live/captions/narrator.ts';
import { formatWords } from '../../../../sim-core/trace/words/values.ts';

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
const MAX_VALUE_LENGTH = 14;

export function spell(number: number): string {
  return NUMBERS[number] ?? String(number);
}

export function formatValue(value: Fields[string] | undefined): string {
  if (value === null || value === undefined) return 'nothing';
  return formatWords(value, MAX_VALUE_LENGTH) || '“”';
}

/** "A’s write of 2" */
export function nameCall({ node, name, args }: Call): string {
  return nameCommand(node, { ...args, op: name });
}

export function nameEntry({ command, term, isGiven }: LogEntry): string {
  if (isGiven) return `an entry of term ${term}`;
  if (!command) return `the no-op of term ${term}`;
  return nameCommand(command.clientId, getFields(command.command));
}

export function describeCommitted(entry: LogEntry): string {
  const { newServer, oldServer } = getFields(entry.command?.command ?? null);
  if (typeof newServer === 'string') return `${newServer} was added to the cluster.`;
  if (typeof oldServer === 'string') return `${oldServer} was removed from the cluster.`;
  return `${nameEntry(entry)} is committed.`;
}

function nameCommand(client: NodeId, { op, value, newServer, oldServer }: Fields): string {
  if (op === 'AddServer') return `${client}’s request to add ${String(newServer)}`;
  if (op === 'RemoveServer') return `${client}’s request to remove ${String(oldServer)}`;
  return op === 'write' ? `${client}’s write of ${formatValue(value)}` : `${client}’s read`;
}
