/** The gallery of simulators. */
import '../kit/theme.css';
import './simulators.css';
import { simulatorsContract } from '../../src/shared/contract/simulators.ts';
import { mountPanel } from '../kit/panel.tsx';
import { Gallery } from './gallery.tsx';

mountPanel(simulatorsContract, (panel) => <Gallery panel={panel} />);
