// @tag second-half
import { testInstallation } from './installed-dsim.ts';
import { installFromGit } from './installed.ts';

testInstallation('git', installFromGit);
