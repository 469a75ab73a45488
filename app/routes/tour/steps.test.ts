/** Checks that what the tour says is true of its run, whichever message the user drops. */
import { describe, expect, it } from 'vitest';
import type { MessageName } from '../../../sim-core/spec/spec.ts';
import { messageAt } from '../../panels/editing/offers/message.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { describeCauses, describeDrop } from './narration.ts';
import { parseStep, STEPS, toStepHash } from './steps.ts';
import { buildTourSpec, findSend, FIRST_READ, SECOND_BOOKING } from './tour-run.ts';

const run = sampleRun(buildTourSpec(null));
const { trace } = run;
const messages = run.spans.messages.map(({ sent }) => messageAt(trace, sent)!);

describe('the unedited run', () => {
  it('has two reads, then A’s booking, then B’s, which is the violation', () => {
    expect(trace.nodes.map(({ name }) => name)).toEqual(['A', 'server', 'B']);
    const story = run.beats.map(({ event }) => event).filter((event) => event >= 0);
    const steps = story.sort((a, b) => a - b).map((event) => trace.event(event));
    expect(steps.map(({ node, type }) => `${node} ${type}`)).toEqual([
      'B get',
      'A get',
      'A holds',
      'B holds',
    ]);
    expect(run.verdicts[0]).toMatchObject({ claim: 'booked-twice', outcome: 'violated' });
    expect(messages[0]).toEqual(FIRST_READ);
  });

  it('shows that B books without news of A’s booking, which the server has', () => {
    const sent = findSend(run, SECOND_BOOKING)!;
    const arrived = run.spans.messages.find((span) => span.sent === sent)!.until;
    expect(describeCauses(run, sent)).toContain('no message has brought that news');
    expect(describeCauses(run, arrived)).toContain('is among its possible causes');
    expect(describeCauses(run, findSend(run, FIRST_READ)!)).toBe(
      'Selected: B’s get request is sent.',
    );
  });
});

describe('a dropped message', () => {
  it.each(messages)('is described truthfully: $type $n from $from to $to', (name: MessageName) => {
    const edited = sampleRun(buildTourSpec(name));
    const events = Array.from({ length: edited.trace.length }, (_, i) => edited.trace.event(i));
    const owners = events.filter(({ type }) => type === 'holds').map(({ node }) => node);
    const client = name.from === 'server' ? name.to : name.from;
    const isRead = name.type === 'get' || (name.type === 'reply' && name.n === 0);
    const sentence = describeDrop(edited, name);
    expect(events.some(({ kind }) => kind === 'linkDown')).toBe(true);
    expect(sentence).toContain(`${client} timed out and tried again.`);
    expect(owners).toHaveLength(isRead ? 1 : 2);
    expect(sentence).toContain(
      isRead ? `By then ${owners[0]} had the seat, so ${client} did not` : 'still booked twice',
    );
  });
});

it('reads a step from its link, and any other query as a valid step', () => {
  const queries = STEPS.map((_, index) => toStepHash(index).split('?')[1] ?? '');
  expect(queries.map(parseStep)).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  expect(['step=0', 'step=x', 'step=1.5', 'step=99'].map(parseStep)).toEqual([0, 0, 0, 7]);
});
