import { describe } from 'vitest';
import { find, isSupported } from '../../programs/native/scenarios.ts';
import { sampled } from '../../size.ts';
import { testAgreement } from './agreement.ts';
import { cellsOf } from './table.ts';

describe.runIf(isSupported && find('gcc'))('native programs', () => testAgreement(sampled(cellsOf('native'), 9, 5)));
