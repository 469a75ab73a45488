/** The owner of a submission, as identified by its row, folder or chat message. */
import { printable } from '../../../sim-core/base/text/quoted.ts';

/** Each field is omitted if it is unknown. The name that the student typed is not part of this. */
export interface Owner {
  /** A full name from a course platform. It takes precedence over the typed name. */
  readonly name?: string;
  /** A label for a student who has no other name. Different labels keep students apart. */
  readonly alias?: string;
  readonly email?: string;
  /** A student number or a login, which is the same in every file. */
  readonly id?: string;
  /** An identifier that is valid within one table or download, such as Moodle's participant. */
  readonly localId?: string;
  /** The author of a chat message, who may be passing on another student's link. */
  readonly speaker?: string;
  /** The speaker's address or user ID. Different accounts keep namesakes apart. */
  readonly account?: string;
}

/** The best name for a student who typed none. */
export function describeOwner(owner: Owner): string | undefined {
  return owner.name ?? owner.speaker ?? owner.email ?? owner.alias ?? owner.id ?? owner.localId;
}

/** Also undoes a spreadsheet's change of the student number `1001` into `1001.0`. */
export function tidyName(name: string): string {
  const visible = name
    .normalize('NFC')
    .replaceAll(/[\u200b\u200e\u200f\u202a-\u202e\u2066-\u2069]/g, '');
  const text = visible.replaceAll(/\s+/g, ' ').trim();
  return printable(text.replace(/^(\d+)[.,]00?$|^(\d{4,})[.,]0+$/, '$1$2'));
}

/** Ignores case and spacing, and treats “Lovelace, Ada” as “Ada Lovelace”. */
export function isSameName(a: string | undefined, b: string | undefined): boolean {
  return a !== undefined && b !== undefined && nameKey(a) === nameKey(b);
}

export function nameKey(name: string): string {
  return toGivenNameFirst(name).toLowerCase();
}

/** Stricter than `isSameName`, for typed names: “Wei Li” and “wei li” may be two students. */
export function isSameSpelling(a: string | undefined, b: string | undefined): boolean {
  return a !== undefined && b !== undefined && toGivenNameFirst(a) === toGivenNameFirst(b);
}

function toGivenNameFirst(name: string): string {
  return name.split(', ').toReversed().join(' ');
}

/** True if two names have a word in common, as “Ada” and “Ada Lovelace” do. */
export function isSimilarName(a: string, b: string): boolean {
  const words = new Set(splitWords(a));
  return isSameName(a, b) || splitWords(b).some((word) => words.has(word));
}

/** True if a folder's name, such as “Ada” or `aroe`, has a word of the name “Ada Roe”. */
export function isNamedAfter(alias: string, name: string): boolean {
  const isPart = (word: string) => word.length > 2 && splitWords(alias).join('').includes(word);
  return isSimilarName(alias, name) || splitWords(name).some(isPart);
}

/**
 * True if the names may belong to one person, as “Ada” and “Ada Lovelace” may. False for “Student
 * 1” and “Student 2”.
 */
export function isOnePerson(names: readonly string[]): boolean {
  const words = names.map(splitWords).toSorted((a, b) => b.length - a.length);
  return words.every((name) => name.every((word) => words[0]!.includes(word)));
}

export function splitWords(text: string): readonly string[] {
  const unaccented = text.normalize('NFD').replaceAll(/[\u0300-\u036f]/g, '');
  return unaccented.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
}

/** Words of file names, folder names and labels that describe the work and not its author. */
const GENERIC = new Set(
  [
    'answer answers link links url here my mine file files copy late final new old draft re',
    'week weeks wk w woche semaine semana day part unit lab hw homework assignment assignments',
    'exercise sheet blatt quiz lesson lecture session attempt version v round resubmission',
    'submission submissions submitted attachment attachments s abgabe abgaben handed hand in ins',
    'handin handins upload uploads download downloads desktop documents export inbox mail',
    'class group section course students onlinetext laptop phone lightcone',
    'ps pset problem set task tutorial practical seminar module chapter topic project exam midterm',
    'tp td ubung uebung aufgabe serie tarea practica term semester morning afternoon evening',
    'monday tuesday wednesday thursday friday january february march july september october',
    'november december first second third',
  ].flatMap((line) => line.split(' ')),
);

/** True if a label such as “Week 3” or “2027-03-01” says nothing about a person. */
export function isGenericLabel(label: string): boolean {
  if (isStudentNumber(label)) return false;
  return splitWords(label.replaceAll(/\d+/g, ' ')).every((word) => GENERIC.has(word));
}

/** “Ada week 1” becomes “Ada”, and “Student 1” is unchanged. */
export function stripGenericWords(label: string): string {
  return label.replaceAll(/(\p{L}+)(?:[ _-]?\d{1,3}(?!\d))?/gu, (whole, word: string) => {
    return isGenericLabel(word) ? '' : whole;
  });
}

/** True if a label is two or more capitalised words, such as “Ada Lovelace”. */
export function isFullName(label: string): boolean {
  const isCapitalised =
    /^\p{Lu}[\p{L}\p{M}'’-]+(?:[ ,_]+\p{L}[\p{L}\p{M}'’.-]*)*[ ,_]+\p{Lu}[\p{L}\p{M}'’.-]*$/u;
  return isCapitalised.test(label) && stripGenericWords(label) === label;
}

/** Four digits or more, perhaps after a short prefix, and neither a year nor a date. */
export function isStudentNumber(label: string): boolean {
  const isDate = /^\D*20[2-9]\d(?:[01]\d[0-3]\d)?$/.test(label);
  return /^[a-z]{0,2}\d{4,}$/i.test(label) && !isDate;
}
