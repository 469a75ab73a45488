/**
 * Reads the variables of a function's closure, such as the constants of its module. Only a debugger
 * can do that, so this uses Node's inspector, within this thread and without a port.
 */
import type { ClosureReader } from '../sim-core/authoring/runtime/texts/closures.ts';

interface Remote {
  readonly objectId?: string;
  readonly value?: unknown;
  readonly description?: string;
}

type Properties = readonly { readonly name: string; readonly value?: Remote }[];

interface Session {
  connect(): void;
  disconnect(): void;
  post(method: string, params: object, done: (error: unknown, reply: never) => void): void;
}

/** The library assumes no host's types. */
interface Host {
  readonly process?: { getBuiltinModule?(id: string): { Session: new () => Session } };
}

/** A test runner may give each file its own global object, but all share Node's modules. */
const MODULE = 'node:inspector';
const KEY = 'lightcone';

export const readClosure: ClosureReader = (code, names) => {
  try {
    const inspector = (globalThis as Host).process?.getBuiltinModule?.(MODULE);
    if (!inspector) return null;
    const session = new inspector.Session();
    const variables = new Map<string, unknown>();
    session.connect();
    try {
      Reflect.set(inspector, Symbol.for(KEY), { code, variables });
      copyVariables(session, names);
      return variables;
    } finally {
      Reflect.deleteProperty(inspector, Symbol.for(KEY));
      session.disconnect();
    }
  } catch {
    // Node may be built or started without its inspector.
    return null;
  }
};

function copyVariables(session: Session, names: ReadonlySet<string>): void {
  const shared = `process.getBuiltinModule('${MODULE}')[Symbol.for('${KEY}')]`;
  const evaluate = (field: string): Remote =>
    ask<Remote>(session, 'evaluate', { expression: `${shared}.${field}` }).result;
  const list = ({ objectId }: Remote = {}) =>
    ask<Properties>(session, 'getProperties', { objectId, ownProperties: true });
  const { internalProperties = [] } = list(evaluate('code'));
  const scopes = internalProperties.find(({ name }) => name === '[[Scopes]]')?.value;
  // An inner scope comes first, and must overwrite the outer ones.
  const variables = list(scopes)
    .result.filter(({ value }) => value?.objectId && value.description !== 'Global')
    .flatMap(({ value }) => list(value).result)
    .filter(({ name }) => names.has(name))
    .reverse();
  const { objectId } = evaluate('variables');
  const functionDeclaration = 'function (name, value) { this.set(name, value); }';
  for (const { name, value = {} } of variables) {
    const given = value.objectId ? { objectId: value.objectId } : { value: value.value };
    const call = { objectId, functionDeclaration, arguments: [{ value: name }, given] };
    ask(session, 'callFunctionOn', call);
  }
}

/** A session of the same thread replies before `post` returns. */
function ask<Value>(session: Session, method: string, params: object) {
  let answer: { result: Value; internalProperties?: Properties } | undefined;
  session.post(`Runtime.${method}`, params, (_, reply) => (answer = reply));
  if (!answer) throw new Error(`The inspector has refused ${method}.`);
  return answer;
}
