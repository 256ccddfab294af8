/** The panel for a failed test: what was expected, and the calls that led there. */
import '../kit/theme.css';
import '../simulation/views/sequence/sequence.css';
import './calls.css';
import { callsContract } from '../../src/shared/contract/calls.ts';
import { mountPanel } from '../kit/panel.tsx';
import { Calls } from './calls.tsx';

mountPanel(callsContract, (panel) => (
  <Calls state={panel.state.value} showCode={(row) => void panel.attempt('showCode', { row })} />
));
