/** `scenario.describe()`: the names that a test of this run can use. */
import { formatList } from '../../sim-core/base/format.ts';
import { formatUsage } from '../../sim-core/lesson/commands.ts';
import type { Variant } from '../../sim-core/lesson/lesson.ts';
import { isLiveId, listVariantBugs } from '../../sim-core/lesson/live.ts';
import { chooseMatcher } from '../../sim-core/run/live/decided.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { withoutEdits } from '../../sim-core/spec/spec.ts';
import type { TraceEvent } from '../../sim-core/trace/event.ts';
import { InputError } from '../input-error.ts';
import { describeMessageTypes } from './messages.ts';
import type { NodeState, PartState } from './scenario-types.ts';
import { TestRun } from './test-run.ts';

export function describeRun(run: TestRun): string {
  const { variants: all, parameters } = run.prepared.scenario.lesson;
  // A live system also has a variant for each combination of its bugs.
  const variants = all.filter(({ id }) => listVariantBugs(id).length < 2);
  const { nodes, aliases, commands } = run.look().status;
  const sections = {
    Variants: variants.map(({ id, kind, rule }) =>
      [id, kind && `(${kind})`, rule].filter(Boolean).join(' '),
    ),
    Parameters: parameters.map(({ name, title, usual }) => `${name} = ${usual} (${title})`),
    Nodes: [nodes.map(({ name }) => name).join(', ')],
    Aliases: Object.keys(aliases),
    Commands: commands.map((one) => `${one.node} ${formatUsage(one)}`),
    Messages: describeMessageTypes(listSampleSends(run, variants)),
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

/** One run may end before it sends every type, and a live system waits for commands. */
function listSampleSends(run: TestRun, variants: readonly Variant[]): TraceEvent[] {
  const spec = withoutEdits(run.getSpec());
  const samples = isLiveId(spec.scenario)
    ? [giveEachCommand(run.copy(spec))]
    : variants.flatMap(({ id: variant }) => {
        const prepared = prepareRun([run.prepared.scenario], { ...spec, variant });
        return prepared.ok ? new TestRun(prepared.value, {}, true) : [];
      });
  return [run, ...samples].flatMap((one) => one.previewEnd().listEvents('send'));
}

function giveEachCommand(run: TestRun): TestRun {
  for (const { node, name, args } of run.look().status.commands) {
    try {
      run.act([{ type: 'command', node, name, args: args.map(({ example = '' }) => example) }]);
    } catch (error) {
      // A system may refuse an example, such as the removal of a node that is no member.
      if (!(error instanceof InputError)) throw error;
    }
  }
  return run;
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
