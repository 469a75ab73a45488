/** The author of a chat message or an e-mail, from the line that begins the message. */
import { isFullName, isGenericLabel, tidyName, type Owner } from './owner.ts';

const MONTH = String.raw`(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*`;
const DAY = [
  String.raw`[\d./-]{3,10}`,
  String.raw`(?:To|Yester|Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)day`,
  String.raw`(?:\d\d? ${MONTH}|${MONTH} \d\d?)(?:,? \d{4})?`,
].join('|');
const CLOCK = String.raw`\d\d?:\d\d(?::\d\d)?(?:[.\d]*Z)?(?:\s?[AP]\.? ?M\b\.?)?`;
const TIME = String.raw`(?:(?:${DAY}),?(?: at)?[ T])?${CLOCK}`;
const NAME = String.raw`([^\s:<>[\]][^:<>[\]]{0,99}?)`;

/** WhatsApp and Zoom. The name may be a telephone number or an emoji. */
const AFTER_TIME = new RegExp(
  String.raw`^\[?${TIME}\]?\s+(?:- )?(?:From\s+|~ ?)?${NAME}(?:\s+to [^:]+?)?\s?:(?:\s|$)`,
  'iu',
);

/** IRC, Discord, Telegram, Slack and Teams. */
const SPEAKERS = [
  String.raw`^(?:\[?${TIME}\]?\s+)?<[@+]?([\p{L}][\p{L}\d _.-]{0,40})>\s`,
  String.raw`^${NAME} — [^:]{0,20}?${TIME}$`,
  String.raw`^${NAME},?\s+(?:\[|— )${TIME}\]?:?(?:\s|$)`,
  String.raw`^\[${TIME}\] ${NAME}$`,
  String.raw`^${NAME},?\s+${TIME}$`,
].map((source) => new RegExp(source, 'iu'));

const ONLY_TIME = new RegExp(`^${TIME}$`, 'iu');

/**
 * A “From” header in another language counts only with an address, because “Van” may be a student's
 * name.
 */
const FROM = String.raw`(?:From|(?:Von|De|Da|Van|Od|Från|Fra) ?(?=:.*@)):`;
const SENDER = new RegExp(
  String.raw`^${FROM} (?!https?:)"?([^"<[]{0,100}?)"?\s*(?:(?:<|\[mailto:)([^\s>\]]*).*)?$`,
  'iu',
);

/** @param next the following line, which has the time in text copied from Slack */
export function findSpeaker(line: string, next = ''): Owner | null {
  const start = tidyName(line.slice(0, 300));
  const [, sender, account] = SENDER.exec(start) ?? [];
  if (account?.includes('@')) return { speaker: sender || account, account };
  if (ONLY_TIME.test(start)) return null;
  const timed = AFTER_TIME.exec(start)?.[1];
  if (timed !== undefined && !/\p{L}/u.test(timed)) return { speaker: timed };
  // Slack indents the time below a name, but not the time between one author's messages.
  const isAboveTime = ONLY_TIME.test(next.trim()) && (/^\s/.test(next) || isFullName(start));
  const header = isAboveTime ? `${start} ${next.trim()}` : start;
  const speaker = [sender, timed, ...SPEAKERS.map((pattern) => pattern.exec(header)?.[1])].find(
    (name) => name !== undefined && name !== '' && (!isGenericLabel(name) || /^\+\d/.test(name)),
  );
  return speaker === undefined ? null : { speaker };
}
