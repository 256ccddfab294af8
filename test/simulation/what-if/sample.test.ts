import { examples } from '#harness/expected.ts';
import { buildSetting } from '#simulation/scenario/setting.ts';
import { tellSampleRun } from '#simulation/what-if/sample.ts';

examples(new URL('./sample.txt', import.meta.url), (type) => tellSampleRun(buildSetting({ type, parameters: {} })));
