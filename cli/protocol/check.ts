/** `lightcone check ./mine.ts`: checks a user's protocol by seeds and by model checking. */
import { checkProtocolRows } from '../../sim-core/explore/check-protocol.ts';
import { DEFAULT_CHECK_STATES, finish } from '../../sim-core/explore/search-protocol.ts';
import { searchProtocol } from '../../sim-core/explore/search-protocol.ts';
import { serializeTally, sumTallies } from '../../sim-core/explore/serialized-tally.ts';
import type { SerializedTally } from '../../sim-core/explore/serialized-tally.ts';
import type { SearchReport } from '../../sim-core/reports/search.ts';
import { NO_RUNS } from '../../sim-core/explore/tally.ts';
import { PROTOCOL_ID } from '../../sim-core/spec/protocol-code.ts';
import { readArguments, readStateLimit } from '../arguments.ts';
import { CHECK_OPTIONS, readCheckOptions, selectVariants } from '../commands/check.ts';
import { commandResult, inputError, toJson, type CommandResult } from '../command-result.ts';
import { isInShard, writeShard, type ShardWork } from '../shard-file.ts';
import { throttleProgress, type Terminal } from '../terminal.ts';
import { splitIntoJobs, tallyJobs } from '../worker-pool.ts';
import { formatCheck } from '../commands/check/protocol-text.ts';
import type { ProtocolScenario } from './load.ts';

/** A shard has one result per variant. Each variant's search belongs to one shard. */
export type ProtocolCheckWork = ShardWork<
  {
    readonly code: string;
    readonly variants: readonly string[];
    readonly seeds: number;
    readonly states: number;
  },
  readonly { readonly tally: SerializedTally; readonly search: SearchReport | null }[]
>;

export async function checkProtocol(
  args: readonly string[],
  [protocol]: readonly ProtocolScenario[],
  terminal: Terminal,
  availableCores: number,
): Promise<CommandResult> {
  const read = readArguments(args, { switches: ['json'], values: [...CHECK_OPTIONS, 'states'] });
  if (!read.ok) return inputError(read.error);
  if (!protocol || read.value.names.length > 1) return inputError('Check one protocol at a time.');
  const selected = selectVariants(read.value, [protocol.lesson]);
  if (!selected.ok) return inputError(selected.error);
  const options = readCheckOptions(read.value, availableCores);
  if (!options.ok) return inputError(options.error);
  const limit = readStateLimit(read.value, DEFAULT_CHECK_STATES);
  if (!limit.ok) return inputError(limit.error);
  const [{ seeds, cores, sharding }, states] = [options.value, limit.value];
  const shard = sharding?.shard ?? { part: 1, of: 1 };
  const variants = selected.value.flatMap((one) => one.variants);
  const batches = variants.map((variant) => ({ scenario: PROTOCOL_ID, variant, parameters: {} }));
  const jobs = splitIntoJobs(batches, seeds).filter((_, index) => isInShard(shard, index));
  const onRuns = (runs: number, of: number): void => terminal.progress(`${runs} of ${of} runs`);
  const tallies = await tallyJobs(jobs, cores, onRuns, protocol.origin);
  const found = variants.map((variant, index) => ({
    tally: serializeTally(tallies[index] ?? NO_RUNS),
    search:
      states > 0 && isInShard(shard, index)
        ? finish(searchProtocol(protocol, variant, { states }), throttleProgress(terminal))
        : null,
  }));
  terminal.progress('');
  const asked = { code: protocol.origin.code, variants, seeds, states };
  if (sharding) return writeShard(sharding, { command: 'check', asked, found });
  const isJson = read.value.switches.has('json');
  return mergeProtocolCheck({ asked, found: [found] }, isJson, protocol, terminal);
}

export function mergeProtocolCheck(
  { asked, found }: { asked: ProtocolCheckWork['asked']; found: ProtocolCheckWork['found'][] },
  isJson: boolean,
  protocol: ProtocolScenario,
  terminal: Terminal,
): CommandResult {
  const rows = asked.variants.flatMap((variant, index) => {
    const parts = found.flatMap((shard) => shard[index] ?? []);
    const [search = null] = parts.flatMap((part) => part.search ?? []);
    return checkProtocolRows(
      protocol,
      variant,
      sumTallies(parts.map(({ tally }) => tally)),
      search,
    );
  });
  const out = isJson ? toJson(rows) : formatCheck(rows, protocol, terminal);
  return commandResult(out, rows.every(({ ok }) => ok) ? 0 : 1);
}
