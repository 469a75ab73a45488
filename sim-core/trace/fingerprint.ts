/**
 * Run fingerprint: a 64-bit rolling hash of every event (time, kind, nodes, type, payload and
 * cause) and every random draw. Names are hashed, never indices. Notes and facts are excluded.
 *
 * A checkpoint is kept every 256 events, so that two runs can be bisected to their first
 * difference.
 */
import { Hash64, hashName, hashText } from '../base/hash.ts';
import { isSilent, type TraceEvent } from '../kernel/event.ts';
import type { Recorder } from '../kernel/recorder.ts';

/** Engine format version. It changes whenever the same spec may give a different fingerprint. */
export const ENGINE_FORMAT = 2;

/** Reused buffers for the words of one event and of one draw. */
const EVENT_WORDS = new Int32Array(16);
const DRAW_WORDS = new Int32Array(4);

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
  let counted = 0;
  return {
    marks,
    digest: () => hash.digest(),
    draw(domain, key, counter, value) {
      DRAW_WORDS[0] = hashName(domain);
      DRAW_WORDS[1] = hashName(key);
      DRAW_WORDS[2] = counter;
      DRAW_WORDS[3] = value;
      hash.words(DRAW_WORDS);
    },
    event(event: TraceEvent) {
      ordinals.push(counted);
      if (isSilent(event.kind)) return;
      const words = EVENT_WORDS;
      words[0] = event.at;
      words[1] = Math.floor(event.at / 4294967296);
      words[2] = hashName(event.kind);
      words[3] = hashName(event.node);
      words[4] = hashName(event.part);
      words[5] = hashName(event.peer);
      words[6] = hashName(event.peerPart);
      words[7] = hashName(event.type);
      words[8] = event.cause < 0 ? -1 : (ordinals[event.cause] ?? -1);
      words[9] = event.n;
      words[10] = event.copy;
      words[11] = hashRecent(event.request);
      words[12] = event.request.length;
      words[13] = hashName(event.why);
      words[14] = hashRecent(event.text);
      words[15] = event.text.length;
      hash.words(words);
      counted++;
      if (counted % CHECKPOINT_INTERVAL === 0)
        marks.push({ event: event.index, hash: hash.digest() });
    },
  };
}

/** The latest text of each length below 512, and its hash. That is at most 256 kB. */
const RECENT_TEXTS = Array.from({ length: 512 }, () => '');
const RECENT_HASHES = new Int32Array(RECENT_TEXTS.length).fill(hashText(''));

/** Caches `hashText`. A payload is hashed when it is sent and when it arrives, and many repeat. */
function hashRecent(text: string): number {
  const { length } = text;
  if (length >= RECENT_TEXTS.length) return hashText(text);
  if (length > 0 && RECENT_TEXTS[length] !== text) {
    RECENT_TEXTS[length] = text;
    RECENT_HASHES[length] = hashText(text);
  }
  return RECENT_HASHES[length] ?? 0;
}
