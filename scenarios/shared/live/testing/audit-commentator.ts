/** The audit of a commentator. It parses every sentence, and checks it against the trace. */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { runForDisplay } from '../../../../sim-core/run/display/display-run.ts';
import {
  MAX_OUTCOME_LENGTH,
  MAX_TEXT_LENGTH,
  type CaptionText,
} from '../../../../sim-core/run/live/captions/caption.ts';
import type {
  CommentedOptions,
  Commentator,
  Outcome,
} from '../../../../sim-core/run/live/captions/commentator.ts';
import type { Draft } from '../../../../sim-core/run/live/captions/narrator.ts';
import type { LivePlayer } from '../../../../sim-core/run/live/player.ts';
import { isLeftOpen } from '../../../../sim-core/trace/event.ts';
import { openTrace } from '../../../../sim-core/trace/trace.ts';
import { unwrap } from './play.ts';
import { flattenEvents, type FlatEvent } from './run-past.ts';
import { FAULT_SENTENCES, LessonPast, type LessonRun, type Sentence } from './sentence-checks.ts';

/** What a commentator said at the end of one instant. */
interface Comment {
  readonly drafts: readonly Draft[];
  readonly outcome: Outcome | null;
}

interface Overheard {
  /** The scenario to play. Its commentator is asked for a summary after every instant. */
  readonly scenario: Scenario;
  readonly comments: ReadonlyMap<Micros, Comment>;
}

/** The number of moments at which the caption on the screen is checked. */
const LOOKS = 12;

export function overhear(scenario: Scenario): Overheard {
  const comments = new Map<Micros, Comment>();
  const wrap = (commentator: Commentator): Commentator => ({
    summarise: (scene) => commentator.summarise(scene),
    tellEnd: (verdict, scene) => commentator.tellEnd?.(verdict, scene) ?? null,
    tell(events, scene) {
      const drafts = commentator.tell(events, scene);
      comments.set(scene.now, { drafts, outcome: commentator.summarise(scene) });
      return drafts;
    },
  });
  const build: Scenario['build'] = (...settings) => {
    const cluster = scenario.build(...settings);
    const { comment }: CommentedOptions = cluster.live ?? {};
    const live: CommentedOptions = {
      ...cluster.live,
      ...(comment && { comment: () => wrap(comment()) }),
    };
    return { ...cluster, live };
  };
  return { scenario: { ...scenario, build }, comments };
}

/** Finishes the run, and returns the problems of its comments. */
export function auditCommentator(
  { scenario, comments }: Overheard,
  player: LivePlayer,
  sentences: readonly Sentence[],
): string[] {
  const { ends, verdicts } = unwrap(player.finish());
  const shown = unwrap(runForDisplay([scenario], player.spec, { asks: false, isFrozen: false }));
  const trace = openTrace(shown.trace);
  const run: LessonRun = {
    trace,
    events: flattenEvents(trace).filter(({ index }) => !isLeftOpen(trace.event(index))),
    variant: player.spec.variant,
    violated: verdicts.filter(({ outcome }) => outcome === 'violated').map(({ claim }) => claim),
  };
  const known = [...sentences, ...FAULT_SENTENCES];
  const problems: string[] = [];
  const said = new Set<string>();
  for (const [at, { drafts, outcome }] of [...comments].filter(([at]) => at <= ends)) {
    for (const words of [...drafts, ...(outcome ? [outcome] : [])]) {
      said.add(join(words));
      problems.push(...checkWords(words, new LessonPast(run, at), known));
    }
    for (const { claim } of drafts)
      if (claim && verdicts.some((one) => one.claim === claim && one.outcome !== 'violated'))
        problems.push(`${claim} is not violated, but is told at ${at}`);
  }
  // A subscriber waits for the next message without end.
  const isOpen = flattenEvents(trace).some((end) => {
    return (
      end.type !== 'receive' && isLeftOpen(trace.event(end.index)) && !isInTurn(end, run.events)
    );
  });
  const last = [...comments].findLast(([at]) => at <= ends)?.[1].outcome;
  if (isOpen && !last?.stall) problems.push(`a call never ends, but nothing stalls: ${last?.text}`);
  for (let look = 1; look <= LOOKS; look++) {
    const { at, narration } = unwrap(player.look(Math.floor((ends * look) / (LOOKS + 1))));
    if (narration.current && said.has(join(narration.current)))
      problems.push(...checkWords(narration.current, new LessonPast(run, at, true), known));
  }
  return problems;
}

function checkWords(words: CaptionText, past: LessonPast, known: readonly Sentence[]): string[] {
  const isLong = words.text.length > MAX_TEXT_LENGTH || words.reason.length > MAX_OUTCOME_LENGTH;
  const sentences = join(words).slice(0, -1).split('. ');
  const faults = sentences.flatMap((sentence) => {
    const clause = sentence.replace(/^./, (first) => first.toLowerCase());
    const matches = known.flatMap(([pattern, isTrue]) => {
      const groups = (pattern.exec(clause) ?? pattern.exec(sentence))?.slice(1);
      return groups ? Boolean(isTrue(past, groups)) : [];
    });
    if (matches.length === 0) return `unknown: ${sentence}`;
    return matches.includes(false)
      ? `false at ${past.at}${past.isOld ? ' on screen' : ''}: ${sentence}`
      : [];
  });
  return isLong ? [...faults, `too long: ${join(words)}`] : faults;
}

function join({ text, reason }: CaptionText): string {
  return `${text} ${reason}`.trim();
}

/** True for a call in a series that has not yet taken as long as the one before it. */
function isInTurn({ node, n, at }: FlatEvent, events: readonly FlatEvent[]): boolean {
  const find = (kind: string, number: number) => {
    return events.find((one) => one['kind'] === kind && one.node === node && one.n === number);
  };
  const own = find('begin', n);
  const begun = find('begin', n - 1);
  const ended = find('end', n - 1);
  return !!own && !!begun && ended?.why === 'ok' && at - own.at < ended.at - begun.at;
}
