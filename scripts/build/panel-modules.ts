import type { Plugin } from 'esbuild';

/** Makes a bundle use the Preact of the panel that fetches it (webviews/kit/panel/panel-modules.ts). */
export const panelModules: Plugin = {
  name: 'panel-modules',
  setup(build) {
    const namespace = 'panel-module';
    build.onResolve({ filter: /^(?:preact|preact\/hooks|@preact\/signals)$/ }, ({ path }) => ({ path, namespace }));
    build.onLoad({ filter: /./, namespace }, ({ path }) => ({
      contents: `module.exports = globalThis.panelModules[${JSON.stringify(path)}];`,
    }));
  },
};
