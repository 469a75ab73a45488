/**
 * Run fingerprint: a 64-bit rolling hash of every event (time, kind, nodes, type, payload and
 * cause) and every random draw. Names are hashed, never indices. Notes and facts are excluded.
 *
 * A checkpoint is kept every 256 events, so that two runs can be bisected to their first
 * difference.
 */
import { Hash64, hashText } from '../base/hash.ts';
import { isSilent, type TraceEvent } from '../kernel/event.ts';
import type { Recorder } from '../kernel/recorder.ts';

/** Engine format version. It changes whenever the same spec may give a different fingerprint. */
export const ENGINE_FORMAT = 2;

/** Maximum number of cached string hashes. */
const MAX_CACHED = 5000;

/** Number of events between two checkpoints. */
export const CHECKPOINT_INTERVAL = 256;

export interface HashCheckpoint {
  /** Index of the last event included in the hash. */
  readonly event: number;
  readonly hash: string;
}

export interface FingerprintRecorder extends Recorder {
  /** Returns the fingerprint so far, as 16 hexadecimal digits. */
  digest(): string;
  readonly marks: readonly HashCheckpoint[];
}

export function recordFingerprint(): FingerprintRecorder {
  const hash = new Hash64();
  const marks: HashCheckpoint[] = [];
  /**
   * Each event's position among the hashed events, so that adding a fact does not change the hash.
   */
  const ordinals: number[] = [];
  /** Cache of string hashes. Most names and payloads in a run repeat many times. */
  const cache = new Map<string, number>();
  let counted = 0;
  const name = (text: string): void => {
    let value = cache.get(text);
    if (value === undefined) {
      if (cache.size >= MAX_CACHED) cache.clear();
      cache.set(text, (value = hashText(text)));
    }
    hash.word(value);
  };
  const hashWithLength = (text: string): void => {
    name(text);
    hash.word(text.length);
  };
  return {
    marks,
    digest: () => hash.digest(),
    draw(domain, key, counter, value) {
      name(domain);
      name(key);
      hash.word(counter);
      hash.word(value);
    },
    event(event: TraceEvent) {
      ordinals.push(counted);
      if (isSilent(event.kind)) return;
      hash.number(event.at);
      name(event.kind);
      name(event.node);
      name(event.part);
      name(event.peer);
      name(event.peerPart);
      name(event.type);
      hash.word(event.cause < 0 ? -1 : (ordinals[event.cause] ?? -1));
      hash.word(event.n);
      hash.word(event.copy);
      hashWithLength(event.request);
      name(event.why);
      hashWithLength(event.text);
      counted++;
      if (counted % CHECKPOINT_INTERVAL === 0)
        marks.push({ event: event.index, hash: hash.digest() });
    },
  };
}
