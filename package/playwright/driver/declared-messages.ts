/** The messages that a system declares, whether or not any run sends them. */
import {
  readSourceMessages,
  type SourceMessages,
} from '../../../sim-core/authoring/source/message-sites.ts';
import { isInputType } from '../../../sim-core/kernel/parts/stepper.ts';
import { buildGuide } from '../../../sim-core/lesson/build-guide.ts';
import { isLiveId } from '../../../sim-core/lesson/live.ts';
import type { Cluster } from '../../../sim-core/lesson/scenario.ts';
import { prepareRun, type PreparedRun } from '../../../sim-core/run/prepare.ts';
import { unpackCode } from '../../../sim-core/spec/protocol-code.ts';
import { withoutEdits } from '../../../sim-core/spec/spec.ts';
import { unwrap } from '../../input-error.ts';

/** Inputs that a part gets from the kernel or from its own node, such as a socket's calls. */
const LOCAL_INPUTS = new Set([
  ...['command', 'invoke', 'result', 'link.up', 'link.down', 'start', 'cancel', 'respond'],
  ...['open', 'close', 'connect', 'disconnect', 'send', 'sent', 'recv', 'received', 'response'],
]);

/** A family's guide has Raft's names if just one of its lessons uses Raft. */
const RAFT_TYPE = /^(?:[A-Z][a-z]+){2,}$/;

/** Returns a function that reads the declarations once, when a test first needs them. */
export function createMessageReader(prepared: PreparedRun): () => SourceMessages {
  let messages: SourceMessages | undefined;
  return () => (messages ??= readMessages(prepared));
}

function readMessages(prepared: PreparedRun): SourceMessages {
  const { code } = prepared.spec;
  if (code === undefined) return toMessages(listBuiltInTypes(prepared));
  const { sites, properties } = readSourceMessages(unwrap(unpackCode(code)));
  return { sites: [...sites, ...toMessages(listInputs(prepared.cluster)).sites], properties };
}

function toMessages(types: readonly string[]): SourceMessages {
  const sites = [...new Set(types)].map((type) => ({ parts: type.split('*'), fields: [] }));
  return { sites, properties: new Set() };
}

function listBuiltInTypes({ scenario, spec, cluster }: PreparedRun): string[] {
  // A live system has a variant for each combination of its bugs, all with the same messages.
  const others = isLiveId(spec.scenario) ? [] : scenario.lesson.variants;
  const variants = others.flatMap(({ id: variant }) => {
    const prepared = prepareRun([scenario], { ...withoutEdits(spec), variant });
    return prepared.ok ? prepared.value.cluster : [];
  });
  const inputs = [cluster, ...variants].flatMap(listInputs).filter((one) => !LOCAL_INPUTS.has(one));
  // The guide adds the messages of other options, and of machines that take any input.
  const { words, labels } = buildGuide(scenario);
  const named = [words?.messages, words?.says, labels?.messages]
    .flatMap((names = {}) => Object.keys(names))
    .filter((type) => inputs.includes('AppendEntries') || !RAFT_TYPE.test(type));
  const types = [...inputs, ...named];
  return inputs.includes('overlay.hello') ? types.flatMap(listFluxTypes) : types;
}

/** A Flux request has a response, and its service is told when the client disconnects. */
function listFluxTypes(type: string): string[] {
  const [, service] = /^([^.\s]+)\.\S+$/.exec(type) ?? [];
  return service ? [type, `${type} response`, `${service}.disconnect`] : [type];
}

function listInputs({ nodes }: Cluster): string[] {
  return nodes
    .flatMap(({ parts }) => parts)
    .flatMap(({ machine, timers }) =>
      machine.events.filter((type) => isInputType(type) && !Object.hasOwn(timers, type)),
    );
}
