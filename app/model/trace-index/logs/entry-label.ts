/** Label of a log entry. A value is quoted, so that it cannot be read as a term or an index. */
import {
  formatCommand,
  formatEntryName,
  formatMembershipChange,
  type DataFields,
} from '../../text/format-data.ts';

/** Returns `"3"` for `write 3`. Other commands keep their names: `+S4`, `read`. */
export function formatEntryLabel(entry: DataFields): string {
  const name = formatEntryName(entry['command']);
  const isValue = name !== formatCommand(entry['command']);
  return formatMembershipChange(entry) ?? (isValue ? `"${name}"` : name);
}
