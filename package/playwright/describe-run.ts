/** `scenario.describe()`: the names that a test of this run can use. */
import { formatUsage } from '../../sim-core/lesson/commands.ts';
import { chooseMatcher } from '../../sim-core/run/live/decided.ts';
import { describeMessageTypes } from './messages.ts';
import type { NodeState, PartState } from './scenario-types.ts';
import type { TestRun } from './test-run.ts';
import { listVariantBugs } from '../../sim-core/lesson/live.ts';

export function describeRun(run: TestRun): string {
  const { variants, parameters } = run.prepared.scenario.lesson;
  const { nodes, aliases, commands } = run.look().status;
  const sections = {
    // A live system also has a variant for each combination of its bugs.
    Variants: variants
      .filter(({ id }) => listVariantBugs(id).length < 2)
      .map(({ id, kind, rule }) => [id, kind && `(${kind})`, rule].filter(Boolean).join(' ')),
    Parameters: parameters.map(({ name, title, usual }) => `${name} = ${usual} (${title})`),
    Nodes: nodes.flatMap(({ name }) => describeNode(run.readNode(name))),
    Aliases: Object.keys(aliases),
    Commands: commands.map((one) => `${one.node} ${formatUsage(one)}`),
    Messages: describeMessageTypes(run.previewEnd().listEvents('send')),
    Claims: run.listVerdicts().map(({ claim, observation }) => {
      // An eventual claim reads alike in the variants that do not guarantee it.
      const kind = run.getKind(claim);
      return `${chooseMatcher(kind, observation === true && kind === 'never')}('${claim}')`;
    }),
  };
  return Object.entries(sections)
    .filter(([, lines]) => lines.length > 0)
    .map(([title, lines]) => [title, ...lines].join('\n  '))
    .join('\n');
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
