/**
 * The lesson panel: its goals, the text with diagrams, links to what comes next, and the button that marks it as done.
 */
import '../kit/theme.css';
import '../kit/options.css';
import '../kit/prose.css';
import '../kit/report.css';
import '../figure/frame.css';
import './lesson.css';
import { lessonContract } from '../../src/shared/contract/course/lesson.ts';
import { pageDrawing } from '../diagram/figure.tsx';
import { mountPanel } from '../kit/panel.tsx';
import { Lesson } from './lesson.tsx';

mountPanel(lessonContract, (panel) => <Lesson panel={panel} drawing={pageDrawing()} />);
