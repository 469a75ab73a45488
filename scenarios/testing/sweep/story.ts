/** Stories. Every variant's run has steps, and the story of an edited run tells the edit. */
import { expect, it } from 'vitest';
import { assert } from '../../../sim-core/base/assert.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { runForDisplay, type RunPayload } from '../../../sim-core/run/display/display-run.ts';
import type { Intervention } from '../../../sim-core/spec/spec.ts';
import { openTrace, type Trace } from '../../../sim-core/trace/trace.ts';

/** The end of a sentence that another follows. */
const FULL_STOP = /[.?!] [A-Z“]/;

export function checkStory(scenario: Scenario): void {
  const { id, seed, variants } = scenario.lesson;
  const show = (variant: string, interventions: readonly Intervention[]): RunPayload => {
    const spec = { scenario: id, variant, seed, parameters: {}, interventions };
    const shown = runForDisplay([scenario], spec, { asks: false, isFrozen: false });
    assert(shown.ok, 'the run is valid');
    return shown.value;
  };

  it('story: tells every variant, and a crash in the middle of its steps', () => {
    for (const variant of variants) {
      const { beats, trace: data } = show(variant.id, []);
      expect(beats.length, variant.id).toBeGreaterThan(0);
      const trace = openTrace(data);
      const middle = beats[beats.length >> 1]?.event ?? 0;
      const node = chooseVictim(trace, trace.event(middle).node);
      const at = Math.max(1, trace.at(middle) - 1);
      const edited = show(variant.id, [{ do: 'fault', at, fault: { type: 'crash', node } }]);
      const texts = edited.beats.filter(({ event }) => event >= 0).map(({ text }) => text);
      const crashes = texts.filter((text) => text.startsWith(`You crash ${node}`));
      expect(crashes, variant.id).toHaveLength(1 - edited.notApplied.length);
      if (crashes.length > 0) expect(texts.length, variant.id).toBeLessThanOrEqual(11);
      for (const { text, label = '', authored } of [...beats, ...edited.beats]) {
        if (authored === undefined) expect(omitQuotations(text), variant.id).not.toMatch(FULL_STOP);
        const words = `${text} ${label}`.replace(/`[^`]*`/g, '');
        expect(words, variant.id).not.toMatch(/\{[a-z][\w.]*\}|undefined|\[object|NaN/);
      }
    }
  });
}

function omitQuotations(text: string): string {
  return text.replace(/“[^”]*”/g, '“”');
}

/** An edit cannot crash a node that is down, so this avoids the nodes that the run crashes. */
function chooseVictim(trace: Trace, preferred: string): string {
  const events = Array.from({ length: trace.length }, (_, event) => event);
  const crashed = events.filter((one) => trace.kind(one) === 'crash').map((one) => trace.lane(one));
  const names = trace.nodes.filter((_, lane) => !crashed.includes(lane)).map(({ name }) => name);
  return names.includes(preferred) ? preferred : (names[0] ?? preferred);
}
