/**
 * A `Program` whose code runs in a sandbox. Every reply is validated. A reply that is invalid, and
 * a call that exceeds a limit, count as an error in the user's code.
 */
import * as z from 'zod/mini';
import { assert } from '../../base/assert.ts';
import { ok, toProblem, type Result } from '../../base/result.ts';
import type { ClaimDeclaration, Declaration } from '../program/declaration.ts';
import type { Build, ClaimSource, Evaluation, Program, Setup } from '../program/program.ts';
import type { KeepingCopy, KeptChanges } from '../program/program.ts';
import { failStep, MAX_SENTENCE_LENGTH, MAX_WRITERS } from '../program/program.ts';
import { parseDescription, type Description } from './parse-declaration.ts';
import { createCallParser } from '../xstate/parse-machine.ts';
import { createStepParser } from '../replies/parse-step.ts';
import { READS, type GuestRequest, type Reader, type Sandbox } from './sandbox.ts';
import {
  CALLERS,
  integer,
  list,
  matching,
  NAME,
  object,
  parseReply,
  PROBLEM,
  toPrintable,
  type Schema,
} from '../replies/schemas.ts';

export function createIsolatedProgram(sandbox: Sandbox, hasPackages: boolean): Result<Program> {
  const connect = (setup: Setup, session?: object): Ask => {
    const preparation = JSON.stringify({ type: 'prepare', setup } satisfies GuestRequest);
    return (request, parse, read) => {
      const reply = sandbox(preparation, JSON.stringify(request), read, session);
      return reply.ok ? parse(reply.value) : reply;
    };
  };
  const describe = (ask: Ask): Result<Description> => ask({ type: 'describe' }, parseDescription);
  const first = describe(connect({ variant: null, parameters: {} }));
  if (!first.ok) return first;
  return ok({
    title: first.value.title,
    build(setup) {
      const ask = connect(setup);
      const described = describe(ask);
      if (!described.ok) return described;
      const { declaration } = described.value;
      const createKeepingCopy = (): KeepingCopy => createCopy(connect(setup, {}), declaration);
      return ok({ ...createBuild(ask, declaration), ...(hasPackages && { createKeepingCopy }) });
    },
  });
}

type Ask = <Value>(
  request: GuestRequest,
  parse: (reply: string) => Result<Value>,
  read?: Reader,
) => Result<Value>;

/** @param ask has a session of its own */
function createCopy(ask: Ask, declaration: Declaration): KeepingCopy {
  if (!ask({ type: 'keep', isWatched: true }, ok).ok) ask({ type: 'keep', isWatched: false }, ok);
  return {
    ...createBuild(ask, declaration),
    takeChanges() {
      const reply = ask({ type: 'take changes' }, (text) => parseReply(text, KEPT_CHANGES));
      return reply.ok ? reply.value : null;
    },
    stopKeeping: () => void ask({ type: 'stop keeping' }, ok),
  };
}

const KEPT_CHANGES = object<KeptChanges>({
  writers: list(integer(), MAX_WRITERS + 1),
  holder: z.nullable(integer()),
});

function createBuild(ask: Ask, declaration: Declaration): Build {
  const parsers = new Map(
    declaration.roles.flatMap((role) => {
      const parser = {
        step: createStepParser(declaration, role),
        call: createCallParser(declaration, role),
      };
      return role.nodes.map((node) => [node, parser] as const);
    }),
  );
  const nodes = [...parsers.keys()];
  return {
    declaration,
    step(step) {
      const parse = parsers.get(step.node)?.step;
      assert(parse !== undefined, 'only a declared node takes a step');
      const reply = ask({ type: 'step', step }, (text) => parse(text, step));
      return reply.ok ? reply.value : failStep(reply);
    },
    callMachine(call) {
      const parse = parsers.get(call.node)?.call;
      assert(parse !== undefined, 'only a declared node takes a step');
      const reply = ask({ type: 'call', call }, (text) => parse(text, call));
      return reply.ok ? reply.value : toProblem(reply);
    },
    evaluate(claim, source, explains) {
      const { kind } = declaration.claims[claim] ?? {};
      const reply = ask(
        { type: 'evaluate', claim, explains },
        (text) => parseReply(text, EVALUATION),
        (what) => JSON.stringify(readSource(source, kind, nodes[what] ?? what)),
      );
      if (!reply.ok) return { type: 'error', ...toProblem(reply) };
      const { value } = reply;
      return value.type === 'error' ? { type: 'error', ...toPrintable(value) } : value;
    },
  };
}

/** Returns null for anything that this kind of claim cannot read. */
function readSource(
  source: ClaimSource,
  kind: ClaimDeclaration['kind'] | undefined,
  what: string | number,
): unknown {
  if (kind === 'everyStep') return what === READS.change ? source.getChange() : null;
  if (typeof what === 'string') return source.getNode(what);
  if (what === READS.messages) return source.listMessages();
  if (what === READS.history) return source.getHistory();
  return what === READS.time ? source.getTime() : null;
}

type EvaluationOf<Type> = Extract<Evaluation, { readonly type: Type }>;

const EVALUATION: Schema<Evaluation> = z.union([
  object<EvaluationOf<'value'>>({
    type: z.literal('value'),
    value: z.boolean(),
    reads: z.optional(list(z.tuple([NAME, z.string().check(z.regex(/^\P{Cc}*$/u))]), 10_000)),
    sentence: z.optional(matching(/^\P{Cc}+$/u, MAX_SENTENCE_LENGTH)),
    pair: z.optional(list(z.tuple([NAME, integer()]), 2)),
    readsCallsOf: CALLERS,
  }),
  object<EvaluationOf<'needs time'>>({ type: z.literal('needs time'), readsCallsOf: CALLERS }),
  object<EvaluationOf<'error'>>({ type: z.literal('error'), ...PROBLEM }),
]);
