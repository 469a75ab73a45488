/**
 * Verdicts from Maelstrom's `results.edn`. Lightcone does not check them again, so each one says
 * that it is Maelstrom's. The history and the journal supply the witnesses.
 */
import { getFields, isObject, type Fields } from '../../../base/fields.ts';
import { count, formatList } from '../../../base/format.ts';
import type { Json } from '../../../base/json.ts';
import { shorten } from '../../../base/packed.ts';
import type { RecordedVerdict } from '../../exchange/recording/recording.ts';
import type { DraftEvent } from '../draft.ts';
import { toText } from '../edn/atoms.ts';
import type { Operation } from '../history/history.ts';
import { toList } from './journal.ts';

export interface Run {
  readonly events: readonly DraftEvent[];
  readonly operations: readonly Operation[];
}

type Explanation = Partial<Pick<RecordedVerdict, 'title' | 'sentence' | 'witness' | 'culprit'>>;

/** A node that retries may lose thousands of messages with one value. */
const MAX_LOSSES_IN_WITNESS = 20;
/** A field such as `msg_id`, which may equal a broadcast value by chance. */
const ID_FIELD = /^in_reply_to$|(?:^|[_-])id$|I[dD]$/;
const WORDS = { holds: 'valid', violated: 'invalid', unknown: 'undecided' } as const;

/** Returns the workload's verdict, followed by one for each other section that is invalid. */
export function listVerdicts(results: Fields, run: Run): RecordedVerdict[] {
  const sections = Object.entries(results).flatMap(([name, section]) => {
    if (!isObject(section) || !('valid?' in section)) return [];
    return [{ name, section, outcome: getOutcome(section) }];
  });
  const workload = sections.find(({ name }) => name === 'workload');
  const others = sections.filter((one) => one !== workload && one.outcome !== 'holds');
  const failures = others.filter(({ outcome }) => outcome === 'violated');
  const verdicts = failures.map(({ name, section }) => createVerdict(name, section));
  if (!workload) return verdicts.length > 0 ? verdicts : [createVerdict('overall', results)];

  const { section, outcome } = workload;
  const explanation =
    outcome === 'violated' && (explainLoss(section, run) ?? explainRead(section, run));
  const verdict = { ...createVerdict('workload', section), ...explanation };
  const overall = getOutcome(results);
  if (overall === outcome || others.length === 0) return [verdict, ...verdicts];
  const names = formatList(others.map(({ name }) => `:${name}`));
  const sentence = `${verdict.sentence} The whole test is ${WORDS[overall]} because of ${names}.`;
  return [{ ...verdict, sentence }, ...verdicts];
}

function getOutcome(section: Fields): RecordedVerdict['outcome'] {
  const valid = section['valid?'];
  if (typeof valid !== 'boolean') return 'unknown';
  return valid ? 'holds' : 'violated';
}

function createVerdict(name: string, section: Fields): RecordedVerdict {
  const outcome = getOutcome(section);
  const anomalies = toList(section['anomaly-types']).map(toText);
  const reason = anomalies.length > 0 ? ` (${formatList(anomalies)})` : '';
  return {
    claim: `maelstrom-${name}`,
    kind: 'always',
    outcome,
    title: `Maelstrom: ${name} ${WORDS[outcome]}`,
    sentence: `Maelstrom reports the ${name} result as ${WORDS[outcome]}${reason}.`,
    source: 'Maelstrom’s results.edn',
    witness: [],
    premises: 1,
  };
}

/** For a broadcast or a set: an acknowledged value, and the last read that lacks it. */
function explainLoss(section: Fields, { events, operations }: Run): Explanation | null {
  const lost = toList(section['lost']);
  if (lost.length === 0) return null;
  const title = `Maelstrom: ${count(lost.length, 'value')} lost`;
  const claim = `Maelstrom reports ${count(lost.length, 'lost value')}.`;
  const done = operations.filter(({ outcome }) => outcome === 'ok');
  const values = new Set(lost);
  const write = done.find(({ name, input }) => name !== 'read' && values.has(input));
  const read = done.findLast(({ name, value }) => {
    return write && name === 'read' && Array.isArray(value) && !value.includes(write.input);
  });
  if (!write || !read || read.begun < write.ended) return { title, sentence: claim };

  const losses = events.flatMap(({ kind, at, data = null, cause = -1 }, index) => {
    const isCarrier =
      kind === 'lose' && at >= events[write.begun]!.at && carries(data, write.input);
    return isCarrier ? [[cause, index]] : [];
  });
  const value = shorten(toText(write.input));
  const carriers = ` The network lost ${count(losses.length, 'message')} that contained ${value}.`;
  const calls = [write.begun, write.ended, read.begun, read.ended];
  return {
    title: `Value ${value} is lost (Maelstrom finds ${lost.length} in all)`,
    sentence:
      `${claim} ${write.lane}’s ${write.name} of ${value} was acknowledged, but a later read by ` +
      `${read.lane} did not return ${value}.${losses.length > 0 ? carriers : ''}`,
    witness: [...calls, ...losses.slice(0, MAX_LOSSES_IN_WITNESS).flat()].sort((a, b) => a - b),
    culprit: read.begun,
  };
}

/** True if the value is in the body, other than as an id. The reader limits the depth. */
function carries(data: Json, value: Json): boolean {
  if (Array.isArray(data)) return data.some((item) => carries(item, value));
  if (!isObject(data)) return data === value;
  return Object.entries(data).some(
    ([name, field]) => !ID_FIELD.test(name) && carries(field, value),
  );
}

/** For a counter: the first final read outside the acceptable ranges. */
function explainRead(section: Fields, { operations }: Run): Explanation | null {
  const { process, value } = getFields(toList(section['errors'])[0] ?? null);
  const ranges = toList(section['acceptable']).map((range) => [...new Set(toList(range))]);
  if (value === undefined || ranges.length === 0) return null;
  const read = operations.findLast((one) => {
    return one.process === toText(process ?? null) && one.name === 'read' && one.value === value;
  });
  const acceptable = shorten(ranges.map((range) => range.map(toText).join(' to ')).join(', '));
  return {
    title: `Read ${shorten(toText(value))}, but Maelstrom accepts ${acceptable}`,
    sentence:
      `Maelstrom reports that a final read${read ? ` by ${read.lane}` : ''} returned ` +
      `${shorten(toText(value))}, but it accepts only ${acceptable}.`,
    ...(read && { witness: [read.begun, read.ended], culprit: read.begun }),
  };
}
