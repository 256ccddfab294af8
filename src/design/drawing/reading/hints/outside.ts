/** Services that belong to somebody else. */
import { isEndOfAService, isLeaf, SERVICES, type BoxInContext } from '../surroundings.ts';
import type { Hint } from './hint.ts';

/** What most companies run themselves. */
const OWN_BUSINESS =
  /\b(?:account|admin|analytic|auth|back ?end|billing|booking|cart|catalog|chat|checkout|core|customer|data|document|artifact|project|task|file|message|content|comment|post|fast|feed|graph ql|http|identity|inventory|main|management|ml|notification|order|payment|pricing|private|product|profile|protected|read|recommendation|report|rest|search|shipping|upload|user|web|write)/;
const NAMED_API = /^\S{3,}(?: \S+){0,5} (?:apis?|(?:e?mail|sms) service)(?: v\d)?$/;
const HOST = /\w\.(?:com|org|net|io|gov|[a-z]{2,3}\.[a-z]{2})\b/;
const WEBHOOK =
  /\b(?:web ?hooks?(?: (?:endpoint|url|receiver|target)s?)?|(?:customer|merchant|subscriber)s? (?:s )?(?:endpoint|server|url)s?)$/;
/** Code whose job is to talk to somebody else's system. */
const REACHES_OUT =
  /crawl|scrap(?:er|y|ing)|spider|playwright|puppeteer|selenium|(?:fetcher|adapter|connector|integration|plugin)s?$/;

const isNamedApi = ({ name }: BoxInContext): boolean => NAMED_API.test(name) && !OWN_BUSINESS.test(name);

export const OUTSIDE: readonly Hint[] = [
  {
    of: ['service', 'database'],
    senses: { 'outside-service': 5 },
    because: "it has a name of its own and nothing behind it, like somebody else's API.",
    applies: (box) => isEndOfAService(box) && isNamedApi(box),
  },
  {
    of: ['frontend'],
    senses: { 'outside-service': 3 },
    because: 'a server fetches from it, and nothing is behind it.',
    applies: isEndOfAService,
  },
  {
    of: [undefined],
    senses: { 'outside-service': 4 },
    because: 'its label names a host on the internet.',
    applies: (box) => isEndOfAService(box) && HOST.test(box.label),
  },
  {
    of: SERVICES,
    senses: { 'outside-service': 7 },
    because: 'a webhook that you call belongs to somebody else.',
    applies: (box) => isEndOfAService(box) && WEBHOOK.test(box.name),
  },
  {
    of: [undefined],
    senses: { 'outside-service': 4 },
    because: 'only code that talks to other systems calls it, and nothing is behind it.',
    applies: (box) => isLeaf(box) && box.callers.every(({ words }) => REACHES_OUT.test(words)),
  },
];
