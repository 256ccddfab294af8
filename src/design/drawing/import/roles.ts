/** Decides which figures are components. The others are notes: lists, headings, remarks, schemas and legends. */
import { shareWithin } from './geometry.ts';
import { isPicture, isText, type SketchArrow, type SketchFigure } from './sketch.ts';
import { areColumns, beginsWithName, hasColumns, isNoteTitle, isProse, isVersionTitle, meaningOf } from './texts.ts';
import { namesComponent, namesStore, namesUsers } from './texts.ts';

export interface FigureRole {
  readonly is: 'box' | 'note';
  /** Whether people should check the role. */
  readonly isGuess: boolean;
}

const BOX: FigureRole = { is: 'box', isGuess: false };
const NOTE: FigureRole = { is: 'note', isGuess: false };
const PERHAPS_BOX: FigureRole = { is: 'box', isGuess: true };
const PERHAPS_NOTE: FigureRole = { is: 'note', isGuess: true };

/** The lines of an entity-relationship diagram: crow's feet, or "1:N". */
const isRelation = (arrow: SketchArrow): boolean =>
  arrow.isRelation === true || /^(?:[01nm*] ?(?::|\.\.|-|to) ?[1nm*]|has (?:many|one)|belongs to)$/i.test(arrow.label);

const isStore = ({ shape, label, icon = '' }: SketchFigure): boolean =>
  shape === 'cylinder' || namesStore(icon) || namesStore(label);

export function isSchema({ label, shape, isTable }: SketchFigure): boolean {
  const isListing = isTable === true || hasColumns(label) || areColumns(label.split('\n'));
  return isListing && shape !== 'cylinder' && !namesComponent(label);
}

/** The role of every figure that is no container. A figure without a role is decoration. */
export function assignRoles(
  figures: readonly SketchFigure[],
  arrows: readonly SketchArrow[],
): ReadonlyMap<SketchFigure, FigureRole> {
  const ends = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const joinedFrames = [...ends].filter(({ isFrame }) => isFrame);
  const schemas = new Set(figures.filter(isSchema));
  const calls = arrows.filter((arrow) => !isRelation(arrow));
  const calleesOf = (figure: SketchFigure): readonly SketchFigure[] =>
    calls.filter(({ from }) => from === figure).map(({ to }) => to);

  const roleOf = (figure: SketchFigure): FigureRole | undefined => {
    const { label, icon } = figure;
    const own = calls.filter(({ from, to }) => from === figure || to === figure);
    if (label === '' && own.length === 0) return undefined;
    if (schemas.has(figure)) {
      // A table stands for its database if a service calls it, and calls no other store.
      const callers = own.filter(({ to, heads }) => to === figure && heads !== 'none').map(({ from }) => from);
      const needsIt = (caller: SketchFigure): boolean =>
        !schemas.has(caller) &&
        !isStore(caller) &&
        !isText(caller) &&
        !namesUsers(caller.label) &&
        !calleesOf(caller).some((each) => !schemas.has(each) && isStore(each) && meaningOf(each.label) !== 'cache');
      return callers.some(needsIt) ? PERHAPS_BOX : NOTE;
    }
    const isShown = icon !== undefined || isPicture(figure);
    if (own.length > 0) return isShown || label === '' ? BOX : roleOfJoined(figure, own);
    if (isText(figure) || ends.has(figure) || !beginsWithName(label)) return NOTE;
    if (arrows.length === 0 || joinedFrames.some(({ bounds }) => shareWithin(figure.bounds, bounds) > 0.5)) return BOX;
    if (isProse(label) || label.split('\n').length > 3) return NOTE;
    if (isShown || namesComponent(label)) return PERHAPS_BOX;
    return /\d/.test(label) ? NOTE : PERHAPS_NOTE;
  };
  return new Map(
    figures.flatMap((figure) => {
      const role = figure.isFrame ? undefined : roleOf(figure);
      return role ? [[figure, role] as const] : [];
    }),
  );
}

/** An arrow between a remark and a box only says what the remark is about. */
function roleOfJoined(figure: SketchFigure, arrows: readonly SketchArrow[]): FigureRole {
  const { label } = figure;
  const directed = arrows.filter(({ heads }) => heads !== 'none');
  const isCalled = directed.some(({ to, heads }) => to === figure || heads === 'both');
  const isCalling = directed.some(({ from }) => from === figure);
  const meaning = meaningOf(label);
  if (isNoteTitle(label) && label.split('\n').length > 2) return NOTE;
  if (isCalled && isCalling) return isText(figure) && isProse(label) && !meaning ? PERHAPS_NOTE : BOX;
  if (figure.shape === 'diamond') return BOX;
  if (!beginsWithName(label) || isVersionTitle(label)) {
    const isSolidTarget = !isText(figure) && isCalled && arrows.some(({ isDashed }) => !isDashed);
    return isSolidTarget && !isProse(label) ? PERHAPS_BOX : isProse(label) ? NOTE : PERHAPS_NOTE;
  }
  const isTied = arrows.length === 1 && (arrows[0]!.isDashed || arrows[0]!.heads === 'none');
  if (isText(figure)) {
    const isOrigin = namesUsers(label) || meaning === 'worker' || !isCalling || arrows.length > 1;
    if (meaning && isOrigin && !isProse(label)) return isTied ? PERHAPS_BOX : BOX;
    return isCalled && !isTied && !isProse(label) ? PERHAPS_BOX : PERHAPS_NOTE;
  }
  if (meaning) return BOX;
  const words = label.split(/\s+/).length;
  return (isProse(label) && (isTied || !isCalled)) || (words > 4 && isTied) ? PERHAPS_NOTE : BOX;
}
