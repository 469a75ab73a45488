/** Completion of a console line, from the state of the run and the commands given so far. */
import { formatTimer } from '../../conventions/timer-names.ts';
import { formatUsage, type NodeCommand } from '../commands.ts';
import type { Command } from '../../spec/spec.ts';
import { formatWord } from '../../trace/faults/phrases.ts';
import { findNode } from './actions.ts';
import { listTokens, readHead, VERB_NAMES, VERBS, type Verb } from './console.ts';
import type { LiveNode, LiveStatus } from './view.ts';

export interface Completions {
  readonly items: readonly Completion[];
  /** The form and purpose of the statement that is being written, or ''. */
  readonly usage: string;
}

interface Completion {
  /** What the list shows, and its explanation. */
  readonly text: string;
  readonly words: string;
  /** The line with this completion. */
  readonly line: string;
}

interface Candidate {
  readonly word: string;
  readonly words: string;
  readonly text?: string;
}

const ABOUT: Readonly<Record<Verb, string>> = {
  crash: 'Stops a node, which keeps only its disk',
  restart: 'Starts a crashed node again',
  pause: 'Freezes a node, which keeps its memory',
  resume: 'Lets a paused node continue',
  timeout: 'Fires a node’s timer now',
  isolate: 'Cuts a node off from all others',
  partition: 'Splits the network',
  heal: 'Ends every partition',
  drop: 'Loses a message in flight',
  hold: 'Stops a message until it is released',
  release: 'Lets a held message arrive',
  loss: 'Loses this share of all messages',
  latency: 'Sets how long messages take, or “default”',
};

/**
 * Completes the last word of a line. An empty line lists every command and action.
 * @param earlier the commands of the run, whose arguments are offered again
 */
export function completeLine(
  line: string,
  status: LiveStatus,
  earlier: readonly Command[],
): Completions {
  const all = listTokens(line);
  const tokens = all.slice(all.findLastIndex(({ kind }) => kind === 'semicolon') + 1);
  const last = tokens.at(-1);
  const partial = last?.end === line.length && last.word !== '|' ? tokens.pop() : undefined;
  const words = tokens.map(({ word }) => word);
  const { candidates, usage } = listCandidates(words, status, earlier);
  const typed = partial?.word.toLowerCase() ?? '';
  const start = line.slice(0, partial?.start).replace(/[|;]$/, '$& ');
  const items = candidates
    .filter(({ word }, index) => candidates.findIndex((one) => one.word === word) === index)
    .filter(({ word }) => word.toLowerCase().startsWith(typed))
    .map(({ word, words: about, text = word }) => {
      return { text, words: about, line: `${start}${word === '|' ? word : formatWord(word)} ` };
    });
  return { items, usage };
}

function listCandidates(words: readonly string[], status: LiveStatus, earlier: readonly Command[]) {
  const [first] = words;
  if (first === undefined) {
    const verbs = VERB_NAMES.map((word) => ({ word, text: VERBS[word], words: ABOUT[word] }));
    const owners = listNodes(status, (node) => status.commands.some((c) => c.node === node.name));
    return { candidates: [...status.commands.map(toCandidate), ...verbs, ...owners], usage: '' };
  }
  const head = readHead(words, status);
  if (!head.ok) {
    const own = words.length === 1 ? listCommandsOf(first, status) : [];
    return { candidates: own.map(toCandidate), usage: '' };
  }
  if ('verb' in head.value) {
    const { verb, args } = head.value;
    const usage = `${VERBS[verb]}: ${ABOUT[verb]}`;
    return { candidates: listVerbArguments(verb, args, status), usage };
  }
  const { node, name, args } = head.value;
  const known = node === undefined ? status.commands : listCommandsOf(node, status);
  const spec = known.find((one) => one.name === name);
  if (!spec) return { candidates: [], usage: '' };
  const usage = `${formatUsage(spec)}: ${spec.about}`;
  return { candidates: listArguments(spec, args.length, status, earlier), usage };
}

function toCandidate(command: NodeCommand): Candidate {
  return { word: command.name, text: formatUsage(command), words: command.about };
}

function listCommandsOf(written: string, status: LiveStatus): NodeCommand[] {
  const found = findNode(written.replace(/[:>]$/, ''), status);
  return status.commands.filter(({ node }) => found.ok && node === found.value.name);
}

/** Lists the nodes that fit, after their aliases. */
function listNodes(status: LiveStatus, fits: (node: LiveNode) => boolean): Candidate[] {
  const nodes = status.nodes.filter(fits);
  const aliases = Object.entries(status.aliases).flatMap(([word, node]) =>
    nodes.some(({ name }) => name === node) ? [{ word, words: `now ${node}` }] : [],
  );
  const toWords = ({ is, group }: LiveNode) => (is === 'up' ? group : is);
  return [...aliases, ...nodes.map((node) => ({ word: node.name, words: toWords(node) }))];
}

const MAX_EARLIER = 8;

/** Offers the choices, or else the latest values of arguments with this name, and the example. */
function listArguments(
  own: NodeCommand,
  index: number,
  { commands }: LiveStatus,
  earlier: readonly Command[],
): Candidate[] {
  const argument = own.args[index];
  if (!argument) return [];
  const { name, choices, example } = argument;
  if (choices) return choices.map((word) => ({ word, words: name }));
  const used = earlier.flatMap((command) => {
    const spec = commands.find((one) => one.node === command.node && one.name === command.name);
    return command.args.filter((_, place) => spec?.args[place]?.name === name);
  });
  const latest = [...new Set(used.reverse())].slice(0, MAX_EARLIER);
  const examples = example === undefined ? [] : [fillExample(example, own.name, earlier)];
  return [
    ...latest.map((word) => ({ word, words: 'used before' })),
    ...examples.map((word) => ({ word, words: 'for example' })),
  ];
}

/** Replaces `#` with the next number for commands of this name, and skips used values. */
export function fillExample(example: string, name: string, given: readonly Command[]): string {
  if (!example.includes('#')) return example;
  const earlier = given.filter((command) => command.name === name);
  for (let number = earlier.length + 1; ; number++) {
    const value = example.replaceAll('#', String(number));
    if (!earlier.some(({ args }) => args.includes(value))) return value;
  }
}

function listVerbArguments(verb: Verb, args: readonly string[], status: LiveStatus): Candidate[] {
  const named = args.map((word) => {
    const found = findNode(word, status);
    return found.ok ? found.value : undefined;
  });
  const first = (candidates: Candidate[]) => (args.length === 0 ? candidates : []);
  switch (verb) {
    case 'crash':
    case 'isolate':
      return first(listNodes(status, ({ is }) => is !== 'down'));
    case 'restart':
    case 'pause':
    case 'resume':
      return first(listNodes(status, ({ is }) => is === NEEDED_STATES[verb]));
    case 'timeout':
      if (args.length !== 1) return first(listNodes(status, ({ timers }) => timers.length > 0));
      return (
        named[0]?.timers.map(({ timer }) => ({ word: formatTimer(timer), words: 'timer' })) ?? []
      );
    case 'partition': {
      const others = listNodes(status, (node) => !named.includes(node));
      const canSplit = others.length > 0 && named.at(-1) !== undefined;
      return canSplit ? [...others, { word: '|', words: 'starts the other side' }] : others;
    }
    case 'heal':
    case 'loss':
      return [];
    case 'latency':
      return first([{ word: 'default', words: 'the system’s own latency' }]);
    default: {
      const given = args.map((word, place) => (place < 2 ? named[place]?.name : word) ?? word);
      return listMessageWords(verb, given, status);
    }
  }
}

const NEEDED_STATES = { restart: 'down', pause: 'up', resume: 'paused' } as const;

/** Lists the next word of each message in flight that starts with the given words. */
function listMessageWords(verb: Verb, given: readonly string[], status: LiveStatus): Candidate[] {
  return status.messages.flatMap(({ from, to, type, n, isHeld }) => {
    const words = [from, to, type, String(n + 1)];
    const word = words[given.length];
    const fits = verb === 'drop' || isHeld === (verb === 'release');
    if (word === undefined || !fits || given.some((one, place) => one !== words[place])) return [];
    return [{ word, words: `${type} from ${from} to ${to}` }];
  });
}
