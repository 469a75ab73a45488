/**
 * Data-driven tests of the kernel. A story lists a world and its inputs, then the resulting
 * transcript after a line of dashes.
 *
 *     world clerks seed=3 disks=2..4 ends=50      nodes of `story-worlds.ts`; times in ms
 *     1 tell S/clerk write word=a request=r1      an external message, with zero latency
 *     4 crash S torn                              a timed fault
 *     5 restart S empty
 *     when fact executed nth=2: crash $node, after=1 chance=1/2 times=3
 *     crashAfter S/clerk persist 0 torn
 *     you 4 crash S                               a user's intervention
 *     you 4 hurry S/bed doze@bed.asleep 0
 *     you collide A/bed doze@bed.asleep 0, B/bed doze@bed.asleep 0
 *
 * Other fault fields are written as JSON: `4 clockStep {"node":"S","by":500}`.
 */
import { ratio, type Range } from '../../base/random/integers.ts';
import type { Fault } from '../../network/faults.ts';
import { runTiny } from '../../testing/tiny.ts';
import { transcript } from '../../trace/words/transcript.ts';
import type { Intervention, TimerName } from '../schedule/interventions.ts';
import type { NodeSpec } from '../parts/part.ts';
import type { Pattern } from '../events/pattern.ts';
import type { EffectBoundary, ScriptedFault, TriggeredFault } from '../schedule/script.ts';
import { createWorldNodes } from './story-worlds.ts';
import { voice, type OutsideMessage } from './voice.ts';

/** Runs a story and returns the text that its file should contain. */
export function runStory(story: string): string {
  return `${story
    .trim()
    .split(/\n\n+/)
    .map((chapter) => runChapter(chapter.split('\n')))
    .join('\n\n')}\n`;
}

function runChapter(chapter: readonly string[]): string {
  const dashes = chapter.indexOf('----');
  const inputLines = dashes < 0 ? chapter : chapter.slice(0, dashes);
  const commands = inputLines.filter((line) => !line.startsWith('#'));
  const happened = commands.length === 0 ? [] : ['----', ...runCommands(commands)];
  return [...inputLines, ...happened].join('\n');
}

function runCommands([first = '', ...lines]: readonly string[]): string[] {
  const { world, seed = '1', disks, ends } = parseSettings(first);
  const interventionLines = lines.filter((line) => line.startsWith('you '));
  const interventions = interventionLines.map((line) =>
    parseIntervention(line.slice('you '.length)),
  );
  const scriptLines = lines.filter((line) => !line.startsWith('you ') && !line.includes(' tell '));
  const nodes = [...createWorldNodes(world ?? ''), ...externalSender(lines)];
  const { trace, outcome } = runTiny({
    nodes,
    network: { links: 'unordered', rules: RULES },
    script: scriptLines.map(parseScriptLine),
    interventions,
    seed: Number(seed),
    ...(disks ? { disks: parseRange(disks) } : {}),
    ...(ends ? { ends: micros(ends) } : {}),
  });
  const unapplied = interventions.flatMap((one, i) =>
    outcome.acted.has(one) ? [] : [interventionLines[i] ?? ''],
  );
  return [
    ...transcript(trace, { all: true })
      .split('\n')
      .filter((line) => !NOISE.test(line)),
    ...(outcome.ended === 'quiet' ? [] : [`ended: ${outcome.ended}, ${outcome.at / 1000} ms`]),
    ...unapplied.map((line) => `no longer applies: ${line}`),
  ];
}

/** Filters out node starts and the events of the external sender. */
const NOISE = /^ +0\.000 .*\bstart$|^ +[\d.]+ {2}U /;

const RULES = [
  { type: 'latency', latency: { shape: 'fixed', micros: 0 }, from: 'U' },
  { type: 'latency', latency: { shape: 'fixed', micros: 1000 } },
] as const;

function externalSender(lines: readonly string[]): NodeSpec[] {
  const messages = lines.flatMap((line): OutsideMessage[] => {
    const [at = '', verb, to = '', type = '', ...fields] = line.split(' ');
    return verb === 'tell' ? [{ at: micros(at), to, type, fields: parseFields(fields) }] : [];
  });
  return messages.length === 0 ? [] : [voice('U', messages)];
}

// Line parsers.

function parseSettings(line: string): Readonly<Record<string, string>> {
  const [, world = '', ...rest] = line.split(' ');
  return { world, ...Object.fromEntries(rest.map((word) => word.split('='))) };
}

function parseScriptLine(line: string): ScriptedFault {
  if (line.startsWith('when ')) return parseTrigger(line.slice('when '.length));
  if (line.startsWith('crashAfter ')) return parseCrashAfter(line);
  const [at = '', ...fault] = line.split(' ');
  return { at: micros(at), fault: parseFault(fault) };
}

function parseIntervention(line: string): Intervention {
  if (line.startsWith('when ')) return { do: 'when', ...parseTrigger(line.slice('when '.length)) };
  if (line.startsWith('crashAfter ')) return { do: 'crashAfter', ...parseCrashAfter(line) };
  if (line.startsWith('collide ')) {
    const [one = '', other = ''] = line.slice('collide '.length).split(', ');
    return { do: 'collide', timers: [parseTimer(one.split(' ')), parseTimer(other.split(' '))] };
  }
  const [at = '', word, ...rest] = line.split(' ');
  if (word === 'hurry') return { do: 'hurry', at: micros(at), ...parseTimer(rest) };
  return { do: 'fault', at: micros(at), fault: parseFault([word ?? '', ...rest]) };
}

function parseTrigger(line: string): TriggeredFault {
  const [pattern = '', response = ''] = line.split(': ');
  const [fault = '', options = ''] = response.split(', ');
  const { after, chance, times } = Object.fromEntries(
    options.split(' ').map((one) => one.split('=')),
  );
  const [num, of] = (chance ?? '').split('/').map(Number);
  return {
    when: parsePattern(pattern.split(' ')),
    fault: parseFault(fault.split(' ')),
    ...(after ? { after: micros(after) } : {}),
    ...(chance ? { chance: ratio(num ?? 0, of ?? 1) } : {}),
    ...(times ? { times: Number(times) } : {}),
  };
}

function parsePattern([kind = '', ...words]: readonly string[]): Pattern {
  const type = words.find((word) => !word.includes('='));
  const fields = parseFields(words.filter((word) => word.includes('=')));
  return { kind: kind as Pattern['kind'], ...(type ? { type } : {}), ...fields };
}

function parseCrashAfter(line: string) {
  const [, address = '', effect = '', n = '0', unsynced] = line.split(' ');
  const [node = '', part = ''] = address.split('/');
  const crashAfter = { node, part, effect: effect as EffectBoundary, n: Number(n) };
  return { crashAfter, ...(unsynced ? { unsynced: unsynced as 'lost' | 'torn' } : {}) };
}

/** "crash S torn", "restart S empty", "clockStep {…}". */
function parseFault([type = '', ...words]: readonly string[]): Fault {
  const rest = words.join(' ');
  if (rest.startsWith('{')) return { type, ...(JSON.parse(rest) as object) } as Fault;
  const [node, disk] = words;
  const field = type === 'restart' ? 'disk' : 'unsynced';
  return { type, ...(node ? { node } : {}), ...(disk ? { [field]: disk } : {}) } as Fault;
}

/** "S/bed doze@bed.asleep 0" */
function parseTimer([address = '', timer = '', n = '0']: readonly string[]): TimerName {
  const [node = '', part = ''] = address.split('/');
  const [name = '', key = ''] = timer.split('@');
  return { node, part, timer: name, key, n: Number(n) };
}

function parseFields(words: readonly string[]): { readonly [field: string]: string | number } {
  const pairs = words.map((word): [string, string | number] => {
    const [field = '', value = ''] = word.split('=');
    return [field, /^\d+$/.test(value) ? Number(value) : value];
  });
  return Object.fromEntries(pairs);
}

function parseRange(text: string): Range {
  const [low = '0', high = low] = text.split('..');
  return { low: micros(low), high: micros(high) };
}

function micros(millis: string): number {
  return Math.round(Number(millis) * 1000);
}
