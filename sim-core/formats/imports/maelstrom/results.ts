/** What a Jepsen or Maelstrom run says about itself: its verdicts, and the settings of its test. */
import { isObject, type Fields } from '../../../base/text/fields.ts';
import { countLarge, formatList } from '../../../base/text/format.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import type { RecordedVerdict } from '../../exchange/recording/recording.ts';
import { TOOLS, type Tool } from '../checkable.ts';
import { toText } from '../edn/atoms.ts';
import { readEdn } from '../edn/read.ts';
import type { RunSettings, TextFile } from '../source.ts';
import { toList } from './journal.ts';

const WORDS = { holds: 'valid', violated: 'invalid', unknown: 'undecided' } as const;

/** Returns the workload's verdict, followed by one for each other section that is invalid. */
export function readResults({ name, text }: TextFile, tool: Tool): Result<RecordedVerdict[]> {
  const read = readEdn(text);
  const results = read.ok ? read.value.values[0] : null;
  if (isObject(results) && 'valid?' in results) return ok(listVerdicts(results, tool));
  const reason = read.ok ? 'It is cut off, or has no :valid? field.' : read.error;
  return err(`${TOOLS[tool]}’s verdict is not shown, because ${name} cannot be read. ${reason}`);
}

function listVerdicts(results: Fields, tool: Tool): RecordedVerdict[] {
  const sections = Object.entries(results).flatMap(([name, section]) =>
    isObject(section) && 'valid?' in section
      ? [{ name, ...createVerdict(name, section, tool) }]
      : [],
  );
  const overall = createVerdict('overall', results, tool);
  const others = sections.filter(({ name, outcome }) => name !== 'workload' && outcome !== 'holds');
  const failures = others.flatMap(({ name: _, ...one }) => (one.outcome === 'violated' ? one : []));
  const found = sections.find(({ name }) => name === 'workload');
  if (!found) return failures.length > 0 ? failures : [overall];
  const { name: _, ...workload } = found;
  if (overall.outcome === workload.outcome) return [workload, ...failures];
  if (overall.outcome === 'violated' && failures.length === 0) return [workload, overall];
  const names = formatList(others.map(({ name }) => `:${name}`));
  const reason =
    others.length > 0 ? ` The whole test is ${WORDS[overall.outcome]} because of ${names}.` : '';
  return [{ ...workload, sentence: workload.sentence + reason }, ...failures];
}

function createVerdict(name: string, section: Fields, tool: Tool): RecordedVerdict {
  const valid = section['valid?'];
  const outcome = typeof valid === 'boolean' ? (valid ? 'holds' : 'violated') : 'unknown';
  const lost = toList(section['lost']).length;
  const reasons = [
    ...toList(section['anomaly-types'] ?? section['bad-error-types']).map(toText),
    ...(lost > 0 ? [countLarge(lost, 'lost value')] : []),
  ];
  const reason = reasons.length > 0 ? ` (${formatList(reasons)})` : '';
  return {
    claim: `${tool}-${name}`,
    kind: 'always',
    outcome,
    title: `${TOOLS[tool]}: ${name} ${WORDS[outcome]}`,
    sentence: `${TOOLS[tool]} reports the ${name} result as ${WORDS[outcome]}${reason}.`,
    source: `${TOOLS[tool]}’s results.edn`,
    witness: [],
    premises: 1,
  };
}

const FLAG = /--consistency-models?[ =]["']?([\w,.+-]+)/;
const FIELD = /:(?:consistency-models|expected-consistency-model)\s+(:[\w.+-]+|#?[[({][^\])}]*)/;

/** Jepsen logs its command line and the test's options before the first operation. */
export function readRunSettings(log: string, tool: Tool): RunSettings {
  const [options = ''] = log.split(/:invoke\s/, 1);
  const [, names = ''] = FLAG.exec(options) ?? FIELD.exec(options) ?? [];
  const isMaelstrom = tool === 'maelstrom' || /\bmaelstrom\.(?:net|db)\b/.test(options);
  const named = /:nodes\s+\[([^\]]*)/.exec(options)?.[1]?.match(/"[^"]*"/g)?.length;
  const nodes = named ?? Number(/(?::|--)node-count[\s=]+(\d+)/.exec(options)?.[1]);
  const [, number = '1', perNode = 'n'] = /(?::|--)concurrency[\s=]+(\d+)(n?)/.exec(options) ?? [];
  const concurrency = Number(number) * (perNode ? nodes : 1);
  return {
    models: names.match(/\w[\w.+-]*/g) ?? [],
    startsEmpty: isMaelstrom,
    // A client of another Jepsen test may call any node.
    clients: isMaelstrom && nodes > 0 && concurrency > 0 ? { concurrency, nodes } : null,
  };
}
