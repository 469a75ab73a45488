/**
 * Payload summaries. The kernel validates and measures every payload that is sent, and may need its
 * canonical text. Heartbeats, retries and broadcasts repeat the previous payload of their type, so
 * a run keeps one summary per message type and reuses it while the fields are the same.
 */
import { assert } from '../../base/assert.ts';
import { canonical, type Json } from '../../base/json.ts';
import type { Payload } from '../parts/effects.ts';
import { estimateBytes } from './emit.ts';

/** Stands for any empty list among the remembered values. */
const EMPTY_LIST: readonly Json[] = [];

/** The summary of the latest payload of one message type. */
export class PayloadSummary {
  /** The size that counts towards the run's bound. */
  bytes = 0;
  /** Two payloads of this type that get the same version are equal. */
  version = 0;
  private text: string | null = null;
  private readonly fields: string[] = [];
  /** Has no nested data, which a faulty protocol could change in place. */
  private readonly values: (Json | undefined)[] = [];
  /** Number of fields, or -1 if the next payload cannot be compared with this one. */
  private length = -1;

  /** Summarises this payload. Throws if it has a reserved field. */
  update(payload: Payload): void {
    if (this.isSame(payload)) return;
    let length = 0;
    let isFlat = true;
    for (const field in payload) {
      assert(
        field !== 'type' && field !== 'from' && field !== 'request' && field !== 'replyTo',
        'a payload must not have a field called type, from, request or replyTo',
      );
      const value = payload[field];
      const isNested = typeof value === 'object' && value !== null;
      if (isNested && !isEmptyList(value)) isFlat = false;
      this.fields[length] = field;
      this.values[length++] = isNested ? EMPTY_LIST : value;
    }
    this.length = isFlat ? length : -1;
    this.bytes = estimateBytes(payload);
    this.text = null;
    this.version++;
  }

  /** Returns the canonical text of the payload that `update` has just received. */
  getText(payload: Payload): string {
    return (this.text ??= canonical(payload));
  }

  private isSame(payload: Payload): boolean {
    const { fields, values, length } = this;
    let index = 0;
    for (const field in payload) {
      if (index >= length || field !== fields[index]) return false;
      const before = values[index++];
      const value = payload[field];
      if (before === EMPTY_LIST ? !isEmptyList(value) : before !== value) return false;
    }
    return index === length;
  }
}

function isEmptyList(value: Json | undefined): boolean {
  return Array.isArray(value) && value.length === 0;
}
