/** The types of this protocol's data that the page reads. Only types may be exported here. */
export type { Message as ZmqMessage } from './messages.ts';
export type { Socket as ZmqSocket } from './socket.ts';
