/** The kinds of event that record a fault. The diagram needs them before the descriptors load. */
import type { EventKind } from '../event.ts';
import type { FaultEventKind } from './descriptors.ts';

const KINDS: Readonly<Record<FaultEventKind, true>> = {
  partition: true,
  heal: true,
  clog: true,
  unclog: true,
  linkDown: true,
  weather: true,
  crash: true,
  restart: true,
  pause: true,
  resume: true,
  clock: true,
  slowSync: true,
  command: true,
  liveness: true,
};

export function isFaultEvent(kind: EventKind): kind is FaultEventKind {
  return Object.hasOwn(KINDS, kind);
}
