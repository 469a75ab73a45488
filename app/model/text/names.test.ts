/** Sentences and the diagram agree on the names of messages, and on who has received them. */
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { describeCause } from '../../../sim-core/run/steps/describe-steps.ts';
import { describeEvent as tellEvent } from '../../../sim-core/run/story/event-sentences.ts';
import { findSend } from '../../../sim-core/trace/words/messages.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { computeLabels } from '../figure/message-labels.ts';
import { describeEvent } from './sentences.ts';

function runLesson(scenario, interventions = []) {
  const { variants } = SCENARIOS.find(({ lesson }) => lesson.id === scenario).lesson;
  return sampleRun({ scenario, variant: variants[0].id, seed: 9075, interventions }).trace;
}

function listEvents(trace, kind) {
  const events = Array.from({ length: trace.length }, (_, index) => trace.event(index));
  return events.filter((event) => event.kind === kind);
}

/** Returns the sentences of the inspector, a step and a story. */
function listSentences(trace, event) {
  return [
    describeEvent(trace, event.index),
    describeCause(trace, event),
    tellEvent(trace, event.index).sentence,
  ];
}

it.each([
  ['classics/vector-clocks', 'm'],
  ['classics/snapshot', 'pay'],
  ['classics/chain-replication', 'reply'],
  ['store/put-versus-update', 'reply'],
  ['proxy/master-worker', 'sum'],
])('%s calls each “%s” what its arrow says', (scenario, type) => {
  const trace = runLesson(scenario);
  const steps = listEvents(trace, 'step').filter((event) => event.type === type);
  expect(steps).not.toEqual([]);
  for (const { index, cause } of steps) {
    const [label] = computeLabels(trace, findSend(trace, index)).texts;
    const sentences = [describeEvent(trace, index), ...listSentences(trace, trace.event(cause))];
    for (const sentence of sentences) expect(sentence).toContain(label);
  }
});

it.each([
  ['classics/snapshot', 'pay', /received pay “\$\d+” from/],
  ['classics/chain-replication', 'reply', /received reply “value \d” \(id: 1, value: \d\) from/],
])('%s lists the fields of “%s” only if its label omits one', (scenario, type, sentence) => {
  const trace = runLesson(scenario);
  const { index } = listEvents(trace, 'deliver').find((event) => event.type === type);
  expect(describeEvent(trace, index)).toMatch(sentence);
});

it.each([
  ['classics/vector-clocks', 'P1', 90_000],
  ['raft/election', 'S1', 400_000],
])('%s says that inputs wait only while %s is paused', (scenario, node, until) => {
  const interventions = [
    { do: 'fault', at: 1000, fault: { type: 'pause', node } },
    { do: 'fault', at: until, fault: { type: 'resume', node } },
  ];
  const trace = runLesson(scenario, interventions);
  const isHeld = (event) => event.node === node && event.at > 1000 && event.at < until;
  for (const events of [listEvents(trace, 'deliver'), listEvents(trace, 'timerFired')]) {
    expect(events.some(isHeld)).toBe(true);
    for (const event of events) {
      for (const sentence of listSentences(trace, event))
        expect(sentence.endsWith(`${node} is paused`), sentence).toBe(isHeld(event));
    }
  }
});
