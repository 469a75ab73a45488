/** The link fields of a presentation's slides. */
import { expect, it } from 'vitest';
import { parseLink } from '../../../sim-core/spec/schema.ts';
import { buildHash } from '../../session/build-link.ts';
import { current } from '../../session/current.ts';
import { player, START } from '../../session/player.ts';
import { AT_STEPS, present, presenting, presentView, readSlide } from '../../session/presenting.ts';
import { dropAt, sampleRun } from '../../testing/sample-run.ts';
import { checkSlide, goForward } from './slides.ts';

const run = sampleRun();

it('restores the slide, and the seed and the edits of the original run', () => {
  const interventions = [dropAt(run.trace, run.spans.messages[0]!.sent)];
  const state = {
    slide: 'fix',
    fixes: { ...run.spec, variant: 'both-put', seed: 3, interventions },
  };
  present(true, state);
  expect(readSlide(parseLink(buildHash(run, START)).value!.view, run.spec)).toEqual(state);
});

it.each([
  ['story.slide=7', 'unknown slide “7”'],
  ['story.slide=fix', 'unknown slide “fix”'],
  ['story.slide=fix&story.fixes=nope', 'unknown variant “nope”'],
])('drops ?%s with a notice', (query, notice) => {
  current.setState({ run, notices: [] });
  present(true, readSlide(parseLink(`#/a/b?${query}`).value!.view, run.spec));
  checkSlide(run);
  expect(presenting.getState()).toMatchObject(AT_STEPS);
  expect(current.getState().notices).toEqual([expect.stringContaining(notice)]);
});

it('opens on the user’s view, and goes from there to the first step', () => {
  current.setState({ run, place: 'lab', notices: [] });
  const shown = { ...START, show: 'topology', at: 1234, view: { from: 0, until: 5000 } } as const;
  player.setState(shown);
  presentView();
  checkSlide(run);
  expect(player.getState()).toEqual(shown);
  const { view } = parseLink(buildHash(run, shown)).value!;
  expect(view).toMatchObject({ show: 'topology', time: 1234, until: 5000, slide: 'start' });
  goForward(run);
  expect(player.getState()).toMatchObject({ show: 'topology', step: 1 });
  expect(presenting.getState()).toMatchObject(AT_STEPS);
});
