/**
 * TypeScript's language service for one protocol file: type errors, completion and hover text. It
 * only analyses the text, and never runs it.
 */
import { ts } from '@ts-morph/common';
import { importsXState } from '../../../../sim-core/conventions/machine-file.ts';
import { DECLARATIONS, ENTRY_FILES } from './declarations.ts';

/** Positions are offsets into the source. */
interface SourceRange {
  readonly from: number;
  readonly to: number;
}

export interface TypeProblem extends SourceRange {
  readonly line: number;
  readonly message: string;
}

interface Completions {
  readonly from: number;
  readonly options: readonly { label: string; kind: string; isLocal: boolean }[];
}

export interface SymbolHelp {
  readonly signature: string;
  readonly documentation: string;
}

export interface LanguageRequest {
  readonly source: string;
  readonly position?: number;
  /** True if the protocol carries imported code, whose types the service does not have. */
  readonly hasImports?: boolean;
  /** The completion to describe. */
  readonly label?: string;
}

export interface LanguageAnswers {
  readonly check: readonly TypeProblem[];
  readonly complete: Completions | null;
  readonly describeCompletion: SymbolHelp | null;
  readonly hover: (SymbolHelp & SourceRange) | null;
}

export async function answer<Method extends keyof LanguageAnswers>(
  method: Method,
  request: LanguageRequest,
): Promise<LanguageAnswers[Method]> {
  if (importsXState(request.source) && !files.has(ENTRY_FILES.xstate)) {
    const { XSTATE_DECLARATIONS } = await import('./xstate-declarations.ts');
    for (const [name, text] of XSTATE_DECLARATIONS) files.set(name, text);
    // The service remembers the imports that it could not resolve.
    service.cleanupSemanticCache();
  }
  if (files.get(FILE) !== request.source) version++;
  files.set(FILE, request.source);
  return METHODS[method](request);
}

const FILE = '/protocol.ts';
const files = new Map<string, string>(DECLARATIONS);
let version = 0;

const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  strict: true,
  allowImportingTsExtensions: true,
  noEmit: true,
  types: [],
  paths: {
    lightcone: [ENTRY_FILES.lightcone],
    xstate: [ENTRY_FILES.xstate],
    'xstate/*': [ENTRY_FILES.xstate],
  },
};

const service = ts.createLanguageService({
  getCompilationSettings: () => OPTIONS,
  getScriptFileNames: () => [FILE, ENTRY_FILES.globals],
  getScriptVersion: (name) => (name === FILE ? String(version) : ''),
  getScriptSnapshot(name) {
    const text = files.get(name);
    return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
  },
  getCurrentDirectory: () => '/',
  getDefaultLibFileName: () => ENTRY_FILES.library,
  fileExists: (name) => files.has(name),
  readFile: (name) => files.get(name),
});

const METHODS: {
  readonly [Method in keyof LanguageAnswers]: (request: LanguageRequest) => LanguageAnswers[Method];
} = { check, complete, describeCompletion, hover };

const MAX_PROBLEMS = 50;

/** TypeScript's errors for a module that it cannot find, and for the values that lack a type. */
const UNTYPED_IMPORT_CODES = [
  2307, 2347, 2571, 2580, 2591, 2732, 2882, 4112, 4113, 7006, 7031, 7053, 18046,
];

/** An application's machine may name these in code that never runs. */
const HOST_NAME = new RegExp(
  '^(?:fetch|window|document|navigator|location|process|crypto|performance|env|alert|Buffer|' +
    '(?:set|clear)(?:Timeout|Interval)|\\w+Storage|\\w+AnimationFrame|Abort\\w+|URL\\w*|NodeJS|' +
    'HTML\\w+|\\w*Event|EventSource|WebSocket|Request\\w*|Response|Headers|File\\w*|' +
    'Blob|FormData)$',
);

/** The compiler reports a syntax error, and the type errors that follow from one are noise. */
function check({ source, hasImports }: LanguageRequest): readonly TypeProblem[] {
  if (service.getSyntacticDiagnostics(FILE).length > 0) return [];
  const hasMachine = importsXState(source);
  const diagnostics = service
    .getSemanticDiagnostics(FILE)
    .filter(({ code }) => !(hasImports || hasMachine) || !UNTYPED_IMPORT_CODES.includes(code))
    .filter(
      ({ start = 0, length = 0 }) =>
        !hasMachine || !HOST_NAME.test(source.slice(start, start + length)),
    )
    .slice(0, MAX_PROBLEMS);
  return diagnostics.map(({ start = 0, length = 0, messageText }) => ({
    from: start,
    to: start + length,
    line: source.slice(0, start).split('\n').length,
    message: ts.flattenDiagnosticMessageText(messageText, '\n'),
  }));
}

/** TypeScript sorts globals and keywords from this text on. */
const GLOBAL_SORT_TEXT = '15';

function complete({ position = 0 }: LanguageRequest): Completions | null {
  const found = service.getCompletionsAtPosition(FILE, position, {});
  if (!found) return null;
  return {
    from: found.optionalReplacementSpan?.start ?? position,
    options: found.entries.map(({ name, kind, sortText }) => ({
      label: name,
      kind,
      isLocal: sortText < GLOBAL_SORT_TEXT,
    })),
  };
}

function describeCompletion({ position = 0, label = '' }: LanguageRequest): SymbolHelp | null {
  const details = service.getCompletionEntryDetails(
    FILE,
    position,
    label,
    {},
    undefined,
    {},
    undefined,
  );
  return details ? toHelp(details) : null;
}

function hover({ position = 0 }: LanguageRequest): LanguageAnswers['hover'] {
  const info = service.getQuickInfoAtPosition(FILE, position);
  if (!info) return null;
  const { start, length } = info.textSpan;
  return { ...toHelp(info), from: start, to: start + length };
}

function toHelp(info: ts.QuickInfo | ts.CompletionEntryDetails): SymbolHelp {
  const tags = (info.tags ?? []).map(({ name, text }) => {
    return ts.displayPartsToString(text).replace(/^\w+/, name === 'param' ? '$&:' : `${name}: $&`);
  });
  const paragraphs = [ts.displayPartsToString(info.documentation), ...tags];
  return {
    signature: ts.displayPartsToString(info.displayParts),
    documentation: paragraphs
      .map((text) => text.replaceAll(/\s*\n\s*/g, ' '))
      .join('\n')
      .trim(),
  };
}
