/** The state of a store, an RPC server or any other node, as one line for each value. */
import type { ZmqSocket } from '../../../../scenarios/shared/zeromq/shown-data.ts';
import type { RpcServer } from '../../../../scenarios/rpc/protocol/shown-data.ts';
import type { Moment, NodeMoment } from '../../../../sim-core/trace/moment.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { read, type Shape } from '../../../model/shapes/shape.ts';
import { formatData, getFormatter } from '../../../model/text/format-data.ts';
import { computeStoreStep, readPart } from '../../systems/shared/store-step.ts';
import { computeEntries, type EntryRow } from '../../systems/store/entries.ts';
import { listShownRows } from '../../systems/stored-rows.ts';
import { findActiveKey, getEntryColor } from './active-key.ts';
import { describeCall, listLatestCalls } from './outcomes.ts';
import type { StateCell, StateRow, StateSheet } from './sheet.ts';

/** Lists each server's entries, starting with the key of the latest call. */
export function describeEntries(run: OpenRecording, part: string, lines: number): StateSheet {
  const step = computeStoreStep(run, run.trace.length - 1, part);
  const key = findActiveKey(run);
  const entries = computeEntries(run.trace, step)
    .filter(({ alias, content, node }) => content !== null || node === '' || alias === key)
    .sort((a, b) => Number(b.alias === key) - Number(a.alias === key));
  const rows = step.stores.map(({ lane, now }): StateRow => {
    const own = entries.filter(({ node, writes }) => (node || writes.at(-1)?.node) === now.name);
    const cells = own.length > 0 ? own.map(describeEntry) : [{ text: 'no entries' }];
    return { lane, cells, ...(now.down && ON_DISK) };
  });
  return buildSheet(run, rows, lines);
}

/** Lists the values that a protocol shows on its lanes. */
export function describeFields(run: OpenRecording, moment: Moment, lines: number): StateSheet {
  const shown = listShownRows(run);
  const format = getFormatter(run.trace);
  const rows = moment.nodes.flatMap((node, lane): StateRow[] => {
    const cells = shown
      .filter((one) => one.node === node.name)
      .map(({ name, value }) => ({ text: name ? `${name} = ${format(value)}` : format(value) }));
    return cells.length > 0
      ? [{ lane, cells, ...(node.down ? ON_DISK : describeQueue(node)) }]
      : [];
  });
  return buildSheet(run, rows, lines);
}

const ON_DISK = { note: 'on its disk' };

/** A node without values shows its latest call. */
function buildSheet(run: OpenRecording, stored: readonly StateRow[], lines: number): StateSheet {
  const calls = listLatestCalls(run).filter(
    (call) => !stored.some((row) => row.lane === call.lane),
  );
  const rows = [
    ...stored.map((row) => limitLines(row, lines)),
    ...calls.map((call) => describeCall(run, call)),
  ];
  return { shape: 'fields', title: '', rows };
}

function limitLines(row: StateRow, lines: number): StateRow {
  const { cells, note = '' } = row;
  if (cells.length <= lines) return row;
  const more = `and ${cells.length - lines} more ${note}`.trim();
  return { ...row, cells: cells.slice(0, lines), note: more };
}

function describeEntry({ alias, node, content, version, writes, written }: EntryRow): StateCell {
  if (node === '') return { text: `${alias} is lost`, color: 'bad', isDashed: true };
  const client = writes.find(({ event }) => event === written)?.client;
  const author = client ? `, by ${client}` : '';
  if (content === null) return { text: `${alias} removed${author}` };
  return { text: `${alias} = ${formatData(content)}${author}`, color: getEntryColor(version) };
}

const REQUEST = { client: 'string', procedure: 'string' } satisfies Shape<RpcServer['job']>;
const SOCKET = { pipes: [{ inbox: [{ body: 'json' }] }] } satisfies Shape<ZmqSocket>;

/** Describes the call that an RPC server executes, and the requests that wait in its socket. */
function describeQueue(node: NodeMoment): Pick<StateRow, 'heading' | 'note'> {
  const { job } = readPart({ job: REQUEST } satisfies Shape<RpcServer>, node, 'server');
  const isBusy = node.state?.parts.some(({ name, value }) => name === 'server' && value === 'busy');
  if (!isBusy || job.procedure === '') return {};
  const clients = readPart(SOCKET, node, 'rep').pipes.flatMap(({ inbox }) =>
    inbox.map(({ body }) => read(REQUEST, body).client),
  );
  return {
    heading: `executes ${job.client}’s ${job.procedure}`,
    note: clients.length > 0 ? `${clients.length} queued: ${clients.join(', ')}` : '',
  };
}
