/** Fault models in the terminal: `list --json`, broken assumptions and early ends. */
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../scenarios/all.ts';
import { FAMILIES } from '../scenarios/families.ts';
import { drop, faultAt, reboot } from '../scenarios/testing/run-edited.ts';
import { ms } from '../sim-core/base/time.ts';
import { crash, pause, restart, resume } from '../sim-core/network/faults.ts';
import { writeLink } from '../sim-core/spec/link.ts';
import { list } from './commands/list.ts';
import { replayLink } from './commands/replay.ts';

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 1000, progress: () => undefined };

const REDIS_RESTARTS =
  '#/locks/lease?variant=all-checked&x=2.i65WSixRsjKysDQw11FKyVeyUkpLLM0pUdKB0lbVSnn5KalA8aDU' +
  'lMxioHhJZQGIm1yUWJyhVFurAzHBnHQTilKLSxKLSoBmxAIA&seed=2';
const TCP_DUPLICATES =
  '#/store/put-versus-update?variant=both-put&x=2.i45WSiktyMlMTixJVdJRcgTi4tSistQiICM9tURJx0D' +
  'HIDYWAA&seed=19';
const MEMBER_PAUSES =
  '#/ring/false-suspicion?variant=lease&x=2.i65WSixRsjIzNDE0szTVUUrJV7JSSksszSlR0oHSVtVKefkpq' +
  'UBxZ6BYSWUBiFmQWFqcqlRbqwPRb25Gov6i1OLSXJABsQA&seed=4';

it('lists what each fix tolerates', () => {
  const lessons = FAMILIES.flatMap((family) => family.lessons);
  const { out } = list(['raft/forgotten-vote', '--json'], lessons, terminal, FAMILIES);
  const [{ tolerates }] = JSON.parse(out);
  expect(Object.keys(tolerates)).toEqual(['on-the-disk']);
  expect(tolerates['on-the-disk'].safety).toContain('restart');
  expect(tolerates['on-the-disk'].safety).not.toContain('disk-loss');
});

it.each([
  [/Fencing assumes that Redis keeps its counter\. You restarted Redis\./, REDIS_RESTARTS],
  [/TCP, which never delivers a message twice\. You duplicated “get car” from A/, TCP_DUPLICATES],
  [/lease.* You paused C for 1\.5 s\./, MEMBER_PAUSES],
])('replay says %s', (sentence, link) => {
  const { diagnoses } = replay(link);
  expect(diagnoses).toMatchObject([{ cause: 'assumption' }]);
  const { out } = replayLink([link], SCENARIOS, terminal);
  expect(out).toMatch(sentence);
  expect(out).toContain(`#/${diagnoses[0].assumption.lesson}\n`);
});

it('says that TCP would not duplicate, in a buggy variant too', () => {
  const link = TCP_DUPLICATES.replace('both-put', 'both-update');
  const { errors, exit } = replayLink([link], SCENARIOS, terminal);
  expect({ errors, exit }).toEqual({ errors: [expect.stringContaining('TCP would not')], exit: 0 });
});

describe('the named assumption', () => {
  const STORE = 'store/put-versus-update both-put';
  const duplicate = { ...drop('A', 'server', 'get'), do: 'duplicate' };

  it('is not about the disk if any restart violates the claim', () => {
    const wipe = [faultAt(6.958, crash('server')), faultAt(156.958, restart('server', 'empty'))];
    const [first] = replayEdited('store/shared-value newest', wipe).diagnoses;
    expect(first.sentence).toMatch(/never resends.* You crashed and restarted server\.$/);
  });

  it('is about the disk if an ordinary restart is harmless', () => {
    const wipe = ['A1', 'A3'].flatMap((node) => [
      faultAt(100, crash(node)),
      faultAt(101, restart(node, 'empty')),
    ]);
    const [first] = replayEdited('classics/paxos random-backoff', wipe).diagnoses;
    expect(first.sentence).toMatch(/keep their disks\. You restarted A1 with an empty disk/);
  });

  it('explains this violation, and not one that fewer edits would cause', () => {
    const { verdicts, diagnoses } = replayEdited(STORE, [drop('B', 'server', 'put'), duplicate]);
    expect(verdicts.find(({ claim }) => claim === 'exactly-once').sentence).toContain('twice');
    const diagnosis = diagnoses.find(({ claims }) => claims.includes('exactly-once'));
    expect(diagnosis.sentence).toContain('You duplicated “get car”');
  });

  it('is broken by the edit of the request that the verdict names', () => {
    const edits = [0, 1].map((n) => ({ ...duplicate, type: 'update', n }));
    const { verdicts, diagnoses } = replayEdited('store/client-order sequential', edits);
    expect(verdicts.find(({ claim }) => claim === 'exactly-once').sentence).toContain('A#1');
    const diagnosis = diagnoses.find(({ claims }) => claims.includes('exactly-once'));
    expect(diagnosis.sentence).toMatch(/You duplicated “update stock3=501” from A to server\.$/);
  });

  it('is not broken by an edit that only renumbers the request', () => {
    const edits = [...reboot('A', 0.1, 1), duplicate];
    const { diagnoses } = replayEdited(STORE, edits);
    const diagnosis = diagnoses.find(({ claims }) => claims.includes('exactly-once'));
    expect(diagnosis.sentence).toContain('You duplicated “get car”');
    expect(diagnosis.others).toBeUndefined();
  });

  it('is not about a permanent crash if a trigger restarts the node', () => {
    const node = 'server';
    const edits = [
      { do: 'when', when: { kind: 'deliver', node, peer: 'B' }, fault: crash(node) },
      { do: 'when', when: { kind: 'crash', node }, after: ms(10), fault: restart(node) },
    ];
    const { diagnoses } = replayEdited('store/aba versioned', edits);
    const diagnosis = diagnoses.find(({ claims }) => claims.includes('everybody-is-answered'));
    expect(diagnosis.sentence).toMatch(/You crashed and restarted server\./);
  });

  it('names the edits that leave each client waiting', () => {
    const edits = ['A', 'B'].map((node) => faultAt(0.1, crash(node)));
    const { diagnoses } = replayEdited(STORE, edits);
    const diagnosis = diagnoses.find(({ claims }) => claims.includes('both-clients-read-back'));
    expect(diagnosis.sentence).toMatch(/crashed A.* and crashed B/);
  });

  it('is never broken by an edit that matched nothing', () => {
    const edits = [faultAt(10.166, crash('server')), duplicate];
    const { diagnoses } = replayEdited('store/client-order one-connection', edits);
    expect(diagnoses.map(({ sentence }) => sentence).join()).toMatch(/^(?!.*duplicated).*crashed/);
  });

  it('is the most specific one, followed by the others that the edit breaks', () => {
    const [first] = replayEdited(
      'pubsub/slow-subscriber credit',
      reboot('P', 14.981, 10),
    ).diagnoses;
    expect(first.sentence).toContain('never resend their credit');
    expect(first.others).toMatchObject([{ sentence: expect.stringContaining('Only P has') }]);
  });

  it('is about loss if a crash interrupts a broadcast', () => {
    const crashAfter = { node: 'Alice', part: 'user', effect: 'send', n: 2 };
    const edits = [{ do: 'crashAfter', crashAfter }];
    const [first] = replayEdited('classics/causal-broadcast causal', edits).diagnoses;
    expect(first.sentence).toMatch(/lose none\. You crashed Alice between two sends\.$/);
  });

  it('says that a change of the network must end', () => {
    const latency = { shape: 'uniform', low: ms(60), high: ms(80) };
    const slow = faultAt(1, { type: 'weather', rules: [{ type: 'latency', latency }] });
    const { diagnoses } = replayEdited('store/put-as-lock put-and-remove', [slow]);
    expect(diagnoses.at(-1).sentence).toMatch(/losses end\. You slowed the network for good\.$/);
  });
});

it('lets Paxos lose an acceptor for good', () => {
  const { verdicts } = replayEdited('classics/paxos random-backoff', [faultAt(1, crash('A1'))]);
  expect(verdicts.filter(({ outcome }) => outcome === 'violated')).toEqual([]);
});

it('waits for the end of a swizzle before it reports a stall', () => {
  const swizzle = { type: 'swizzle', nodes: ['master', 'worker_1'], over: ms(9000) };
  const { verdicts } = replayEdited('proxy/ack-for-result by-stage', [faultAt(8.57, swizzle)]);
  expect(verdicts.find(({ claim }) => claim === 'work-is-done').code).toBe('ended-early');
});

describe('a Raft cluster that has no majority at the end of the run', () => {
  const inject = (at, fault) =>
    ['S1', 'S2'].map((node) => ({ do: 'fault', at, fault: fault(node) }));
  const judge = (interventions) => {
    const { verdicts, diagnoses } = replayEdited('raft/election three', interventions);
    return { open: verdicts.filter(({ outcome }) => outcome !== 'holds'), diagnoses };
  };

  it('has not stalled if the majority is about to return', () => {
    const { open, diagnoses } = judge([...inject(ms(1), pause), ...inject(ms(1500) - 1, resume)]);
    expect(open).toContainEqual(
      expect.objectContaining({ outcome: 'unknown', code: 'ended-early' }),
    );
    expect(diagnoses).toBeUndefined();
  });

  it('has stalled if the majority is gone', () => {
    const { open, diagnoses } = judge(inject(ms(1), crash));
    expect(open.map(({ code }) => code)).not.toContain('ended-early');
    expect(diagnoses[0].assumption).toMatchObject({ neededFor: 'progress' });
  });
});

function replayEdited(name, interventions) {
  const [scenario, variant] = name.split(' ');
  const spec = { scenario, variant, parameters: {}, interventions };
  return replay(writeLink({ spec, view: {} }));
}

function replay(link) {
  return JSON.parse(replayLink([link, '--json'], SCENARIOS, terminal).out);
}
