// @tag slow
import { AUDITORS as GROUPS } from './auditors/commit-over-groups.ts';
import { AUDITORS as COORDINATED } from './auditors/coordinated-commit.ts';
import { AUDITORS as PAXOS_COMMIT } from './auditors/paxos-commit.ts';
import { itIsTrueInFreePlay } from './declare.ts';

describe('a commit protocol in free play', () => itIsTrueInFreePlay([...COORDINATED, ...PAXOS_COMMIT, ...GROUPS]));
