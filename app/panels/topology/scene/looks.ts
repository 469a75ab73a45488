/** The look of each node at one moment: its shape, its colour and the note beside it. */
import type { Moment } from '../../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { getWindow } from '../../../model/axis/window.ts';
import { listNodeCaptions, nameTerm, type NodeCaption } from './node-text.ts';
import { readVotes, type Votes } from './voters.ts';

/** A colour of the palette, or the number of a term colour. */
export type Ink = 'soft' | 'ink' | 'ok' | 'unknown' | 'fail' | 'bad' | 'wall' | 'reply' | number;

export interface Note {
  /** Alternatives, from longest to shortest. */
  readonly texts: readonly string[];
  /** A soft note is the first to be left out. Any other is bold. */
  readonly ink: Ink;
  /** A second line, if there is room. */
  readonly detail?: string;
}

export interface NodeLook {
  readonly name: string;
  readonly caption: NodeCaption;
  /** The number of a term colour. */
  readonly color: number | null;
  readonly isFilled: boolean;
  readonly isClient: boolean;
  readonly hasTimers: boolean;
  readonly note: Note;
  readonly votes: Votes | null;
}

export function listLooks(trace: Trace, moment: Moment, callers: ReadonlySet<number>): NodeLook[] {
  const captions = listNodeCaptions(trace, moment);
  const members = captions.filter(({ condition }) => condition !== 'down' && condition !== 'spare');
  const isAgreed =
    members.some(({ role }) => role !== null) &&
    new Set(members.flatMap(({ term }) => term ?? [])).size === 1;
  return captions.map((caption, lane) => {
    const { term, role, condition } = caption;
    const name = trace.nodes[lane]?.name ?? '';
    // A follower does not repeat the term that its leader shows.
    const showsTerm = term !== null && (role !== null || !isAgreed);
    return {
      name,
      caption,
      color: condition === 'spare' ? null : term,
      isFilled: role === 'leader',
      isClient: term === null && callers.has(lane),
      // In a lesson, a removed server's timeout can be the point.
      hasTimers: condition !== 'spare' || (!getWindow(trace) && term !== 0),
      note: writeNote(caption, showsTerm ? `${nameTerm(trace, moment.nodes[lane])} ${term}` : ''),
      votes: readVotes(moment.nodes[lane]),
    };
  });
}

function writeNote(caption: NodeCaption, term: string): Note {
  const { state, role, condition, holds: detail } = caption;
  if (condition === 'down') return { texts: ['down'], ink: 'bad' };
  if (condition === 'spare') return { texts: [state, 'spare'], ink: 'soft' };
  if (condition === 'paused')
    return { texts: [...(role ? [`${role}, paused`] : []), 'paused'], ink: 'unknown', detail };
  const ink = role === null ? 'soft' : (caption.term ?? 'ink');
  const subject = role ?? state;
  if (term === '') return { texts: [subject], ink, detail };
  return {
    texts: subject === 'follower' || subject === '' ? [term] : [`${subject}, ${term}`, subject],
    ink,
    detail,
  };
}
