/** Completion and hover documentation in the editor, from the language service. */
import { autocompletion } from '@codemirror/autocomplete';
import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import type { Extension } from '@codemirror/state';
import { hoverTooltip, type EditorView, type Tooltip } from '@codemirror/view';
import { askLanguageService } from '../language/client.ts';
import type { SymbolHelp } from '../language/service.ts';

export const assistance: Extension = [
  autocompletion({ override: [complete], icons: false }),
  hoverTooltip(hover, { hideOnChange: true }),
];

async function complete(context: CompletionContext): Promise<CompletionResult | null> {
  if (!context.explicit && !context.matchBefore(/[\w$.'"]/)) return null;
  const request = { source: context.state.doc.toString(), position: context.pos };
  const found = await askLanguageService('complete', request);
  if (!found) return null;
  const options = found.options.map(({ label, kind, isLocal }) => ({
    label,
    detail: kind,
    boost: isLocal ? 1 : 0,
    async info(): Promise<HTMLElement | null> {
      const help = await askLanguageService('describeCompletion', { ...request, label });
      return help?.documentation ? renderHelp(help) : null;
    },
  }));
  return { from: found.from, options, validFor: /^[\w$]*$/ };
}

async function hover({ state }: EditorView, position: number): Promise<Tooltip | null> {
  const help = await askLanguageService('hover', { source: state.doc.toString(), position });
  return help && { pos: help.from, end: help.to, create: () => ({ dom: renderHelp(help) }) };
}

/** The documentation comes first, because a generic signature can be very long. */
function renderHelp({ signature, documentation }: SymbolHelp): HTMLElement {
  const help = Object.assign(document.createElement('div'), { className: 'cm-help' });
  if (documentation !== '') help.append(createElement('p', documentation));
  help.append(createElement('code', signature));
  return help;
}

function createElement(tag: 'p' | 'code', textContent: string): HTMLElement {
  return Object.assign(document.createElement(tag), { textContent });
}
