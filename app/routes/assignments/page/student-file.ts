/** The student's file in its editor. Each edit is saved as the assignment's draft at once. */
import { splitSource } from '../../../../sim-core/spec/protocol-source.ts';
import { isPreviewOf } from '../../../session/protocol/preview.ts';
import { CheckedEditor } from '../../playground/editor/checked-editor.ts';
import { showGaps } from '../../playground/editor/gaps.ts';
import { readSourceFile } from '../../../session/protocol/source-file.ts';
import { CodeDraft, createBase, getDraft, getDraftBase } from '../drafts.ts';
import type { LinkedAssignment } from './find-assignment.ts';
import { findGap, findGraderPart } from './find-gap.ts';

export class StudentFile {
  readonly editor: CheckedEditor;
  readonly draft: CodeDraft;
  readonly base: ReturnType<typeof getDraftBase>;
  readonly isPreview: boolean;
  readonly grade: () => void;
  private readonly starter: string;
  /** True while the editor reports a replacement of the whole file as an edit. */
  private isReplacing = false;

  constructor(
    { name, starter, code }: LinkedAssignment,
    task: string,
    onGrade: (source: string) => void,
  ) {
    this.starter = starter;
    this.isPreview = code !== null && isPreviewOf(code);
    this.draft = this.isPreview ? new CodeDraft(null) : getDraft(name);
    this.base = this.isPreview ? createBase(null) : getDraftBase(name);
    this.grade = () => onGrade(this.getSource());
    this.editor = new CheckedEditor({
      onEdit: (typed) => this.save(this.addImports(typed)),
      onRun: this.grade,
      onDropFile: (file) => void this.openFile(file),
      hasImports: () => splitSource(this.getSource()).rest !== '',
      extension: showGaps(task),
      historyName: this.isPreview ? null : `assignment ${name}`,
    });
  }

  getSource(): string {
    return this.draft.getState() ?? this.starter;
  }

  /** Shows the draft, and follows other tabs' edits. Returns a function that stops this. */
  start(): () => void {
    const getMain = (): string => splitSource(this.getSource()).main;
    const show = (): void => {
      this.editor.open(getMain());
      this.showGap();
    };
    show();
    const unsubscribe = this.draft.subscribe(() => {
      if (toEditorText(getMain()) !== this.editor.getText()) show();
    });
    return () => {
      unsubscribe();
      this.editor.cancelTypeCheck();
    };
  }

  startAgain(): void {
    this.replace(this.starter, 'The starter has replaced your code.');
    this.acceptStarter();
  }

  /** Ends the notice that the starter has changed. */
  acceptStarter(): void {
    this.base.update(() => this.starter);
  }

  async openFile(file: File): Promise<void> {
    const text = await readSourceFile(file);
    if (text !== null)
      this.replace(this.addImports(text), `“${file.name}” has replaced your code.`);
  }

  openEarlier(source: string): void {
    this.replace(source, 'An earlier version has replaced your code.');
  }

  undoReplacement(): void {
    const { replacement } = this.draft.stored.getState();
    if (!replacement) return;
    this.replace(this.draft.findReplaced() ?? this.starter, '');
    this.draft.dismissReplacement();
    this.base.update((base) => replacement.base ?? base);
  }

  private replace(source: string, sentence: string): void {
    // A second click on “Start again” must not lose what the first has replaced.
    if (toEditorText(source) === toEditorText(this.getSource())) return this.showGap();
    const base = this.base.getState();
    this.isReplacing = true;
    this.editor.replaceText(splitSource(source).main);
    this.isReplacing = false;
    this.draft.replace(source, this.starter, {
      sentence,
      base: base === this.starter ? null : base,
    });
    this.noteChange();
    this.showGap();
  }

  private save(source: string): void {
    if (this.isReplacing) return;
    this.draft.edit(source);
    this.noteChange();
  }

  /** The base is stored after the draft, in case storage is nearly full. */
  private noteChange(): void {
    if (this.base.getState() === null) this.acceptStarter();
    this.editor.startTypeChecks();
  }

  /** The editor shows only the protocol's own file. */
  private addImports(text: string): string {
    return splitSource(text).rest === '' ? text + splitSource(this.getSource()).rest : text;
  }

  private showGap(): void {
    const text = this.editor.getText();
    const gap = findGap(text, this.starter);
    const graderPart = findGraderPart(text, gap);
    if (graderPart !== null) this.editor.foldAfter(graderPart);
    this.editor.startAt(gap);
  }
}

function toEditorText(text: string): string {
  return text.replaceAll(/\r\n?/g, '\n');
}
