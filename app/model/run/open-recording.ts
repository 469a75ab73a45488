/** Recording import. Opens a recording from a file for viewing. */
import { unreachable } from '../../../sim-core/base/assert.ts';
import { isExercised } from '../../../sim-core/checkers/claims/claim.ts';
import type {
  RecordedVerdict,
  Recording as Recorded,
} from '../../../sim-core/formats/exchange/recording/recording.ts';
import { openMoments } from '../../../sim-core/trace/moment.ts';
import { computeSpans, type Spans } from '../../../sim-core/trace/spans.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { attachFigure } from '../figure/figure.ts';
import { attachLabelAxis, needsLabelAxis } from '../figure/recording/label-axis.ts';
import { sortBySeverity, type DisplayVerdict, type Tone } from '../text/tone.ts';
import type { OpenRecording } from './open-run.ts';

/** @param name the file name, used if the recording has no title */
export function openRecording(recorded: Recorded, name: string): OpenRecording {
  const { title, links, verdicts, measured } = recorded;
  const trace = openTrace(recorded.trace);
  const spans = computeSpans(trace);
  const toned = sortBySeverity(verdicts.map((verdict) => toDisplayVerdict(verdict, spans)));
  const source = { trace, spans, beats: [], verdicts: toned };
  if (needsLabelAxis(source)) attachLabelAxis(source);
  else attachFigure(source, null);
  return {
    title: title === '' ? name : title,
    links,
    trace,
    spans,
    measured,
    recorded,
    momentAt: openMoments(trace, spans),
    verdicts: toned,
    claims: verdicts.flatMap(({ claim, kind, promise, source = '' }) =>
      promise === undefined ? [] : [{ name: claim, kind, sentence: promise, source }],
    ),
    conflict: verdicts.find(({ conflict }) => conflict)?.conflict ?? null,
    beats: [],
    solved: null,
    fingerprint: null,
  };
}

/**
 * Only a violation has a culprit. If the file names none, it is the operation that cannot come next
 * in the verdict's order, or else the witness's last event.
 */
function toDisplayVerdict({ culprit, ...given }: RecordedVerdict, spans: Spans): DisplayVerdict {
  const verdict = { ...given, witness: listWitness(given) };
  const tone = getTone(verdict);
  const event = culprit ?? verdict.evidence?.orders[0]?.stuck?.begun ?? verdict.witness.at(-1);
  if (tone !== 'violated' || event === undefined) return { ...verdict, tone };
  const ended = culprit === undefined && spans.operations.find((one) => one.ended === event);
  return { ...verdict, tone, culprit: ended ? ended.begun : event };
}

/** The transactions of a cycle belong to the witness, even if the file does not list them. */
function listWitness({ witness, cycle }: RecordedVerdict): readonly number[] {
  if (!cycle) return witness;
  return [...new Set([...witness, ...cycle.map(({ from }) => from)])].sort((a, b) => a - b);
}

function getTone({ kind, outcome, conflict, hoped, premises }: RecordedVerdict): Tone {
  if (conflict === 'noticed' || conflict === 'refused') return conflict;
  if (!isExercised({ outcome, premises })) return 'untested';
  switch (outcome) {
    case 'violated':
      if (!hoped) return 'violated';
      return kind === 'never' ? 'observed' : 'absent';
    case 'holds':
    case 'unknown':
      return outcome;
    default:
      return unreachable(outcome);
  }
}
