/** A code editor that shows type errors. It loads the language service when the user needs it. */
import { trackPending } from '../../../ui/page/loads.ts';
import { createStore } from '../../../ui/page/state.ts';
import { askLanguageService, languageStatus, startLanguageService } from '../language/client.ts';
import type { TypeProblem } from '../language/service.ts';
import { CodeEditor, type EditorHandlers } from './code-editor.ts';

export interface CheckedEditorHandlers extends Omit<EditorHandlers, 'onFocus'> {
  readonly hasImports: () => boolean;
}

/** In milliseconds. The run starts first, because the two compete for the processor. */
const TYPE_CHECK_DELAY = 500;

export class CheckedEditor extends CodeEditor {
  readonly typeProblems = createStore<readonly TypeProblem[]>(() => []);
  cancelTypeCheck = (): void => undefined;
  private readonly hasImports: () => boolean;

  constructor({ hasImports, ...handlers }: CheckedEditorHandlers) {
    super({ ...handlers, onFocus: () => this.startTypeChecks() });
    this.hasImports = hasImports;
  }

  override open(text: string): void {
    super.open(text);
    this.typeProblems.setState([], true);
  }

  startTypeChecks(): void {
    startLanguageService();
    this.scheduleTypeCheck();
  }

  scheduleTypeCheck(): void {
    this.cancelTypeCheck();
    if (languageStatus.getState() === 'off') return;
    const release = trackPending();
    const timer = setTimeout(() => void this.checkTypes().finally(release), TYPE_CHECK_DELAY);
    this.cancelTypeCheck = () => {
      clearTimeout(timer);
      release();
    };
  }

  private async checkTypes(): Promise<void> {
    // The editor's own text, because offsets depend on its line ends.
    const source = this.getText();
    const problems = await askLanguageService('check', { source, hasImports: this.hasImports() });
    if (source !== this.getText()) return;
    this.underline(problems ?? []);
    this.typeProblems.setState(problems ?? [], true);
  }
}
