/**
 * Data-driven story tests of the store. Each command is followed by its events. Every command gets
 * a two-minute slot, so that its timeout falls within it. Times are relative to the slot's start.
 *
 *     server car=free             initial values of the entries
 *     A put car roadster          a call; several at one moment are joined by `&`
 *     A open_stream film          a stream call; chunks have six characters
 *
 * `story-faults.ts` defines the faults. Here `delay` is in seconds.
 */
import { seconds } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { defineNode, type NodeSpec, type Part } from '../../../../sim-core/kernel/parts/part.ts';
import type { Input } from '../../../../sim-core/kernel/parts/stepper.ts';
import {
  formatChapters,
  parseChapters,
  playChapters,
  type Chapter,
} from '../../../../sim-core/testing/chapters.ts';
import { timedProgram, type TimedCall } from '../../../../sim-core/testing/timed.ts';
import { transcript } from '../../../../sim-core/trace/words/transcript.ts';
import type { OperationName, StoreRequest } from '../nodes/messages.ts';
import { playingClient, storeServer } from '../index.ts';
import { invoke } from '../programs/calls.ts';
import type { StreamResult } from '../nodes/stream.machine.ts';

/** Runs a story and returns the text that its file should contain. */
export function runStory(story: string): string {
  const chapters = parseChapters(story, () => SLOT);
  const lines = getTranscript(chapters);
  return formatChapters(chapters, (chapter) =>
    parseCalls(chapter).length === 0 ? ['ok'] : lines.flatMap((line) => within(line, chapter)),
  );
}

const SLOT = seconds(120);

/**
 * Internal lines of the program and the library. The messages and operations already cover them.
 */
const NOISE = / program: | store: \w+ store=/;

/** Runs the story and returns the lines of its transcript. */
function getTranscript(chapters: readonly Chapter[]): string[] {
  const contents = chapters.flatMap(({ command }) =>
    command.startsWith('server') ? parseContents(command) : [],
  );
  const clientCalls = chapters.flatMap(parseCalls);
  const clients = [...new Set(clientCalls.map(({ client }) => client))];
  const { trace } = playChapters(chapters, {
    nodes: [
      storeServer('server', Object.fromEntries(contents)),
      ...clients.map((client) => scripted(client, clientCalls)),
    ],
    links: 'unordered',
    delayUnit: seconds(1),
    bounds: { time: SLOT * (chapters.length + 1) },
  });
  return transcript(trace)
    .split('\n')
    .filter((line) => !NOISE.test(line));
}

/** Returns the line with its time relative to the slot, or nothing if it is in another slot. */
function within(line: string, { from }: Chapter): string[] {
  const [time = ''] = line.trimStart().split(' ');
  const since = Math.round(Number(time) * 1000) - from;
  if (since < 0 || since >= SLOT || time === '0.000') return [];
  return [(since / 1000).toFixed(3).padStart(10) + line.trimStart().slice(time.length)];
}

function parseContents(command: string): [string, string][] {
  return command
    .split(' ')
    .slice(1)
    .map((entry) => entry.split('=') as [string, string]);
}

interface ClientCall extends TimedCall {
  readonly client: string;
}

function parseCalls({ command, from }: Chapter): ClientCall[] {
  return command.split(' & ').flatMap((one) => {
    const [client = '', type = '', ...words] = one.split(' ');
    if (!/^[A-Z]$/.test(client)) return [];
    const call = type.includes('stream')
      ? parseStreamCall(type, words)
      : parseStoreCall(type, words);
    return [{ client, at: from, call }];
  });
}

function parseStoreCall(type: string, [alias, content, comparand]: readonly string[]): PartCall {
  const last = type === 'remove_if' ? { comparand: content } : { content, comparand };
  const fields = Object.entries({ alias, ...last }).filter(([, value]) => value !== undefined);
  return invoke({ type: type as OperationName, ...Object.fromEntries(fields) } as StoreRequest);
}

/** The only argument is the alias for `open_stream`, or else the offset. */
function parseStreamCall(type: string, [word]: readonly string[]): PartCall {
  if (word === undefined) return { part: 'stream', type };
  return {
    part: 'stream',
    type,
    payload: type === 'open_stream' ? { alias: word } : { offset: Number(word) },
  };
}

/** Creates a client that makes calls at the given times through the real client library. */
function scripted(name: string, clientCalls: readonly ClientCall[]): NodeSpec {
  const calls = clientCalls.filter(({ client }) => client === name);
  const streams = calls.some(({ call }) => call.part === 'stream');
  return defineNode(name, 'clients', [
    timedProgram(calls, describeStreamResult),
    ...(streams ? ['stream', 'store'] : ['store']).map(findPart),
  ]);
}

/** Describes stream results, some of which are local and appear in no message. */
function describeStreamResult(result: Input): string {
  if (!('current_offset' in result)) return '';
  const { operation, error, current_offset, entry_size } = result as unknown as StreamResult;
  return `${operation}: ${error ?? 'ok'}, at ${current_offset} of ${entry_size}`;
}

/** Returns a real client's part by name: its library or its stream handle. */
function findPart(wanted: string): Part {
  const film = { alias: '', afterConflict: 'stops', think: 0, show: 0, bufferSize: 6 } as const;
  const part = playingClient('A', 'server', film).parts.find(({ name }) => name === wanted);
  if (!part) throw new Error(`a client has no part named ${wanted}`);
  return part;
}
