/** Times of submission, in milliseconds. A time without a zone is taken as UTC. */
import { splitWords } from './owner.ts';

/** Returns undefined if the text is not a time, or if its day and month could be swapped. */
export function readTime(text: string): number | undefined {
  const readings = new Set(listReadings(text).filter((time) => !Number.isNaN(time)));
  return readings.size === 1 ? [...readings][0] : undefined;
}

/** Lower case, without accents, spaces or punctuation. Earlier headings are preferred. */
const HEADINGS = [
  'completiontime timestamp submittedat submittedon submitted datesubmitted submissiontime',
  'submissiondate submitdate submissiontimestamp lastmodifiedsubmission fertigstellungszeit',
  'heuredefin horadefinalizacion zeitstempel horodateur marcatemporal tijdstempel',
  'carimbodedatahora informazionicronologiche createdat datetime date datum time',
].flatMap((line) => line.split(' '));

/**
 * Returns the time of each row, or nothing if the table has no usable times. The whole column
 * decides whether 3/4/2027 is in March: only one reading may be valid, or in the order of the rows.
 */
export function readTimes(
  headings: readonly string[],
  rows: readonly (readonly string[])[],
): readonly (number | undefined)[] {
  const keys = headings.map((heading) => splitWords(heading).join(''));
  const column = keys.indexOf(HEADINGS.find((heading) => keys.includes(heading)) ?? '\0');
  if (column < 0) return [];
  const all = rows.map((cells) => listReadings(cells[column] ?? ''));
  const dated = all.filter((readings) => readings.some((time) => !Number.isNaN(time)));
  const valid = [0, 1].filter((order) => dated.every((readings) => !Number.isNaN(readings[order])));
  const byMonth = dated.toSorted((a, b) => a[0] - b[0]);
  const isSorted = (list: typeof dated, order: number) =>
    list.every((readings, index) => readings[order]! >= (list[index - 1]?.[order] ?? 0));
  const isClear = valid.length === 1 || isSorted(byMonth, 1);
  const order = isClear ? valid[0] : valid.find((one) => isSorted(dated, one));
  return order === undefined ? [] : all.map((readings) => readings[order] || undefined);
}

/** The first letters of each month in common European languages. */
const MONTHS = [
  ...'jan|ene|gen feb|fev mar|maa|mrt|mrz apr|avr|abr ma[iyjg]|mei jun|juin|giu'.split(' '),
  ...'jul|juil|lug aug|aou|ago sep|set o[cktu]t nov de[cz]|dic'.split(' '),
].map((starts) => new RegExp(`^(?:${starts})`));

const ZONE = /(?<=GMT|UTC|:\d\d(?:\.\d+)? ?)([+-])(\d\d?):?(\d\d)?$/;

/** Excel counts days from this time. */
const EXCEL_EPOCH = Date.UTC(1899, 11, 30);

/** Returns the time if the month comes first, and if the day comes first. Either may be NaN. */
function listReadings(written: string): readonly [number, number] {
  const text = written.trim().slice(0, 100);
  if (/^\d{5}(?:\.\d+)?$/.test(text)) {
    const time = EXCEL_EPOCH + Math.round(Number(text) * 86_400) * 1000;
    return [time, time];
  }
  const [, sign = '+', zoneHours = 0, zoneMinutes = 0] = ZONE.exec(text) ?? [];
  const offset = Number(`${sign}1`) * (60 * Number(zoneHours) + Number(zoneMinutes));
  const numbers = (text.replace(ZONE, '').match(/\d+/g) ?? []).map(String);
  // The name of a weekday, such as “mardi”, comes before the month's.
  const named = splitWords(text)
    .map((word) => MONTHS.findIndex((month) => month.test(word)) + 1)
    .findLast((month) => month > 0);
  const [a = NaN, b = NaN, c = NaN] = numbers.splice(0, named ? 2 : 3).map(Number);
  const clock = readClock(numbers, text) - 60_000 * offset;
  const at = (year: number, month: number, day: number): number => {
    const isValid = month >= 1 && month <= 12 && day >= 1 && day <= 31;
    return isValid ? Date.UTC(year < 100 ? 2000 + year : year, month - 1, day) + clock : NaN;
  };
  const both = (time: number) => [time, time] as const;
  if (named) return both(a > 31 ? at(a, named, b) : at(b, named, a));
  if (a > 31) return both(at(a, b, c));
  return /^\d+\./.test(text) ? both(at(c, b, a)) : [at(c, a, b), at(c, b, a)];
}

/** A file's name cannot have a colon, so 9:15 may be written as 915. */
function readClock([first = '0', ...rest]: readonly string[], text: string): number {
  const parts = first.length > 2 ? [first.slice(0, -2), first.slice(-2)] : [first, ...rest];
  const [hours = 0, minutes = 0, seconds = 0] = parts.map(Number);
  const half = /(?<!\p{L})([ap])\.?\s?m(?!\p{L})/iu.exec(text)?.[1]?.toLowerCase();
  const hour = half ? (hours % 12) + (half === 'p' ? 12 : 0) : hours;
  return 1000 * (3600 * hour + 60 * minutes + seconds);
}
