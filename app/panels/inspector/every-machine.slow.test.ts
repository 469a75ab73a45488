/**
 * Checks that the inspector draws every state machine of every lesson and finds its rules' source.
 */
import ELK, { type ElkNode } from 'elkjs';
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { cacheResults } from '../../../scenarios/testing/cached-builds.ts';
import { listMachines, type StateDiagram } from '../../../sim-core/run/display/inspect-machines.ts';
import { buildCluster } from '../../../sim-core/run/run.ts';
import { isDeep } from '../../../sim-core/testing/depth.ts';
import { loadClassicSource } from '../code/classic-source.ts';
import { isClassic } from '../code/is-classic.ts';
import { formatMachine, formatTransition } from './machine/machine-text.ts';
import { buildGraph, buildScene } from './machine/graph.ts';
import { findRule, type RuleUse } from './source/find-rule.ts';
import { loadProtocolFiles } from './source/protocol-files.ts';

const elk = new ELK();

/** A graph has only the sizes of its labels, so many state machines have the same graph. */
const layOut = cacheResults((graph: ElkNode) => elk.layout(graph));

/** Lessons share most of their state machines, so each distinct one is checked once. */
const located = new Set<string>();
const drawn = new Set<string>();

describe.each(SCENARIOS)('$lesson.id', (scenario) => {
  const machines = new Map(
    scenario.lesson.variants
      .flatMap(({ id }) => listMachines(buildCluster(scenario, { variant: id, parameters: {} })))
      .map(({ diagram }) => [JSON.stringify(diagram), diagram]),
  );

  it('has its source: every named rule, or the whole file of a classic', async () => {
    if (isClassic(scenario.lesson.id)) {
      expect(await loadClassicSource(scenario.lesson.id)).toContain(`('${scenario.lesson.title}'`);
      return;
    }
    const files = await loadProtocolFiles(scenario.family.protocols);
    for (const [text, diagram] of machines) {
      const key = `${scenario.family.id} ${text}`;
      if (located.has(key)) continue;
      for (const use of listRules(diagram)) {
        const found = findRule(diagram, use, files);
        const written = found?.lines[found.line - found.first] ?? '';
        expect(written, `${use.verb}(${use.rule})`).toMatch(new RegExp(`\\b${use.rule}\\b`));
      }
      located.add(key);
    }
  });

  // Layout takes nearly all of the time.
  if (!isDeep(scenario.lesson.id)) return;

  it('shows every transition in the text, the overview and the detailed view', async () => {
    for (const [key, diagram] of machines) {
      if (drawn.has(key)) continue;
      const text = formatMachine(diagram);
      expect(
        diagram.transitions.map(formatTransition).filter((turn) => !text.includes(turn)),
      ).toEqual([]);
      for (const detail of ['afar', 'near'] as const) {
        const scene = buildScene(diagram, detail, await layOut(buildGraph(diagram, detail)));
        const labels = [
          ...scene.arrows.flatMap(({ arrow, label }) => (arrow && label ? arrow.labels : [])),
          ...scene.boxes.flatMap(({ box }) => box.rows),
        ];
        const shown = new Set(labels.flatMap(({ turns }) => turns));
        const missing = diagram.transitions.filter((_, number) => !shown.has(number));
        expect(missing, `${diagram.part}, ${detail}`).toEqual([]);
      }
      drawn.add(key);
    }
  });
});

function listRules({ root, transitions }: StateDiagram): readonly RuleUse[] {
  const states = [root, ...root.states];
  const stateActions = states.flatMap(({ initialActions, entry, exit }) => [
    ...initialActions,
    ...entry,
    ...exit,
  ]);
  const acts = [...stateActions, ...transitions.flatMap((turn) => turn.actions)];
  const uses = [
    ...acts.map(({ does, rule }) => ({ verb: does, rule })),
    ...transitions.map(({ guard }) => ({ verb: 'when', rule: guard ?? '' })),
  ];
  const distinct = new Map(uses.map((use) => [`${use.verb} ${use.rule}`, use]));
  return [...distinct.values()].filter(({ rule }) => rule !== '');
}
