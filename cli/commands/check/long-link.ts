/** A link carries the packages that its protocol imports, and can then fill many screens. */
import { DEFAULT_CHECK_SEEDS, DEFAULT_CHECK_STATES } from '../../../sim-core/lesson/coverage.ts';
import { DEFAULT_EFFORT } from '../../../sim-core/reports/guided.ts';
import { formatCommand } from '../../protocol/format-command.ts';
import type { ProtocolOrigin } from '../../protocol/load.ts';
import { toParameterFlags } from '../../input/read-parameters.ts';
import type { Limits } from './shards.ts';

const MAX_LINK_LENGTH = 10_000;

/** Replaces a long link at the end of the text with the command that prints it. */
export function replaceLongLink(
  text: string,
  { origin: { file }, variant }: { readonly origin: ProtocolOrigin; readonly variant: string },
  { seeds, states = DEFAULT_CHECK_STATES, effort = DEFAULT_EFFORT, parameters }: Limits,
): string {
  const last = text.slice(text.lastIndexOf(' ') + 1);
  // Without a file, the command would need an equally long link.
  if (file === null || !last.startsWith('#/') || last.length <= MAX_LINK_LENGTH) return text;
  const command = formatCommand(
    ...['check', file, '--variant', variant, '--json'],
    ...toParameterFlags(parameters),
    ...(seeds === DEFAULT_CHECK_SEEDS ? [] : ['--seeds', String(seeds)]),
    ...(states === DEFAULT_CHECK_STATES ? [] : ['--states', String(states)]),
    ...(effort === DEFAULT_EFFORT ? [] : ['--effort', String(effort)]),
  );
  const size = Math.round(last.length / 1000);
  return `${text.slice(0, -last.length)}The link has ${size} kB. To print it: ${command}`;
}
