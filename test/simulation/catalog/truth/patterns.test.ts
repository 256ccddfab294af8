// @tag slow
import { AUDITORS as BREAKER } from './auditors/circuit-breaker.ts';
import { AUDITORS as EVENT_SOURCING } from './auditors/event-sourcing.ts';
import { AUDITORS as SAGA } from './auditors/saga.ts';
import { itIsTrueInFreePlay } from './declare.ts';

describe('a pattern of services in free play', () => itIsTrueInFreePlay([...SAGA, ...EVENT_SOURCING, ...BREAKER]));
