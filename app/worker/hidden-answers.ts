/**
 * Live runs of a course that hides a lesson's text or verdicts. The run never gets the story or the
 * claims, so no caption can tell them. Neither affects the events or the fingerprint.
 */
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { readContinuation, type Caption } from '../../sim-core/run/live/captions/caption.ts';
import type { LiveView } from '../../sim-core/run/live/view.ts';
import type { HiddenSection } from '../../sim-core/teaching/pack.ts';

type Hidden = readonly HiddenSection[];

/** The server recognises its run's scenario by identity. */
let latest: { original: Scenario; key: string; copy: Scenario } | undefined;

export function hideInScenario(original: Scenario, hidden: Hidden): Scenario {
  const key = hidden.join();
  if (latest?.original === original && latest.key === key) return latest.copy;
  const told = hidden.includes('text') ? withoutStory(original) : original;
  latest = { original, key, copy: hidden.includes('verdicts') ? withoutClaims(told) : told };
  return latest.copy;
}

/** Captions still say what happens. Reasons count as text, and a narrator's alarms as verdicts. */
export function hideInView(view: LiveView, hidden: Hidden): LiveView {
  const hide = (caption: Caption): Caption => {
    const reason = readContinuation(caption);
    const told = hidden.includes('text') ? { ...caption, reason } : caption;
    if (!hidden.includes('verdicts') || told.kind !== 'finding') return told;
    const { id, at, text } = told;
    return { id, at, kind: 'result', text, reason };
  };
  const { history, current } = view.narration;
  const captions = { history: history.map(hide), current: current && hide(current) };
  return { ...view, narration: { ...view.narration, ...captions } };
}

function withoutStory(scenario: Scenario): Scenario {
  const variants = scenario.lesson.variants.map((variant) => ({ ...variant, story: [] }));
  return { ...scenario, lesson: { ...scenario.lesson, variants } };
}

function withoutClaims(scenario: Scenario): Scenario {
  return {
    ...scenario,
    lesson: { ...scenario.lesson, claims: [] },
    build: (...args) => ({ ...scenario.build(...args), claims: [] }),
  };
}
