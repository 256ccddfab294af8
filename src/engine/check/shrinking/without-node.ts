/** Adapts a script to a system with one node less. */
import type { LinkEnds } from '../../sim/network.ts';
import type { NodeId } from '../../sim/process.ts';
import type { ActionScript, ScriptAction } from './script.ts';

export type Rename = (node: NodeId) => NodeId | undefined;

/** The nodes after the removed one move up by one. */
export function withoutNode(gone: NodeId): Rename {
  return (node) => (node === gone ? undefined : node > gone ? node - 1 : node);
}

/**
 * Renumbers the nodes in a script after one was removed.
 * @param renamed renumbers the nodes in a command; undefined if it names the removed one
 */
export function renameScript(
  script: ActionScript,
  rename: Rename,
  renamed: (command: string, rename: Rename) => string | undefined,
): ActionScript {
  return script.flatMap((item) => {
    const action = renameAction(item.action, rename, renamed);
    return action ? [{ ...item, action }] : [];
  });
}

/** Renumbers the nodes in an action. Returns undefined if nothing is left of the action. */
function renameAction(
  action: ScriptAction,
  rename: Rename,
  renamed: (command: string, rename: Rename) => string | undefined,
): ScriptAction | undefined {
  switch (action.kind) {
    case 'heal':
    case 'network':
      return action;
    case 'partition':
      return {
        ...action,
        groups: action.groups
          .map((group) => group.flatMap((node) => rename(node) ?? []))
          .filter((group) => group.length > 0),
      };
    case 'cut':
    case 'mend':
    case 'link':
      return renameEnds(action, rename);
    case 'drop':
    case 'copy':
    case 'deliver':
    case 'delay': {
      const message = renameEnds(action.message, rename);
      return message && { ...action, message };
    }
    default: {
      const node = rename(action.node);
      if (node === undefined) return undefined;
      if (action.kind !== 'command') return { ...action, node };
      const command = renamed(action.command, rename);
      return command === undefined ? undefined : { ...action, node, command };
    }
  }
}

function renameEnds<Ends extends LinkEnds>(ends: Ends, rename: Rename): Ends | undefined {
  const [from, to] = [rename(ends.from), rename(ends.to)];
  return from === undefined || to === undefined ? undefined : { ...ends, from, to };
}
