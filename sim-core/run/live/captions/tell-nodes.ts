/** Generic captions of what nodes report: their roles and their notes. */
import { getFields } from '../../../base/fields.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { Guide } from '../../../trace/guide.ts';
import { phraseFact } from '../../../trace/words/facts.ts';
import { getTermName } from '../../../trace/words/term.ts';
import { formatWords } from '../../../trace/words/values.ts';
import type { Draft } from './narrator.ts';

const MAX_NOTE_LENGTH = 100;

export function tellFact(event: TraceEvent, guide: Guide): Draft | null {
  const { index, node, type, data } = event;
  const fields = getFields(data);
  const nameTerm = (): string => `${getTermName(guide, node)} ${formatWords(fields['term'])}`;
  const tell = (kind: Draft['kind'], phrase: string): Draft => {
    return { kind, text: `${node} ${phrase}.`, reason: '', topic: `${type} ${node}` };
  };
  switch (type) {
    case 'stands':
      return tell('progress', `became a candidate in ${nameTerm()}`);
    case 'leads': {
      const mark = { event: index, label: 'leads' };
      return { ...tell('result', `became the leader in ${nameTerm()}`), mark };
    }
    case 'resigns':
      return tell('result', `stepped down as the leader of ${nameTerm()}`);
    case 'marked': {
      const details = formatWords(fields['data']);
      const { action, byGuide } = phraseFact(event, guide);
      const phrase =
        byGuide === 'named'
          ? action
          : `reported “${formatWords(fields['label'])}”${details && ` (${details})`}`;
      return { ...tell('progress', phrase), topic: `${node} ${phrase}` };
    }
    default:
      return null;
  }
}

export function tellNote({ node, why, data }: TraceEvent): Draft | null {
  if (why !== '') return null;
  const note = formatWords(data, MAX_NOTE_LENGTH);
  const namesNode = note.startsWith(`${node} `) || note.startsWith(`The ${node} `);
  const text = `${namesNode ? '' : `${node}: `}${note}${/[.!?…]$/.test(note) ? '' : '.'}`;
  return { kind: 'progress', text, reason: '', topic: text };
}
