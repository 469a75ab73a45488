/** Both exports of every lesson's run. */
import { expect, test } from 'vitest';
import { SCENARIOS } from '../../scenarios/all.ts';
import { chooseLessons } from '../testing/depth.ts';
import { toRecording } from './exchange/recording/from-run.ts';
import { toInputFile } from './imports/given.ts';
import { openFiles } from './open/open.ts';
import { buildCluster, runCluster } from '../run/run.ts';
import { parseMermaid } from '../testing/mermaid.ts';
import { toChoices } from './exports/edn/write.ts';
import { exportRecording } from './export.ts';

function record(scenario, variant) {
  const { lesson } = scenario;
  const spec = {
    scenario: lesson.id,
    variant,
    parameters: {},
    seed: lesson.seed,
    interventions: [],
  };
  const cluster = buildCluster(scenario, spec);
  const result = runCluster(cluster, spec, { record: true });
  const recording = toRecording({ ...result, lesson, links: cluster.network.links });
  return { recording, choices: toChoices(result.historyModel) };
}

const DEEP = chooseLessons(SCENARIOS, ({ lesson }) => lesson.id);

test.each(DEEP.map((one) => [one.lesson.id, one]))('%s', async (id, scenario) => {
  const { variants, claims } = scenario.lesson;
  const { text } = exportRecording(record(scenario, variants[0].id), 'mermaid').value;
  expect((await parseMermaid(text)).statements).toHaveLength(
    text.match(/^ +(?:Note|L\d)/gm).length,
  );

  const claim = claims.find(({ name }) => name.includes('linearizable'))?.name;
  for (const variant of claim ? variants : []) {
    const run = record(scenario, variant.id);
    const expected = run.recording.verdicts.find((one) => one.claim === claim);
    if (!expected) continue;
    const exported = exportRecording(run, 'edn');
    if (!exported.ok) {
      expect([id, exported.error]).toEqual(['store/streaming', expect.stringContaining('_stream')]);
      continue;
    }
    const file = toInputFile('history.edn', Buffer.from(exported.value.text));
    const [first] = openFiles([file]).value.convert({}).value.recording.verdicts;
    // Jepsen ignores why a call failed, and this run has no other result.
    const isLost = exported.value.notes.some((note) => note.includes('Nothing was checked'));
    expect([variant.id, first?.outcome]).toEqual([
      variant.id,
      isLost ? 'unknown' : expected.outcome,
    ]);
  }
});
