/** Label of a log entry. A value is quoted, so that it cannot be read as a term or an index. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import { formatCommand, formatEntryName, formatMembershipChange } from '../../text/format-data.ts';
import { read } from '../../shapes/shape.ts';
import { ENTRY } from '../../shapes/raft.ts';

/** The label of `write 3` is `"3"`. Other commands keep their names: `+S4`, `read`. */
export function describeEntry(entry: Json = null) {
  const { term, command } = read(ENTRY, entry);
  if (isGivenEntry(entry)) return { term, words: 'given', name: '', label: '' };
  const change = formatMembershipChange(entry);
  const words = change ?? formatCommand(command);
  const name = change ?? formatEntryName(command);
  return { term, words, name, label: name === words ? name : `"${name}"` };
}

/** True for an entry that a server was started with. Only its term is known. */
export function isGivenEntry(entry: Json): boolean {
  return getFields(entry)['isGiven'] === true;
}
