/** The progress line of `check`. It combines the reports of all threads, so it does not flicker. */
import type { CheckPart, CheckTask } from '../../../sim-core/jobs/check.ts';

export class CheckProgress {
  private readonly runs = { done: 0, total: 0 };
  /** The guided searches that have not ended, and the work of all of them. */
  private open: readonly CheckTask[] = [];
  private work = 0;
  /** The text of the long task that the pool reports on, or ''. */
  private detail = '';
  private readonly show: (line: string) => void;
  private readonly announce: (notice: string) => void;
  private readonly notices = new Set<string>();

  constructor(show: (line: string) => void, announce: (notice: string) => void) {
    this.show = show;
    this.announce = announce;
  }

  /** Seeds and searches often find the same bug. */
  addNotice(notice: string): void {
    if (!this.notices.has(notice)) this.announce(notice);
    this.notices.add(notice);
  }

  addTasks(tasks: readonly CheckTask[]): void {
    for (const { seeds } of tasks) if (seeds) this.runs.total += seeds.last - seeds.first + 1;
    this.open = [...this.open, ...tasks.filter(({ guided }) => guided)];
    this.work += sumWork(tasks);
  }

  addPart(part: CheckPart): void {
    for (const { tally } of part) this.runs.done += tally.runs;
    this.open = this.open.filter(({ index, guided }) => {
      const ended = part[index]?.guided ?? [];
      return !ended.some(({ search, isFinal }) => isFinal || search === guided?.search);
    });
    this.show(this.describe());
  }

  setDetail(text: string): void {
    this.detail = text;
    this.show(this.describe());
  }

  private describe(): string {
    if (this.work === 0) return this.detail || `${this.runs.done} of ${this.runs.total} runs`;
    const share = Math.floor(100 - (100 * sumWork(this.open)) / this.work);
    return `Guided searches: ${share}% have ended${this.detail && `; ${this.detail}`}`;
  }
}

function sumWork(tasks: readonly CheckTask[]): number {
  return tasks.reduce((total, { guided }) => total + (guided?.work ?? 0), 0);
}
