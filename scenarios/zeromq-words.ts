/**
 * What ZeroMQ's sockets say to each other, in plain words: for every family that stands on them. A
 * program's own messages keep their names, and say their last frame.
 *
 *     zmtp.ready { connection, marks, ... }               connect
 *     tcp.window { connection, read: 3 }                  room for 3
 *     news { connection, envelope: ['news'], body: 4 }    news 4
 *     ready { connection, envelope: [''], body: '' }      ready
 */
import type { Guide, PlainWords } from '../sim-core/trace/guide.ts';

/**
 * A program's messages are news; what sockets say to each other on their own account is not. Their
 * queues are worth a picture.
 */
export const SOCKETS = {
  keeps: [{ shape: 'sockets', title: 'Sockets' }],
  transport: [
    'zmtp.ready',
    'zmtp.error',
    'zmtp.subscribe',
    'zmtp.cancel',
    'tcp.window',
    'tcp.fin',
    'reconnect',
  ],
} as const satisfies Guide;

export const ZEROMQ_WORDS: PlainWords = {
  messages: {
    'zmtp.ready': 'connect',
    'zmtp.error': 'refusal',
    'zmtp.subscribe': 'subscribe',
    'zmtp.cancel': 'unsubscribe',
    'tcp.window': 'room',
    'tcp.fin': 'close',
  },
  // Of a socket that is open a viewer should look at its queues, and not at that.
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
