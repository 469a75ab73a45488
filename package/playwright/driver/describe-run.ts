/** `scenario.describe()`: the names that a test of this run can use. */
import { formatList } from '../../../sim-core/base/text/format.ts';
import { formatUsage } from '../../../sim-core/run/commands.ts';
import type { Variant } from '../../../sim-core/lesson/lesson.ts';
import { isLiveId } from '../../../sim-core/lesson/live.ts';
import { chooseMatcher } from '../../../sim-core/run/live/decided.ts';
import { describeMessageTypes } from './messages.ts';
import { listMainVariants, listSampleSends } from './sample-sends.ts';
import type { NodeState, PartState } from './scenario-types.ts';
import type { TestRun } from './test-run.ts';

export function describeRun(run: TestRun): string {
  const { parameters } = run.prepared.scenario.lesson;
  const variants = listMainVariants(run);
  const sends = [...run.previewEnd().readLog().listSends(), ...listSampleSends(run)];
  const { nodes, aliases, commands } = run.look().status;
  const sections = {
    Variants: variants.map(({ id, kind, rule }) =>
      [id, kind && `(${kind})`, rule].filter(Boolean).join(' '),
    ),
    Parameters: parameters.map(({ name, title, usual }) => `${name} = ${usual} (${title})`),
    Nodes: [nodes.map(({ name }) => name).join(', ')],
    Aliases: Object.keys(aliases),
    Commands: commands.map((one) => `${one.node} ${formatUsage(one)}`),
    Messages: describeMessageTypes(sends),
    Claims: describeClaims(run, variants),
    // These lines are long, and few tests need them.
    States: nodes.flatMap(({ name }) => describeNode(run.readNode(name))),
  };
  return Object.entries(sections)
    .filter(([, lines]) => lines.length > 0)
    .map(([title, lines]) => [title, ...lines].join('\n  '))
    .join('\n');
}

/** A test often opens another variant than the one that its author has described. */
function describeClaims(run: TestRun, variants: readonly Variant[]): string[] {
  const own = run.listVerdicts().map(({ claim: name, observation }) => {
    return { name, kind: run.getKind(name), observation };
  });
  const others = run.prepared.scenario.lesson.claims
    .filter(({ name }) => !run.hasVerdict(name))
    .map(({ name, kind }) => ({ name, kind, observation: undefined }));
  return [...own, ...others].map(({ name, kind, observation }) => {
    // An eventual claim reads alike in the variants that do not guarantee it.
    const matcher = chooseMatcher(kind, observation === true && kind === 'never');
    const ids = variants.filter(({ expect }) => Object.hasOwn(expect, name)).map(({ id }) => id);
    // A live system's variants share all claims, but expect only those that their bugs break.
    const isShared = isLiveId(run.getSpec().scenario) || [0, variants.length].includes(ids.length);
    return `${matcher}('${name}')${isShared ? '' : `, only in ${formatList(ids)}`}`;
  });
}

function describeNode(node: NodeState): string[] {
  const others = Object.entries(node.parts).slice(1);
  const lines = others.map(([name, part]) => `  parts['${name}']: ${describePart(part)}`);
  return [`${node.name}: ${describePart(node)}`, ...lines];
}

function describePart({ state, data }: PartState): string {
  const fields = Object.entries(data).map(([name, value]) => `${name}: ${nameType(value)}`);
  return `state ${JSON.stringify(state)}, data { ${fields.join(', ')} }`;
}

function nameType(value: unknown): string {
  if (value === null) return 'null';
  return [Set, Map, Array].find((type) => value instanceof type)?.name ?? typeof value;
}
