/** Descriptions of the random choices at which the probability jumps. */
import type { Chances, Jump } from '../../../sim-core/explore/chance.ts';
import type { ToldEvent } from '../../../sim-core/trace/trace.ts';
import type { OpenRun } from '../../run/open-run.ts';
import { sentenceOf, shortMessageWords } from '../../words/sentences.ts';
import type { ToldVerdict } from '../../words/tone.ts';
import { lengthWords } from '../../words/wording.ts';

type Run = Pick<OpenRun, 'trace' | 'spans'>;

export function chanceTitle(verdict: ToldVerdict, chances: Chances | null): string {
  if (chances?.isExercised === false) return 'Not exercised in these runs';
  if (!verdict.isObservation) return 'Probability of a violation from this point';
  return (
    `Probability that it ${verdict.kind === 'never' ? 'happens' : 'does not happen'}, from this ` +
    'point'
  );
}

/** "S1 sent vote to S2, and it was in flight for 7.3 ms." */
export function jumpSentence(run: Run, { event, drawn }: Jump): string {
  const told = run.trace.event(event);
  const what = told.kind === 'send' ? sentWords(run, told) : sentenceOf(told);
  const unseen = new Set(drawn.flatMap((domain) => unseenIn(told, domain) ?? []));
  return [`${what}.`, ...unseen].join(' ');
}

/** Returns a short label for the curve: "S1 sends vote". */
export function jumpLabel({ trace }: Run, { event, drawn }: Jump): string {
  if (drawn.includes('when')) return 'a possible fault';
  const told = trace.event(event);
  if (told.kind === 'send') return `${told.node} sends ${told.type}`;
  if (told.kind === 'lose') return `${told.type} is lost`;
  if (told.kind === 'deliver') return `${told.node} receives ${told.type}`;
  return told.kind === 'timerSet' ? `${told.node} sets a timer` : sentenceOf(told);
}

function sentWords({ trace, spans }: Run, event: ToldEvent): string {
  const sent = `${event.node} sent ${shortMessageWords(event)} to ${event.peer}`;
  const journey = spans.messages.find(({ from }) => from === event.index);
  if (!journey || journey.until < 0) return sent;
  return `${sent}, and it was in flight for ${lengthWords(trace.at(journey.until) - event.at)}`;
}

/** Describes a random choice that the event's sentence does not mention. */
function unseenIn({ kind }: ToldEvent, domain: string): string | undefined {
  if (domain === 'loss') return kind === 'deliver' ? 'It could have been lost.' : undefined;
  return UNSEEN.get(domain);
}

const UNSEEN: ReadonlyMap<string, string> = new Map([
  ['duplication', 'A random choice here decided whether it is duplicated.'],
  ['luck', 'The node drew a random number.'],
  ['tie', 'Simultaneous events were ordered at random.'],
  ['when', 'A random choice here decided whether a fault is injected.'],
  ['swarm', 'The upcoming faults were chosen at random here.'],
  ['wall', 'The partition was chosen at random here.'],
  ['torn', 'A random choice here decided which writes survive on disk.'],
  ['sync', 'The duration was chosen at random here.'],
  ['service', 'The duration was chosen at random here.'],
  ['connect', 'The time to reconnect was chosen at random here.'],
]);
