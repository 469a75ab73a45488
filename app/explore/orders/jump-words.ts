/** The luck at which a chance jumps, in words. */
import type { Chances, Jump } from '../../../sim-core/explore/chance.ts';
import type { ToldEvent } from '../../../sim-core/trace/trace.ts';
import type { OpenRun } from '../../run/open-run.ts';
import { sentenceOf, shortMessageWords } from '../../words/sentences.ts';
import type { ToldVerdict } from '../../words/tone.ts';
import { lengthWords } from '../../words/wording.ts';

type Run = Pick<OpenRun, 'trace' | 'spans'>;

export function chanceTitle(verdict: ToldVerdict, chances: Chances | null): string {
  if (chances?.isExercised === false) return 'Not exercised in these runs';
  if (!verdict.isObservation) return 'Chance of a violation, from here on';
  return `Chance that it ${verdict.kind === 'never' ? 'happens' : 'does not happen'}, from here on`;
}

/** "S1 sent vote to S2, and it took 7.3 ms." */
export function jumpSentence(run: Run, { event, drawn }: Jump): string {
  const told = run.trace.event(event);
  const what = told.kind === 'send' ? sentWords(run, told) : sentenceOf(told);
  const unseen = new Set(drawn.flatMap((domain) => unseenIn(told, domain) ?? []));
  return [`${what}.`, ...unseen].join(' ');
}

/** "S1 sends vote": beside the curve. */
export function jumpLabel({ trace }: Run, { event, drawn }: Jump): string {
  if (drawn.includes('when')) return 'a fault, or none';
  const told = trace.event(event);
  if (told.kind === 'send') return `${told.node} sends ${told.type}`;
  if (told.kind === 'lose') return `${told.type} is lost`;
  if (told.kind === 'deliver') return `${told.node} receives ${told.type}`;
  return told.kind === 'timerSet' ? `${told.node} sets a timer` : sentenceOf(told);
}

function sentWords({ trace, spans }: Run, event: ToldEvent): string {
  const sent = `${event.node} sent ${shortMessageWords(event)} to ${event.peer}`;
  const journey = spans.journeys.find(({ from }) => from === event.index);
  if (!journey || journey.until < 0) return sent;
  return `${sent}, and it travelled for ${lengthWords(trace.at(journey.until) - event.at)}`;
}

/** Luck that the event's own sentence does not show. */
function unseenIn({ kind }: ToldEvent, domain: string): string | undefined {
  if (domain === 'loss') return kind === 'deliver' ? 'It could have been lost.' : undefined;
  return UNSEEN.get(domain);
}

const UNSEEN: ReadonlyMap<string, string> = new Map([
  ['duplication', 'Whether it is doubled was drawn here.'],
  ['luck', 'It drew a number.'],
  ['tie', 'Luck put in order what is due at one instant.'],
  ['when', 'Whether a fault strikes was drawn here.'],
  ['swarm', 'The faults to come were drawn here.'],
  ['wall', 'Where the wall stands was drawn here.'],
  ['torn', 'What the disk keeps was drawn here.'],
  ['sync', 'How long that takes was drawn here.'],
  ['service', 'How long that takes was drawn here.'],
  ['connect', 'When it connects again was drawn here.'],
]);
