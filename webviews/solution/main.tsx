/** The bundle that draws a solution's pictures. A panel loads it when it first shows one. */
import '../whiteboard/art.css';
import './solution.css';
import { render } from 'preact';
import type { SolutionPicture } from '../../src/shared/contract/design/solution-picture.ts';
import type { MountPicture } from './api.ts';
import { Design } from './design.tsx';
import { Flow } from './flow.tsx';
import { Path } from './path.tsx';
import { Run } from './run.tsx';

function Picture({ picture }: { readonly picture: SolutionPicture }) {
  switch (picture.kind) {
    case 'path':
      return <Path {...picture} />;
    case 'flow':
      return <Flow {...picture} />;
    case 'design':
      return <Design {...picture} />;
    case 'run':
      return <Run {...picture} />;
  }
}

const mount: MountPicture = (element, picture) => {
  render(<Picture picture={picture} />, element);
  return () => render(null, element);
};

globalThis.mountSolutionPicture = mount;
