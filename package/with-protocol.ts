/** Conversion of the library's inputs into scenarios. Each call gets a fresh scenario. */
import { loadProtocolSource } from '../quickjs/load-source.ts';
import { addToday } from '../quickjs/load-today.ts';
import { borrowRealm } from '../sim-core/conventions/realm.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { unpackCode } from '../sim-core/spec/protocol-code.ts';
import { PROTOCOL_ID } from '../sim-core/spec/protocol-link.ts';
import { findVariantId } from '../sim-core/lesson/protocol-names.ts';
import type { ParsedLink } from '../sim-core/spec/link.ts';
import { toLink } from './convert.ts';
import { InputError, unwrap } from './input-error.ts';
import { loadScenarios } from './load.ts';
import { isProtocolInput, type ProtocolInput } from './protocol-input.ts';
import type { RunInput, RunOptions } from './runs.ts';

export async function withProtocol<Value>(
  protocol: ProtocolInput,
  work: (scenario: Scenario) => Value,
): Promise<Value> {
  try {
    if ('describe' in protocol) {
      const { withImported } = await import('./imported.ts');
      return borrowRealm(() => withImported(protocol, work));
    }
    const scenario = await loadSource(protocol.source);
    return borrowRealm(() => work(scenario));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const { file } = protocol;
    const where = file && error.line ? `${file}: ` : '';
    throw new InputError(where + error.message.replaceAll(PROTOCOL_ID, 'The protocol'), error);
  }
}

/** Calls the work with a run's request, and the scenarios among which its own is. */
export async function withRequest<Value>(
  input: RunInput,
  { trust, variant, seed, parameters, interventions, ends, open }: RunOptions,
  work: (request: ParsedLink, scenarios: readonly Scenario[]) => Value,
): Promise<Value> {
  if (isProtocolInput(input)) {
    return withProtocol(input, (scenario) => {
      const id = variant && findVariantId(scenario, variant);
      const spec = { scenario: PROTOCOL_ID, variant: id, seed, parameters, interventions };
      return work(toLink({ ...spec, ends, open }), [scenario]);
    });
  }
  if ([variant, seed, parameters, interventions].some((option) => option !== undefined)) {
    throw new InputError(
      'A link or a spec has its own variant, seed, parameters and interventions. ' +
        'Put them there, as in “live/raft?variant=local-reads&seed=2”.',
    );
  }
  if (ends !== undefined || open !== undefined)
    throw new InputError('A link or a spec has its own end.');
  const request = toLink(input);
  const { scenario: id, code } = request.spec;
  if (id !== PROTOCOL_ID) return work(request, await loadScenarios(id));
  if (code === undefined) throw new InputError('This run has no code. Pass the protocol instead.');
  const source = unwrap(unpackCode(code));
  const scenario = unwrap(await loadProtocolSource(source, code, trust === true));
  return work(request, [await addToday(scenario, trust === true)]);
}

async function loadSource(source: string): Promise<Scenario> {
  if (typeof source !== 'string') throw new InputError('A protocol’s source should be text.');
  return unwrap(await loadProtocolSource(source, undefined, true));
}
