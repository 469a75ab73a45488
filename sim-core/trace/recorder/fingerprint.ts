/**
 * Run fingerprint: a 64-bit rolling hash of every event (time, kind, nodes, type, payload and
 * cause) and every random draw. Names are hashed, never indices. Notes and facts are excluded.
 *
 * A checkpoint is kept every 256 events, so that two runs can be bisected to their first
 * difference.
 */
import { dropExact, EXACT_FIELD } from '../../conventions/exact.ts';
import { Hash64, hashName, hashText } from '../../base/hash.ts';
import { canonical } from '../../base/json.ts';
import { CLASS, dropSubclasses } from '../../conventions/packed.ts';
import { isSilent, type TraceEvent } from '../../kernel/events/event.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import { signedWords } from './growable.ts';

/** Reused buffers for the words of one event and of one draw. */
const EVENT_WORDS = new Int32Array(16).fill(hashName(''));
/** The names that are hashed in `EVENT_WORDS`. */
const EVENT_NAMES = Array.from(EVENT_WORDS, () => '');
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
  const ordinals = signedWords();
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
      setName(2, event.kind);
      setName(3, event.node);
      setName(4, event.part);
      setName(5, event.peer);
      setName(6, event.peerPart);
      setName(7, event.type);
      words[8] = event.cause < 0 || event.cause >= ordinals.length ? -1 : ordinals.at(event.cause);
      words[9] = event.n;
      words[10] = event.copy;
      words[11] = hashRecent(event.request);
      words[12] = event.request.length;
      setName(13, event.why);
      const text = getHashedText(event);
      words[14] = hashRecent(text);
      words[15] = text.length;
      hash.words(words);
      counted++;
      if (counted % CHECKPOINT_INTERVAL === 0)
        marks.push({ event: event.index, hash: hash.digest() });
    },
  };
}

/** Released links have the fingerprints of plain, sorted collections. */
function getHashedText({ text, data }: TraceEvent): string {
  const isPlain = !text.includes(CLASS) && !text.includes(EXACT_FIELD);
  return isPlain ? text : canonical(dropSubclasses(dropExact(data)));
}

/** Consecutive events often have the same name in a field, whose hash is then already in place. */
function setName(word: number, name: string): void {
  if (EVENT_NAMES[word] === name) return;
  EVENT_NAMES[word] = name;
  EVENT_WORDS[word] = hashName(name);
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
