/**
 * Lends the panel's Preact to the bundles that it fetches (scripts/build/panel-modules.ts). Hooks and signals work only
 * with the copy that renders them, so all bundles that share a lazy component have to share that copy.
 */
import * as signals from '@preact/signals';
import * as preact from 'preact';
import * as hooks from 'preact/hooks';

Object.assign(globalThis, { panelModules: { preact, 'preact/hooks': hooks, '@preact/signals': signals } });
