/** A user of the page, in any browser. Each action waits for its element, and fails on an error. */
import { setTimeout as pause } from 'node:timers/promises';
import type { Evaluator, Tab } from '../engine.ts';
import type { Query, Sighting } from './probe.ts';

export interface User {
  /** Waits for a visible element with this label or text. A canvas must have a drawing. */
  see(selector: string, text?: RegExp): Promise<void>;
  /** Waits until such an element is enabled and has stopped moving, and clicks it. */
  click(selector: string, text?: RegExp): Promise<void>;
  type(text: string): Promise<void>;
}

const TIMEOUT_SECONDS = 90;
const POLL_MILLISECONDS = 100;

export function createUser(evaluator: Evaluator, tab: Tab): User {
  return {
    async see(selector, text) {
      await waitFor(evaluator, [selector, text?.source ?? ''], () => true);
    },
    async click(selector, text) {
      const { x, y } = await waitFor(evaluator, [selector, text?.source ?? ''], (now, before) => {
        return now.isClickable && now.x === before?.x && now.y === before.y;
      });
      await tab.click(x, y);
    },
    type: (text) => tab.type(text),
  };
}

type Found = NonNullable<Sighting['found']>;

async function waitFor(
  evaluator: Evaluator,
  query: Query,
  isReady: (now: Found, before: Found | null) => boolean,
): Promise<Found> {
  const deadline = performance.now() + TIMEOUT_SECONDS * 1000;
  let before: Found | null = null;
  for (;;) {
    const reply = await evaluator.evaluate(`probe(${JSON.stringify(query)})`);
    const sighting = JSON.parse(reply) as Sighting;
    const { found, errors } = sighting;
    if (errors.length > 0) throw new Error(`The page had an error: ${errors.join('\n')}`);
    if (found && isReady(found, before)) return found;
    if (performance.now() > deadline) throw new Error(describeTimeout(query, sighting));
    before = found;
    await pause(POLL_MILLISECONDS);
  }
}

function describeTimeout([selector, pattern]: Query, { texts, found }: Sighting): string {
  const wanted = pattern === '' ? selector : `${selector} with /${pattern}/`;
  const lead = `Waited ${TIMEOUT_SECONDS} seconds for ${wanted}.`;
  if (found) return `${lead} It is disabled, covered or moving.`;
  if (texts.length === 0) return `${lead} The page shows no such element.`;
  return `${lead} The page shows: ${texts.map((text) => `“${text}”`).join(', ')}.`;
}
