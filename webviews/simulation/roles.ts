/**
 * The look of a node's role. A simulation can use any name. Common words for leaders, and for nodes that want to lead,
 * wait in doubt or spread news, have a look of their own, so they are easy to recognize.
 */
export type RoleStyle = 'lead' | 'contender' | 'member';

const LEADS = new Set(['leader', 'primary', 'coordinator', 'master', 'sequencer', 'holder']);
const CONTENDERS = new Set(['candidate', 'proposer', 'pre-candidate', 'preparing', 'in doubt', 'spreading', 'alarmed']);

export function styleOfRole(role: string): RoleStyle {
  const word = role.toLowerCase();
  if (LEADS.has(word)) return 'lead';
  return CONTENDERS.has(word) ? 'contender' : 'member';
}
