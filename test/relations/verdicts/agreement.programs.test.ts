import { describe } from 'vitest';
import { find, isSupported } from '../../programs/native/scenarios.js';
import { sampled } from '../../size.js';
import { testAgreement } from './agreement.js';
import { cellsOf } from './table.js';

describe.runIf(isSupported && find('gcc'))('native programs', () => testAgreement(sampled(cellsOf('native'), 9, 5)));
