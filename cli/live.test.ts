/** The commands on a live run. */
import { expect, test } from 'vitest';
import { raft } from '../scenarios/raft/live/system.ts';
import { toScenario } from '../scenarios/shared/live/system.ts';
import { startLive, unwrap } from '../scenarios/shared/live/testing/play.ts';
import { NOT_SEARCHABLE } from '../sim-core/run/live/not-searchable.ts';
import { writeRunLink } from '../sim-core/spec/link.ts';
import { replayLink } from './commands/replay.ts';
import { run } from './commands/run.ts';
import { formatVerdictRow } from './terminal/report.ts';
import { findLiveRefusal } from './input/run-arguments.ts';
import { openTerminal } from './terminal/terminal.ts';

const scenarios = [toScenario(raft)];
const terminal = openTerminal({ isTTY: false }, { isTTY: false }, {});
const player = startLive(toScenario(raft));
const { fingerprint } = unwrap(player.act('A write 1'));
const link = writeRunLink({ spec: player.spec, fingerprint });

test.each([replayLink, run])('%o repeats a live link, and exits with 0', (command) => {
  const { out, exit } = command([link], scenarios, terminal);
  expect(out).toMatch(new RegExp(`fingerprint +${fingerprint}`));
  expect(out).toContain('still going on');
  expect(exit).toBe(0);
});

test('a pending claim reads “pending”', () => {
  const verdict = {
    claim: 'c',
    kind: 'eventually',
    sentence: '',
    witness: [],
    premises: 0,
  } as const;
  const [mark] = formatVerdictRow(
    { ...verdict, outcome: 'unknown', code: 'pending' },
    terminal.ink,
  );
  expect(mark).toBe('… pending');
});

test('check and explore refuse a live cluster and a live link, and suggest an id', async () => {
  expect(await findLiveRefusal(['live/raft'])).toBe(NOT_SEARCHABLE);
  expect(await findLiveRefusal([link, '--seeds', '5'])).toBe(NOT_SEARCHABLE);
  expect(await findLiveRefusal(['live/rafft'])).toContain('Did you mean live/raft');
  expect(await findLiveRefusal(['raft/election', '#/store/counter'])).toBeNull();
});
