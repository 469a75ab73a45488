/** Diagram labels of published messages, and of the calls that send and receive them. */
import type { DiagramLabels } from '../../../sim-core/trace/guide.ts';
import { STILL_OPEN, ZEROMQ_LABELS } from '../../shared/zeromq-words.ts';

export const LABELS: DiagramLabels = {
  messages: {
    ...ZEROMQ_LABELS,
    news: ['message {body}', 'msg {body}'],
    more: ['credit for {body} more', 'credit +{body}'],
  },
  operations: {
    receive: [
      '{outcome=ok}receive → {result}',
      '{outcome=ok}→ {result}',
      `${STILL_OPEN}receive has not returned`,
      `${STILL_OPEN}blocked`,
    ],
    stop: ['{outcome=ok}{key} stops', '{outcome=fail}{key} does not stop'],
  },
};
