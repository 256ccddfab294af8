/** Compares the names of learners. */

/** A name as people compare it: case, spacing and the way that a system stores accents don't count. */
export function plainName(name: string): string {
  return name.normalize('NFC').trim().replace(/\s+/g, ' ').toLowerCase();
}

/** Letters that Unicode doesn't split into a base and an accent. */
const BASES: Readonly<Record<string, string>> = {
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  ı: 'i',
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  þ: 'th',
};

/** A plain name in letters without accents. */
export function withoutAccents(name: string): string {
  return plainName(name)
    .normalize('NFKD')
    .replace(/[\u0300-\u036f'’]/g, '')
    .replace(/./g, (letter) => BASES[letter] ?? letter);
}
