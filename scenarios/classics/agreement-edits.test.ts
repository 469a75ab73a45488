/** The classics about agreement, under edits that their algorithms or their claims must handle. */
import { describe, expect, it } from 'vitest';
import { crash, restart } from '../../sim-core/network/faults.ts';
import { runForDisplay } from '../../sim-core/run/display/display-run.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { run } from '../../sim-core/run/run.ts';
import { parseLink } from '../../sim-core/spec/schema.ts';
import { listEvents, unwrap } from '../../sim-core/testing/authoring/user-protocol.ts';
import { SCENARIOS } from './scenarios.ts';

const ACCEPTORS_RESTART =
  '#/classics/paxos?variant=random-backoff&x=2.i65WSixRsrI0N7U00lFKyVeyUkpLLM0pUdKB0lbVSnn5' +
  'KalAcUdDoGBJZQGInVyUWJyhVFurQ4J2Y5zaDQ1ItL4otbgksaiEVBOQXIAwIRYA&seed=18';
const ONE_ACCEPTS_TWICE =
  '#/classics/paxos?variant=distinguished-proposer&x=2.i45WSiktyMlMTixJVdJRCjAEEo4gIjE5ObWg' +
  'REnHQMcgVgeoqCi_AC5vREDeGE0-FgA&seed=18';
const ACCEPTS_DROPPED =
  '#/classics/paxos?variant=distinguished-proposer&x=2.i45WSinKL1DSUQowBBKORkAiMTk5taBEScdA' +
  'xyBWB03eGE0-FgA&seed=18&deadline=1000';
const SILENT_TRAITOR =
  '#/classics/byzantine-generals?variant=four-generals&x=2.i65WSixRsjLUUUrJV7JSSksszSlR0oHS' +
  'VtVKefkpqUBxH2OgYEllAYidXJRYnKFUWxsLAA&seed=6';
const DECISION_DROPPED =
  '#/classics/two-phase-commit?variant=log-and-resend&x=2.i45WSinKL1DSUUrOzy9KycxLLMkvAvICD' +
  'IFESmpyZnFmfp6SjoGOQWwsAA&seed=1';

function replay(link, ...edits) {
  const { spec } = unwrap(parseLink(link));
  const interventions = [...spec.interventions, ...edits.flat()];
  const prepared = unwrap(prepareRun(SCENARIOS, { ...spec, interventions }));
  const result = run(prepared.scenario, prepared.spec, { record: true });
  expect(result.notApplied).toEqual([]);
  return {
    unmet: result.verdicts.filter(({ outcome }) => outcome !== 'holds').map(({ claim }) => claim),
    flags: listEvents(result, 'fact')
      .filter(({ data }) => data.shape === 'flag')
      .map(({ data }) => data.text),
    sent: (type) =>
      listEvents(result, 'send')
        .filter((one) => one.type === type)
        .map(({ data }) => data),
  };
}

const at = (time, fault) => ({ do: 'fault', at: time * 1000, fault });
const reboot = (node, time, disk?) => [at(time, crash(node)), at(time + 1, restart(node, disk))];
const edit = (what, from, to, type) => ({ do: what, from, to, type, n: 0, copy: 0 });

describe('Paxos', () => {
  it('names the request behind the deciding vote as a message of its step', () => {
    const { spec } = unwrap(parseLink('#/classics/paxos?variant=forgetful-acceptors&seed=181'));
    const { beats } = unwrap(runForDisplay(SCENARIOS, spec, { asks: false, isFrozen: false }));
    const prepared = unwrap(prepareRun(SCENARIOS, spec));
    const request = listEvents(
      run(prepared.scenario, prepared.spec, { record: true }),
      'deliver',
    ).find(({ node, peer, type }) => node === 'A3' && peer === 'P2' && type === 'accept');
    const chosen = beats.find(({ label }) => label === 'A value is chosen');
    expect(chosen.messages).toEqual([request.index]);
  });

  it('keeps the chosen value when two acceptors restart', () => {
    expect(replay(ACCEPTORS_RESTART)).toMatchObject({
      unmet: [],
      flags: ['y is chosen', 'y is chosen'],
    });
  });

  it('violates agreement when they lose their disks', () => {
    const wipes = ['A1', 'A3'].map((node) => reboot(node, 100, 'empty'));
    expect(replay('#/classics/paxos?variant=random-backoff', ...wipes).unmet).toEqual([
      'agreement',
    ]);
  });

  it('counts an acceptor once', () => {
    expect(replay(`${ONE_ACCEPTS_TWICE}&ballots=2`)).toMatchObject({
      unmet: ['a-value-is-chosen-in-time'],
      flags: [],
    });
    expect(replay(`${ONE_ACCEPTS_TWICE}&deadline=1000`).sent('chosen')).toEqual([{ ballot: 3 }]);
  });

  it('retries after lost accepts', () => {
    expect(replay(ACCEPTS_DROPPED)).toMatchObject({ unmet: [], flags: ['x is chosen'] });
  });

  it('takes a new ballot after a restart', () => {
    const { sent } = replay('#/classics/paxos?variant=distinguished-proposer', reboot('P1', 45));
    expect(sent('prepare').map(({ ballot }) => ballot)).toEqual([1, 1, 1, 3, 3, 3]);
  });
});

describe('two-phase commit', () => {
  const COMMITS = '#/classics/two-phase-commit?variant=log-and-resend&seed=2';

  it('resends a lost decision', () => {
    expect(replay(DECISION_DROPPED).unmet).toEqual([]);
  });

  it('commits at a participant that restarts in doubt', () => {
    const { unmet, flags } = replay(
      COMMITS,
      edit('drop', 'coordinator', 'P1', 'decision'),
      reboot('P1', 20),
    );
    expect(unmet).toEqual([]);
    expect(flags.filter((text) => text === 'commits')).toHaveLength(3);
  });

  it('repeats a vote for a duplicated request', () => {
    const duplicate = edit('duplicate', 'coordinator', 'P1', 'prepare');
    const late = { ...duplicate, do: 'delay', copy: 1, by: 200_000 };
    expect(replay(COMMITS, duplicate, late).sent('vote')).toEqual(Array(4).fill({ yes: true }));
  });

  it('remembers the votes and outcomes on a lost disk', () => {
    expect(replay(COMMITS, reboot('P1', 300, 'empty')).unmet).toEqual([]);
  });
});

describe('four generals', () => {
  const FOUR = '#/classics/byzantine-generals?variant=four-generals';

  it('decide although the traitor is silent', () => {
    expect(replay(SILENT_TRAITOR)).toMatchObject({ unmet: [], flags: ['attacks', 'attacks'] });
  });

  it('retreat together if no order arrives', () => {
    const drops = ['L1', 'L2', 'L3'].map((to) => edit('drop', 'C', to, 'order'));
    expect(replay(FOUR, drops).flags).toEqual(['retreats', 'retreats', 'retreats']);
  });

  it('relay a duplicated order once', () => {
    expect(replay(FOUR, edit('duplicate', 'C', 'L1', 'order')).sent('relay')).toHaveLength(6);
  });

  it.each(['C', 'L1'])('keep their decisions when %s restarts', (node) => {
    expect(replay(FOUR, reboot(node, 30)).unmet).toEqual([]);
  });
});

describe('two generals', () => {
  const RELIABLE = '#/classics/two-generals?variant=no-messenger-is-captured';

  it('have attacked together although one restarts after dawn', () => {
    expect(replay(RELIABLE, reboot('B', 110))).toMatchObject({
      unmet: [],
      flags: ['attacks', 'attacks'],
    });
  });

  it('are split if one is down at dawn', () => {
    expect(replay(RELIABLE, at(90, crash('B'))).unmet).toContain('both-attack-or-neither');
  });
});

it('the operations of an ABD reader have returned although it crashes later', () => {
  expect(replay('#/classics/quorums?variant=write-back', at(900, crash('reader'))).unmet).toEqual(
    [],
  );
});
