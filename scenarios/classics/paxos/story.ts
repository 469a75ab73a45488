/** Story: Paxos and FLP. */
import { draws, receives, sends, step } from '../events.ts';

export const story = [
  step(
    draws('quorum'),
    'A majority for {name}',
    `{node} has promises for {name} from {nodes.0} and {nodes.1}, a majority, so it may start phase
      2.`,
  ),
  step(
    draws('quorum', { nth: 2 }),
    'A majority for {name}',
    `{node} completes phase 1 of {name} with {nodes.0} and {nodes.1}, a majority that overlaps the
      first one.`,
  ),
  step(
    sends('reject'),
    'Ballot {ballot} is rejected',
    '{node} has promised a higher ballot, so it rejects {peer}’s ballot {ballot}.',
  ),
  step(
    draws('quorum', { nth: 3 }),
    '{node} is back: {name}',
    '{node} has retried with {name}, and has promises from {nodes.0} and {nodes.1}.',
  ),
  {
    ...step(
      draws('flag'),
      'A value is chosen',
      'With {vote.peer}, a majority has accepted {vote.value} in ballot {vote.ballot}, so {text}.',
    ),
    earlier: { vote: receives('accepted') },
  },
  step(
    { kind: 'restart', node: 'A1' },
    'A1 restarts',
    'A1 restarts with no promise and no accepted value, because it keeps them in memory only.',
  ),
  step(
    { violated: 'agreement' },
    '{data} is chosen too',
    `{node} {label} with the value {data}, so a majority has now accepted a second value, which
      breaks agreement.`,
  ),
];
