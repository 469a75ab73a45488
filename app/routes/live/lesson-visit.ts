/** The visit to a lesson that a live system suggests, and the way back to that system's run. */
import { writeLink } from '../../../sim-core/spec/link.ts';
import { pauseLive } from '../../session/live/controls.ts';
import { linkToSystem } from '../../session/live/left-runs.ts';
import { getLiveFields, live, type LiveState } from '../../session/live/live.ts';
import { createTabValue } from '../../ui/page/tab-storage.ts';

export const BACK = 'Back to the live cluster';

/** The ids of the lesson and of the system, with a space between them. */
const visit = createTabValue('lightcone.lesson-visit');

/** Present and an embed stay as they are. Pausing writes the URL, to which Back returns. */
export async function visitLesson(scenario: string, variant?: string): Promise<void> {
  await pauseLive();
  const { spec } = live.getState();
  if (!spec) return;
  visit.set(`${scenario} ${spec.scenario}`);
  const { time: _, ...fields } = getLiveFields();
  location.hash = writeLink({
    spec: { scenario, ...(variant && { variant }), parameters: {}, interventions: [] },
    view: { ...fields, screen: 'live' },
  });
}

/** Returns the system that suggested the open lesson. */
export function findOrigin({ spec }: LiveState): string | undefined {
  const [lesson, system] = visit.get()?.split(' ') ?? [];
  return lesson === spec?.scenario ? system : undefined;
}

export function returnTo(system: string): void {
  location.hash = linkToSystem(system, getLiveFields().present === true);
}
