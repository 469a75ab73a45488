/**
 * Display names for ZeroMQ's transport messages, shared by every family that uses its sockets.
 * Application messages keep their names and show their last frame.
 *
 *     zmtp.ready { connection, marks, ... }               handshake
 *     tcp.window { connection, read: 3 }                  room for 3
 *     news { connection, envelope: ['news'], body: 4 }    news 4
 *     ready { connection, envelope: [''], body: '' }      ready
 */
import type { Guide, DisplayNames, LabelTemplates } from '../../sim-core/trace/guide.ts';

/** Treats the sockets' own messages as background traffic, and shows their queues as a table. */
export const SOCKETS = {
  keeps: [{ shape: 'sockets', title: 'Sockets' }],
  transport: ['zmtp.ready', 'zmtp.error', 'zmtp.subscribe', 'tcp.window', 'tcp.fin', 'reconnect'],
} as const satisfies Guide;

export const ZEROMQ_WORDS: DisplayNames = {
  messages: {
    'zmtp.ready': 'handshake',
    'zmtp.error': 'refusal',
    'zmtp.subscribe': 'subscribe',
    'tcp.window': 'room',
    'tcp.fin': 'close',
  },
  // Hides these states, because a socket's queues are more informative.
  states: { open: '', closed: '' },
  of: ['connection'],
  fields: {
    body: 'value',
    topic: 'key',
    read: 'for',
    connection: '',
    envelope: '',
    identity: '',
    marks: '',
    keys: '',
    socketType: '',
    back: '',
    event: '',
    again: '',
  },
};

/** Diagram labels of the sockets' own messages. */
export const ZEROMQ_LABELS: LabelTemplates = {
  'zmtp.error': ['connection refused', 'refused'],
  'tcp.window': ['queue has room for {read}', 'room for {read}'],
};

/** Condition in a label template: the call was still blocked when the run ended. */
export const STILL_OPEN = '{error=still open at the end of the run}';
