/**
 * The code editor. CodeMirror adds a style element to a document, which the page's policy forbids.
 * In a shadow root it uses a constructed style sheet instead.
 */
import { closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, isolateHistory } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { bracketMatching, foldEffect, indentOnInput } from '@codemirror/language';
import { setDiagnostics } from '@codemirror/lint';
import { searchKeymap } from '@codemirror/search';
import { Compartment, EditorState, type Extension } from '@codemirror/state';
import { EditorView, highlightActiveLineGutter, keymap, lineNumbers } from '@codemirror/view';
import type { TypeProblem } from '../language/service.ts';
import { assistance } from './assistance.ts';
import { decorations, setLineMarks } from './decorations.ts';
import { createKeptState } from './kept-histories.ts';
import { theme } from './theme.ts';

export interface EditorHandlers {
  readonly onEdit: (text: string) => void;
  readonly onRun: () => void;
  readonly onFocus: () => void;
  readonly onDropFile: (file: File) => void;
  readonly extension?: Extension;
  /** The name under which the undo history survives a reload. Null stores nothing. */
  readonly historyName: string | null;
}

export interface LineError {
  /** 0 if the error has no line. */
  readonly line: number;
  readonly message: string;
}

/** An editor outlives the component that shows it, and so keeps its selection and undo history. */
export class CodeEditor {
  private readonly host = document.createElement('div');
  private readonly readOnly = new Compartment();
  private readonly handlers: EditorHandlers;
  private readonly view: EditorView;
  private isReadOnly = false;
  private isFocusOffered = false;
  private restore: (() => void) | null = null;

  constructor(handlers: EditorHandlers) {
    this.handlers = { ...handlers, onFocus: () => this.isFocusOffered || handlers.onFocus() };
    const root = this.host.attachShadow({ mode: 'open' });
    this.view = new EditorView({ root, parent: root });
  }

  /** Returns a function that removes the editor from the page. */
  mount(parent: HTMLElement): () => void {
    parent.append(this.host);
    this.restore?.();
    return () => {
      const hadFocus = this.view.hasFocus;
      const scroll = this.view.scrollSnapshot();
      this.restore = () => {
        this.view.dispatch({ effects: scroll });
        if (hadFocus) this.view.focus();
      };
      this.host.remove();
    };
  }

  /** Makes the next `mount` restore neither the focus nor the scroll position. */
  forgetView(): void {
    this.restore = null;
  }

  /** Shows another file, with the undo history that this text last had. */
  open(text: string): void {
    const readOnly = this.readOnly.of(EditorState.readOnly.of(this.isReadOnly));
    const extensions = [createExtensions(this.handlers), readOnly];
    const { historyName } = this.handlers;
    this.view.setState(
      historyName === null
        ? EditorState.create({ doc: text, extensions })
        : createKeptState(historyName, text, extensions),
    );
  }

  /** Replaces the whole text by an edit, which the user can undo. */
  replaceText(insert: string): void {
    const changes = { from: 0, to: this.view.state.doc.length, insert };
    this.view.dispatch({ changes, annotations: isolateHistory.of('full') });
  }

  /** Puts the cursor before a line's code, and that line near the top. It takes no focus. */
  startAt(line: number): void {
    const { view } = this;
    const { from, text } = view.state.doc.lineAt(this.findLineStart(line));
    const anchor = from + text.length - text.trimStart().length;
    view.dispatch({ selection: { anchor } });
    view.requestMeasure({
      read: () => view.lineBlockAt(Math.min(anchor, view.state.doc.length)).top,
      write: (top) => (view.scrollDOM.scrollTop = top - view.scrollDOM.clientHeight / 3),
    });
  }

  /** Hides the text after a line. The handlers' `extension` must provide folding. */
  foldAfter(line: number): void {
    const { doc } = this.view.state;
    const from = doc.line(line).to;
    const to = doc.length;
    if (from < to) this.view.dispatch({ effects: foldEffect.of({ from, to }) });
  }

  /** Takes the focus without `onFocus`, because the user has not asked for it. */
  offerFocus(): void {
    this.isFocusOffered = true;
    this.view.focus();
    this.isFocusOffered = false;
  }

  getText(): string {
    return this.view.state.doc.toString();
  }

  setReadOnly(isReadOnly: boolean): void {
    if (isReadOnly === this.isReadOnly) return;
    this.isReadOnly = isReadOnly;
    this.view.dispatch({ effects: this.readOnly.reconfigure(EditorState.readOnly.of(isReadOnly)) });
  }

  /** @param selectedLine 0 for none */
  markLines(selectedLine: number, errors: readonly LineError[]): void {
    const marks = [
      { line: selectedLine, attributes: { 'data-selected': '' } },
      ...errors.map(({ line, message }) => ({ line, attributes: { 'data-error': message } })),
    ];
    this.view.dispatch({ effects: setLineMarks.of(marks) });
  }

  underline(problems: readonly TypeProblem[]): void {
    const diagnostics = problems.map((problem) => ({ ...problem, severity: 'error' as const }));
    this.view.dispatch(setDiagnostics(this.view.state, diagnostics));
  }

  /** Scrolls the editor, and never the page around it. */
  revealLine(line: number): void {
    const { view } = this;
    view.requestMeasure({
      read: () => view.lineBlockAt(this.findLineStart(line)),
      write({ top, bottom }) {
        const { scrollTop, clientHeight } = view.scrollDOM;
        const isVisible =
          top >= scrollTop && bottom + view.documentPadding.top <= scrollTop + clientHeight;
        if (!isVisible) view.scrollDOM.scrollTop = top - clientHeight / 2;
      },
    });
  }

  focusLine(line: number): void {
    this.view.focus();
    this.view.dispatch({ selection: { anchor: this.findLineStart(line) }, scrollIntoView: true });
  }

  private findLineStart(line: number): number {
    const { doc } = this.view.state;
    return doc.line(Math.max(1, Math.min(line, doc.lines))).from;
  }
}

/** Tab is not bound, so it moves the focus as it does elsewhere. */
function createExtensions(handlers: EditorHandlers): Extension {
  const { onEdit, onRun, onFocus, onDropFile, extension = [] } = handlers;
  return [
    keymap.of([
      { key: 'Mod-Enter', run: () => (onRun(), true) },
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...searchKeymap,
      ...historyKeymap,
    ]),
    EditorView.updateListener.of(({ docChanged, state }) => {
      if (docChanged) onEdit(state.doc.toString());
    }),
    EditorView.domEventHandlers({
      focus: () => void onFocus(),
      beforeinput: typeOverSelection,
      drop({ dataTransfer }) {
        const file = dataTransfer?.files[0];
        if (file) onDropFile(file);
        return file !== undefined;
      },
    }),
    EditorView.contentAttributes.of({ 'aria-label': 'Protocol source', tabindex: '0' }),
    // The list of errors grows into this margin, and so does not cover the cursor.
    EditorView.scrollMargins.of(() => ({ bottom: 88 })),
    javascript({ typescript: true }),
    [lineNumbers(), highlightActiveLineGutter(), history()],
    [indentOnInput(), bracketMatching(), closeBrackets()],
    [assistance, decorations, theme, extension],
  ];
}

/** When Chromium replaces a selection itself, it adds inline styles, which the policy forbids. */
function typeOverSelection({ inputType, data }: InputEvent, view: EditorView): boolean {
  const { state } = view;
  const { from, to } = state.selection.main;
  if (inputType !== 'insertText' || data === null || from === to || state.readOnly) return false;
  const insert = () =>
    state.update(state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
  const handlers = state.facet(EditorView.inputHandler);
  if (!handlers.some((handle) => handle(view, from, to, data, insert))) view.dispatch(insert());
  return true;
}
