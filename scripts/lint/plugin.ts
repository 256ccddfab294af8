/** The project's own lint rules. */
import { exactMath } from './exact-math.ts';
import { imports } from './imports.ts';
import { noLazyCycle } from './lazy-cycles.ts';

export default { meta: { name: 'house' }, rules: { imports, 'exact-math': exactMath, 'no-lazy-cycle': noLazyCycle } };
