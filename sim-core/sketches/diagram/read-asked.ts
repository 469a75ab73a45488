/** The questions of a diagram, which a row such as `ask: vector, concurrent e` selects. */
import { quoted } from '../../base/text/quoted.ts';
import { accept, reject, type Row, type SketchResult } from '../notation/rows.ts';
import { listConcurrent } from './clocks.ts';
import type { Asked, Clock, Diagram, DiagramEvent } from '../notation/diagram.ts';
import { CALL, findLabel } from './tokens.ts';

const CLOCKS: readonly Clock[] = ['lamport', 'vector'];
const FILLER = /^(?:and|with|to|[?.]|clocks?|stamps?|timestamps?|times?|events?)$/i;

type Drawn = Pick<Diagram, 'events' | 'messages' | 'cuts'>;

/** An arrow, an event without a name such as `send m1`, or any other word. */
const WORD = new RegExp(String.raw`-+>|→|\b${CALL.source}|(?:(?!-+>)[^\s,;→])+`, 'giu');
const ARROW = /^(?:-+>|→)$/;
const ADVICE = 'Ask for “lamport”, “vector”, “cut”, “concurrent a” or “a->b”.';

/** Without such a row, the diagram asks everything. */
export function readAsked(rows: readonly Row[], drawn: Drawn): SketchResult<Asked> {
  const topics = new Set<string>();
  const chosen = new Set<number>();
  const pairs = new Map<string, readonly [number, number]>();
  for (const row of rows) {
    const words = [...row.text.slice(row.start).matchAll(WORD)];
    const events = words.map((word) => findEvent(word, drawn));
    for (const [position, { 0: text, index }] of words.entries()) {
      const fail = (message: string) => reject(row, row.start + index, message);
      const topic = /^(lamport|vector|concurrent|cut)s?$/i.exec(text)?.[1]?.toLowerCase();
      const [before = -1, event = -1, after = -1] = [-1, 0, 1].map((by) => events[position + by]);
      const isInPair = [-1, 1].some((by) => ARROW.test(words[position + by]?.[0] ?? ''));
      if (ARROW.test(text)) {
        if (before < 0 || after < 0) return fail('Put an event on each side of this arrow.');
        pairs.set(`${before} ${after}`, [before, after]);
        topics.add('pairs');
      } else if (topic === 'cut' && drawn.cuts.length === 0) {
        return fail('The diagram has no cut. Put “|” in every process’s row.');
      } else if (topic) topics.add(topic);
      else if (event < 0) {
        if (!FILLER.test(text)) return fail(`${quoted(text)} is no question or event. ${ADVICE}`);
      } else if (!isInPair) {
        if (!topics.has('concurrent')) return fail(`Say what to ask about this event. ${ADVICE}`);
        chosen.add(event);
      }
    }
  }
  const isAsked = (topic: string): boolean => topics.size === 0 || topics.has(topic);
  return accept({
    clocks: CLOCKS.filter(isAsked),
    concurrent: chosen.size > 0 || !isAsked('concurrent') ? [...chosen] : chooseEvent(drawn.events),
    pairs: [...pairs.values()],
    cuts: isAsked('cut'),
  });
}

/** `>m1` and `send m1` stand for an event that may have no name. Returns -1 for any other word. */
function findEvent([word, verb, name]: RegExpExecArray, { events, messages }: Drawn): number {
  if (verb === undefined && !/^[<>]./.test(word))
    return findLabel(events, word.replace(/[?.]$/, ''));
  const message = messages[findLabel(messages, name ?? word.slice(1))];
  return (/^[>s]/i.test(word) ? message?.send : message?.receive) ?? -1;
}

/** Chooses the event that is concurrent with most nearly half of the other rows' events. */
function chooseEvent(events: readonly DiagramEvent[]): number[] {
  const imbalances = events.map((event) => {
    const others = events.filter(({ process }) => process !== event.process).length;
    return Math.abs(2 * listConcurrent(events, event).length - others);
  });
  return events.length < 2 ? [] : [imbalances.indexOf(Math.min(...imbalances))];
}
