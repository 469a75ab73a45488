/** The guide of a lesson's traces. */
import type { Guide } from '../trace/guide.ts';
import type { Scenario } from './scenario.ts';

/** Returns the family's guide, with the lesson's own labels and roles. */
export function buildGuide({ family, lesson }: Scenario): Guide {
  const { labels: own, lanes } = lesson.picture ?? {};
  const guide = {
    ...family?.guide,
    ...(lanes && { lanes: { ...family?.guide?.lanes, ...lanes } }),
  };
  if (!own) return guide;
  const messages = { ...guide.labels?.messages, ...own.messages };
  const operations = { ...guide.labels?.operations, ...own.operations };
  return { ...guide, labels: { messages, operations } };
}
