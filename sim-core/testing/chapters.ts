/**
 * The story format of the protocol tests. A story is a list of chapters, separated by blank lines.
 * A chapter has comments, one command and, after `----`, the output of that command.
 */
import { ms, seconds, type Micros } from '../base/time.ts';
import type { TraceEvent } from '../kernel/events/event.ts';
import type { Network, Rule } from '../network/rules.ts';
import type { Trace } from '../trace/trace.ts';
import { parseFaults, parseInterventions } from './story-faults.ts';
import { runTiny, type TinyWorld, type ObservedRun } from './tiny.ts';

export interface Chapter {
  readonly remarks: readonly string[];
  readonly command: string;
  /** The chapter's span of simulated time. `until` is exclusive. */
  readonly from: Micros;
  readonly until: Micros;
}

export interface StoryWorld extends Pick<TinyWorld, 'nodes' | 'bounds' | 'ends'> {
  readonly links: Network['links'];
  /** These take precedence over the default latency of one millisecond. */
  readonly rules?: readonly Rule[];
  /** The unit of the `delay` command. The default is a millisecond. */
  readonly delayUnit?: Micros;
}

/** Gives every command one second, and lists the events of that second after it. */
export function runStoryBySecond(
  story: string,
  build: (chapters: readonly Chapter[]) => StoryWorld,
  formatEvent: (event: TraceEvent, since: Micros) => readonly string[],
): string {
  const chapters = parseChapters(story, () => seconds(1));
  const { events } = playChapters(chapters, build(chapters));
  return formatChapters(chapters, (chapter) => {
    const lines = selectEvents(chapter, events).flatMap((event) =>
      formatEvent(event, chapter.from),
    );
    return lines.length === 0 ? ['ok'] : lines;
  });
}

/**
 * Advances time only on two commands:
 *
 *     run 200     lists the events of the next 200 ms, and then the state of every node
 *     skip 200    lists only the states
 */
export function runStoryByCommand(
  story: string,
  build: (chapters: readonly Chapter[]) => StoryWorld,
  formatEvent: (event: TraceEvent) => readonly string[],
  formatStates: (trace: Trace, index: number) => readonly string[],
): string {
  const chapters = parseChapters(story, (command) => {
    const [verb, millis] = command.split(' ');
    return verb === 'run' || verb === 'skip' ? ms(Number(millis)) : 0;
  });
  const ends = chapters.at(-1)?.until ?? 0;
  const { trace, events } = playChapters(chapters, { ...build(chapters), ends });
  return formatChapters(chapters, (chapter) => {
    if (chapter.until === chapter.from) return ['ok'];
    // Skipped events are formatted too, because a formatter may track which lines repeat.
    const lines = selectEvents(chapter, events).flatMap(formatEvent);
    const last = events.findLastIndex((event) => event.at < chapter.until);
    return [...(chapter.command.startsWith('skip') ? [] : lines), ...formatStates(trace, last)];
  });
}

/** Prints the time in milliseconds, the node and its peer, and then `text`. */
export function formatEventLine({ at, kind, node, peer }: TraceEvent, text: string): string {
  const who = peer === '' ? node : `${node} ${kind === 'send' ? '->' : '<-'} ${peer}`;
  return `${(at / 1000).toFixed(1).padStart(7)}  ${who.padEnd(9)} ${text}`.trimEnd();
}

export function parseChapters(story: string, duration: (command: string) => Micros): Chapter[] {
  let now = 0;
  return story
    .trim()
    .split(/\n\n+/)
    .map((chapter) => {
      const lines = chapter.split('\n');
      const remarks = lines.filter((line) => line.startsWith('#'));
      const command = lines.find((line) => line !== '' && !line.startsWith('#')) ?? '';
      const from = now;
      now += duration(command);
      return { remarks, command, from, until: now };
    });
}

/** Runs the world with the faults and interventions that the chapters name. */
export function playChapters(chapters: readonly Chapter[], world: StoryWorld): ObservedRun {
  const { links, rules = [], delayUnit = ms(1), ...rest } = world;
  const latency: Rule = { type: 'latency', latency: { shape: 'fixed', micros: ms(1) } };
  return runTiny({
    ...rest,
    network: { links, rules: [...rules, latency] },
    script: chapters.flatMap(({ command, from }) => parseFaults(command, from)),
    interventions: chapters.flatMap(({ command }) => parseInterventions(command, delayUnit)),
  });
}

export function formatChapters(
  chapters: readonly Chapter[],
  output: (chapter: Chapter) => readonly string[],
): string {
  const texts = chapters.map((chapter) => {
    const { remarks, command } = chapter;
    const body = command === '' ? [] : [command, '----', ...output(chapter)];
    return [...remarks, ...body].join('\n');
  });
  return `${texts.join('\n\n')}\n`;
}

function selectEvents({ from, until }: Chapter, events: readonly TraceEvent[]): TraceEvent[] {
  return events.filter(({ at }) => at >= from && at < until);
}
