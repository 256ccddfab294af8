/** Lets a solution's packages see the driver, and accepts package lines and file names that javac alone would refuse. */
import type { SourceFile } from '../../verdict.ts';
import { blankCommentsAndLiterals, DRIVER_PACKAGE, IMPORT, replace } from '../java-source.ts';
import { blank, blankBlocks } from '../source-text.ts';
import { PACKAGE, type JavaUnit } from './java-unit.ts';
import { fileNameOf, folderOf } from './layout.ts';

/** Tells `DsimModules` the file of each top-level class, since a stack frame has no folder. */
const INDEX = 'dsim-classes.txt';
/**
 * An interface that is added to each package. It keeps `import a.*` valid if nothing of `a` is used, and `DsimValues`
 * needs it to create proxies inside the package.
 */
const MEMBER = 'DsimPackageMember';
const PUBLIC_TYPE = /\bpublic(?=\s+(?:[a-z-]+\s+)*?@?(?:class|interface|record|enum)\s+([\p{L}\w$]+))/gu;
/** Matches the packages that belong to the JDK or the driver. The JVM or javac refuses a solution's classes there. */
const RESERVED = new RegExp(
  String.raw`^(?:javax?|jdk|sun|com\.sun|org\.(?:ietf|jcp|w3c|xml)|netscape|${DRIVER_PACKAGE})(?:\.|$)`,
);
/** Matches the packages of the JDK that a solution may import, even if it has taken one of their names for its own. */
const EVERYDAY =
  /^java\.(?:io|lang|math|nio|security|text|time|util)(?:\.(?:concurrent|atomic|locks|function|stream))*$/;
const KEYWORDS = new Set(
  `abstract assert boolean break byte case catch char class const continue default do double else enum extends false
  final finally float for goto if implements import instanceof int interface long native new null package private
  protected public return short static strictfp super switch synchronized this throw throws transient true try void
  volatile while`.split(/\s+/),
);

/** @param all the project's files, including the unused ones */
export function arrangePackages(used: readonly JavaUnit[], all: readonly JavaUnit[]): readonly SourceFile[] {
  // Files in a single folder become one package, so that they work together whatever their package lines say.
  const isFlat = new Set(used.map(({ path }) => folderOf(path))).size === 1;
  const merged = isFlat ? used.find((unit) => unit.package !== '')?.package : undefined;
  const packageOf = (unit: JavaUnit): string => legalize(merged ?? unit.package);
  const classes = used.flatMap((unit) => unit.topLevel.map((type) => ({ unit, type })));
  const moved = new Map(classes.map(({ unit, type }) => [qualify(unit.package, type), qualify(packageOf(unit), type)]));
  const imported = new Set(used.flatMap(({ imports }) => imports));
  const importedWhole = all.map((unit) => unit.package).filter((name) => imported.has(`${name}.*`));
  const packages = new Set([...used.map(packageOf), ...importedWhole.map(legalize)]);
  return [
    ...used.map((unit) => ({
      path: unit.path,
      text: withHeader(
        renameWildcards(renameClasses(withoutMisplacedPublic(unit), moved), importedWhole),
        packageOf(unit),
      ),
    })),
    ...[...packages].map((name, index) => ({
      path: `.dsim/${MEMBER}${index}.java`,
      text: withHeader(`interface ${MEMBER} {}`, name),
    })),
    { path: INDEX, text: classes.map(({ unit, type }) => `${qualify(packageOf(unit), type)} ${unit.path}`).join('\n') },
  ];
}

/** Renames a package whose name Java doesn't allow, as a folder such as `java/homework` or `hw/2` suggests it. */
function legalize(packageName: string): string {
  const parts = packageName.split('.');
  const isIllegal = RESERVED.test(packageName) || parts.some((part) => KEYWORDS.has(part) || /^\d/.test(part));
  return isIllegal ? parts.map((part) => `_${part}`).join('.') : packageName;
}

/** Makes imports such as `java.homework.*` follow the project's own packages to their legal names. */
function renameWildcards(text: string, ownPackages: readonly string[]): string {
  const rename = ([, imported]: RegExpExecArray): string | undefined => {
    const name = ownPackages.find((own) => imported === `${own}.*`);
    if (name === undefined || legalize(name) === name) return undefined;
    const renamed = `import ${legalize(name)}.*;`;
    return EVERYDAY.test(name) ? `import ${name}.*; ${renamed}` : renamed;
  };
  return replace(text, IMPORT, rename, blankCommentsAndLiterals(text));
}

function qualify(packageName: string, type: string): string {
  return packageName === '' ? type : `${packageName}.${type}`;
}

/** Removes `public` from the classes that aren't in a file of their own name, which javac would refuse. */
function withoutMisplacedPublic({ path, text }: JavaUnit): string {
  const isAtHome = (type: string): boolean => fileNameOf(path) === `${type}.java`;
  const outline = blankBlocks(blankCommentsAndLiterals(text));
  return replace(text, PUBLIC_TYPE, ([word, type = '']) => (isAtHome(type) ? undefined : blank(word)), outline);
}

/** Updates qualified names. `Dsim` is always the driver's, wherever the learner has put their copy of it. */
function renameClasses(text: string, moved: ReadonlyMap<string, string>): string {
  const qualified = /(?<![\w.$])(?:[a-z]\w*\.)+([A-Z][\w$]*)/g;
  const driver = `${DRIVER_PACKAGE}.Dsim`;
  const renamed = replace(
    text,
    qualified,
    ([name, type]) => (type === 'Dsim' ? driver : moved.get(name)),
    blankCommentsAndLiterals(text),
  );
  const qualifyImport = ([line, name = '']: RegExpExecArray): string | undefined =>
    /^Dsim\b/.test(name) ? line.replace('Dsim', driver).replace(/\s+/g, ' ') : undefined;
  return replace(renamed, IMPORT, qualifyImport, blankCommentsAndLiterals(renamed));
}

function withHeader(text: string, packageName: string): string {
  const header = `${packageName && `package ${packageName}; `}import ${DRIVER_PACKAGE}.*; `;
  return header + replace(text, PACKAGE, ([line]) => blank(line).replaceAll(/[\r\n]/g, ''));
}
