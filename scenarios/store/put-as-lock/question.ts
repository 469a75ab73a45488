/** One client has the lock. When does the other get it? */
import { apart, type Played } from '../../../sim-core/run/played.ts';
import { prose, type HowOften, type Question } from '../../vocabulary.ts';
import { otherOf } from '../arrivals.ts';

const neverFree: HowOften = {
  ask: 'In how many of 100 runs does the other never get the lock?',
  counts: [3],
  yes: 'never freed the lock',
  no: 'freed the lock',
};

const bothHaveIt: HowOften = {
  ask: 'In how many of 100 runs do both have the lock at once?',
  counts: [1],
  yes: 'had two owners at once',
  no: 'had one owner at a time',
};

export const question: Question = {
  // Where answers are lost, a client may have the lock and not know it.
  variants: ['owner-dies', 'put-and-remove', 'expiry-and-remove', 'expiry-and-remove-if'],
  stop: { kind: 'fact', type: 'holds' },

  ask(run) {
    const { owner, other } = clientsIn(run);
    const mayDie = run.variant === 'put-and-remove' ? '' : `, and ${owner} may die`;
    return {
      text: `${owner} has the lock. ${other} wants it, too${mayDie}. When will ${other} get it?`,
      choices: [
        { text: `when ${owner} gives it back`, because: 'That is what locks are for.' },
        { text: `while ${owner} still has it`, because: 'No client can wait for ever.' },
        { text: `when ${owner} is dead`, because: 'The dead need no lock.' },
        { text: 'never', because: `Only ${owner} would remove the entry.` },
      ],
    };
  },

  tell(run) {
    const { owner, other } = clientsIn(run);
    const turn = run.first({ kind: 'fact', node: other, type: 'holds' });
    const soFar = turn ? run.before(turn) : run;
    const death = soFar.first({ kind: 'crash', node: owner });
    const release = soFar.first({ kind: 'fact', node: owner, type: 'releases' });
    const right = !turn ? 3 : release ? 0 : death ? 2 : 1;
    const goesOn = run.first({ kind: 'fact', node: owner, type: 'releases' });
    const expiry = soFar.first({ kind: 'timerFired', node: 'server', type: 'expiry' });
    return {
      right,
      happened: [
        `When ${owner} had given it back.`,
        `While ${owner} still had it.`,
        `When ${owner} was dead.`,
        `Never. ${other} asked again and again, and gave up.`,
      ][right]!,
      because: [
        `${owner} was done by then, and the next \`put\` of ${other} succeeded.`,
        `The lock had expired, but ${owner} worked on. For ${apart(turn, goesOn)} both had it.`,
        `${owner} died with the lock. Then it expired, and ${other} could take it.`,
        prose`${owner} died with the lock. For the store it is an entry like any other, and no other
          client removes it.`,
      ][right]!,
      decides: death ?? release ?? expiry,
      label: death ? `${owner} dies` : release ? `${owner} is done` : 'the lock expires',
      shows: turn,
    };
  },

  often: (variant) => ({ 'owner-dies': neverFree, 'put-and-remove': null })[variant] ?? bothHaveIt,
};

/** The first to have the lock, and the other one. */
function clientsIn(run: Played) {
  const owner = run.first({ kind: 'end', type: 'put', why: 'ok' })?.node ?? '';
  return { owner, other: otherOf(owner) };
}
