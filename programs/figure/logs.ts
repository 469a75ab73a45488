/** Lines of a log that repeat a message. They leave the diagram, and stay in the inspector. */
import type { Draft, DraftEvent } from '../../sim-core/formats/imports/draft.ts';
import { renumberEvent, renumberVerdict } from '../../sim-core/formats/imports/renumber.ts';

/**
 * Moves the whole log of a step from its notes to its input, and removes the notes left empty.
 * @param showsSetUp the set-up has no arrows, so its messages matter if a node failed
 */
export function moveRepeatedLogs(draft: Draft, showsSetUp: boolean): Draft {
  const logs = new Map<number, string[]>();
  const repeating = new Set<number>();
  const notes = draft.events.map((event): DraftEvent => {
    const { kind, cause = -1, data, details: { log } = {} } = event;
    if (kind !== 'note') return event;
    if (!logs.has(cause)) logs.set(cause, []);
    logs.get(cause)?.push(String(log ?? data));
    if (log === undefined) return event;
    repeating.add(cause);
    const { details: _, ...plain } = event;
    return cause < 0 && showsSetUp ? { ...plain, data: log } : plain;
  });
  if (repeating.size === 0) return draft;
  const isKept = ({ kind, data }: DraftEvent) => kind !== 'note' || data !== '';
  let next = 0;
  const positions = Int32Array.from(notes, (event) => (isKept(event) ? next++ : -1));
  const events = notes.map((event, index) => {
    const log = repeating.has(index) && logs.get(index)?.join('\n');
    return log ? { ...event, details: { ...event.details, log } } : event;
  });
  return {
    ...draft,
    events: events.filter(isKept).map((event) => renumberEvent(event, positions)),
    verdicts: draft.verdicts.map((verdict) => renumberVerdict(verdict, positions)),
  };
}
