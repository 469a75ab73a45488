/** Notices about input that was ignored or repaired. Repeated notices are reported once. */
import { count } from '../../base/text/format.ts';

export class Notices {
  private readonly ignored = new Map<string, { readonly where: string; times: number }>();
  private readonly others: string[] = [];

  /** @param field "“send” has no field “pear”" */
  ignore(where: string, field: string): void {
    const known = this.ignored.get(field);
    if (known) known.times++;
    else if (this.ignored.size < MAX_IGNORED_FIELDS) this.ignored.set(field, { where, times: 1 });
  }

  add(message: string): void {
    this.others.push(message);
  }

  messages(): readonly string[] {
    const fields = [...this.ignored].map(([field, { where, times }]) => {
      const others = times === 1 ? '' : `, here and in ${count(times - 1, 'other place')}`;
      return `${where}: ${field}${/[.?]$/.test(field) ? '' : '.'} It is ignored${others}.`;
    });
    return [...fields, ...this.others];
  }
}

/** Maximum number of distinct ignored fields to report. */
const MAX_IGNORED_FIELDS = 8;
