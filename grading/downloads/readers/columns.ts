/** Column headings of course platforms and forms, and the owner that a row's cells describe. */
import { isGenericLabel, isStudentNumber, splitWords, tidyName, type Owner } from './owner.ts';

export type Column = keyof typeof HEADINGS;

/** Lower case, without accents, spaces or punctuation. Earlier headings are preferred. */
const HEADINGS = {
  name: [
    'fullname studentname studentfullname nameofstudent realname displayname name student',
    'submittedby submitter rosteridentifier',
    'participantname participant learner pupil respondent firstnamelastname firstnamesurname',
    'firstandlastname lastnamefirstname sortablename vollstandigername vornamenachname',
    'vorundnachname studentin studierender teilnehmer teilnehmerin schuler nomcomplet nomprenom',
    'prenomnom nometprenom nomdeletudiant etudiant eleve nombrecompleto nombreyapellidos',
    'estudiante alumno nomecompleto nomeecognome studente aluno volledigenaam naam namn navn nimi',
    'imieinazwisko adsoyad фио студент 姓名 氏名 名前 이름 성명 الاسم nom nombre nome',
  ],
  first: [
    'firstname givenname givennames forename first vorname prenom voornaam fornamn fornavn',
    'etunimi imie jmeno имя 名',
  ],
  last: [
    'lastname surname familyname last nachname familienname nomdefamille apellido apellidos',
    'cognome sobrenome apelido achternaam efternamn etternavn efternavn sukunimi nazwisko',
    'prijmeni фамилия 姓',
  ],
  email: [
    'email emailaddress mail emailadresse mailadresse emailadres courriel adressedecourriel',
    'adresseemail correo correoelectronico direcciondecorreo indirizzoemail epost',
    'respondentemail studentemail useremail',
  ],
  id: [
    'studentid studentnumber studentno idnumber sisuserid orgdefinedid sid matrikelnummer',
    'matrikelnr matricule matricola matricula numeroetudiant studentnummer 学号 userid',
    'sisloginid loginid login username netid benutzername githubusername githublogin',
  ],
  localId: ['identifier id kennung identifiant identificador'],
  speaker: ['author sender from user who speaker nick nickname absender'],
  account: ['authorid senderid fromid'],
  link: [
    'link links url answers answer response submission handin onlinetext text abgabe antwort',
    'lien reponse enlace respuesta collegamento',
  ],
};

const COLUMNS = new Map(
  Object.entries(HEADINGS)
    // Object.entries forgets the type of the keys.
    .flatMap(([column, lines]) => {
      return lines
        .flatMap((line) => line.split(' '))
        .map((word) => [word, column as Column] as const);
    })
    .map(([word, column], rank) => [splitWords(word).join(''), { column, rank }]),
);

export function classifyHeading(heading: string): Column | null {
  return lookUp(heading)?.column ?? null;
}

/** True if a heading or a cell is like “Week 2” or “link_2”. */
export function isNumberedTask(text: string): boolean {
  return /\p{L}.*\d/u.test(text) && isGenericLabel(text);
}

/** Strips the wording of a form's question: “1. What is your name? (required)” becomes “name”. */
function lookUp(heading: string): { readonly column: Column; readonly rank: number } | undefined {
  if (heading.length > 80) return undefined;
  const words = splitWords(heading.replaceAll(/\([^)]*\)/g, '')).join(' ');
  const bare = words.replace(/^(?:q?\d+ )?(?:.*\b(?:your|dein|ihr|votre|ton|tu|su) )?/, '');
  return COLUMNS.get(bare.replaceAll(' ', ''));
}

/** @param fields a heading and a value for each cell */
export function findOwner(fields: readonly (readonly [string, string])[]): Owner {
  const known = fields
    .flatMap(([heading, cell]) => {
      const found = lookUp(heading);
      const value = tidyName(cell);
      if (!found || !isIdentifying(value)) return [];
      const column = found.column === 'name' ? classifyName(value) : found.column;
      // A value like “Homework 1” is used as the name only if no other column has a name.
      const isTask = column === 'name' && isGenericLabel(value);
      return [{ column, value, rank: found.rank + (isTask ? COLUMNS.size : 0) }];
    })
    .toSorted((a, b) => a.rank - b.rank);
  const pick = (column: Column) => known.find((one) => one.column === column)?.value;
  const name = joinName(pick('name'), pick('first'), pick('last'));
  const alias = pick('first') ?? pick('last');
  const email = pick('email')?.match(/[^\s<:]+@[^\s>]+/)?.[0];
  const id = pick('id');
  const localId = pick('localId');
  const speaker = pick('speaker');
  const account = pick('account');
  return {
    ...(name && { name }),
    ...(alias && { alias }),
    ...(email && { email }),
    ...(id && { id }),
    ...(localId && { localId }),
    ...(speaker && { speaker }),
    ...(account && { account }),
  };
}

/** Classifies a value in a name column, which may also hold student numbers or email addresses. */
function classifyName(value: string): Column {
  if (/^\S+@\S+\.\S+$/.test(value)) return 'email';
  return isStudentNumber(value) ? 'id' : 'name';
}

/** “Name” is the surname beside “Vorname”, and “Nombre” is the first name beside “Apellidos”. */
function joinName(name?: string, first?: string, last?: string): string | undefined {
  if (first && last) return `${first} ${last}`;
  const part = first ?? last;
  if (!name || !part || name.split(/[ ,]+/).includes(part)) return name;
  if (part.includes(' ') && name.includes(part)) return name;
  return first ? `${first} ${name}` : `${name} ${part}`;
}

/** False for placeholders such as “n/a”, which would merge unrelated rows into one student. */
function isIdentifying(value: string): boolean {
  const isPlaceholder = /^(?:[-–—?.0\s]*|#?n\/a|none|null|unknown|anonym\w*(?: user)?)$/i;
  return value.length <= 200 && !isPlaceholder.test(value) && !value.includes('answers=');
}
